import { useReplayPlayback, useReplayState } from "../../../../playback/replay/use.ts";
import css from "../../../stage/stack/picture/cards.module.css";
import { Marks } from "../../../stage/stack/picture/paint.tsx";
import { boxStyle } from "../../../stage/stack/picture/style.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { Callers } from "../../../stage/stack/register/callers.tsx";
import { lessonHeight } from "../../../stage/stack/register/lesson/layout.ts";
import { lessonCounts, lessonScenes } from "../../../stage/stack/register/lesson/scene.ts";
import type { TallyFace } from "../../../stage/stack/register/lesson/tally.ts";
import { trafficCount } from "../../../stage/stack/register/lesson/traffic.ts";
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
