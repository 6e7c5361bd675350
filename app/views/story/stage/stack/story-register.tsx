import { useReplayPlayback, useReplayState } from "../../../../playback/replay/use.ts";
import css from "../../../picture/paint/cards.module.css";
import { Marks } from "../../../picture/paint/paint.tsx";
import { boxStyle } from "../../../picture/paint/style.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { Callers } from "../../../picture/layouts/ring/callers.tsx";
import { lessonHeight } from "../../../picture/layouts/ring/lesson-layout.ts";
import { lessonCounts, lessonScenes } from "../../../picture/layouts/ring/lesson-scene.ts";
import type { TallyFace } from "../../../picture/layouts/ring/tally.ts";
import { trafficCount } from "../../../picture/layouts/ring/lesson-traffic.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryRegister() {
  const { scenes, staging = {} } = useReplayPlayback().story.script;
  const replay = useReplayState((state) => state.replay);
  const hasLogs = scenes.some(({ hides }) => !hides?.includes("logs"));
  const counts = lessonCounts(replay, staging, hasLogs, useRuler());
  return (
    <StoryStack
      sceneAt={lessonScenes}
      heightOf={(width) => lessonHeight(width, counts)}
      changesOf={trafficCount}
      ownLayers={(scene) => ({
        clients: <Callers scene={scene} />,
        store: scene.faces.tally && <Tally face={scene.faces.tally} />,
      })}
    />
  );
}

function Tally({ face: { label, box, marks } }: { readonly face: TallyFace }) {
  return (
    <section className={css["card"]} style={boxStyle(box)} aria-label={label}>
      <Marks of={marks} within={box} />
    </section>
  );
}
