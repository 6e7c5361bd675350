/** One scene for a hall: title, stage, time, caption. */
import { useStore } from "zustand";
import { captionOf, isAnsweredWrongly } from "../../playback/replay/replay-player.ts";
import page from "../story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { TurnControls } from "../../views/story/turn-controls.tsx";
import { ReplayContext } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";
import { classes } from "../../shared/ui/css.ts";
import { type Presentation, sceneIndex } from "../../playback/replay/presentation.ts";
import { RunLanes } from "./run-lanes.tsx";
import css from "./slide.module.css";
import { useTalkWords } from "./words.ts";

interface Props {
  readonly presentation: Presentation;
  readonly notice?: string | null;
  readonly inert?: boolean;
}

export function Slide({ presentation, notice, inert = false }: Props) {
  const [words, talk] = [useWords(), useTalkWords()];
  const scene = useStore(presentation.store, ({ chapter, scene }) => chapter.scenes[scene]);
  const index = useStore(presentation.store, sceneIndex);
  const failed = useStore(presentation.store, (state) => state.failed);
  const caption = useStore(presentation.store, captionOf);
  const isWrong = useStore(presentation.store, isAnsweredWrongly);
  const { off, stop, limit } = useStore(presentation.way);
  const stands = useStore(presentation.store, ({ playbackTime, asked }) => playbackTime === limit && asked === null);
  const { scenes } = presentation.story.script;
  if (scene === undefined) return null;
  return (
    <ReplayContext value={presentation}>
      <main className={classes(page["page"], css["slide"])} data-stands={stands ? stop + 1 : undefined}>
        <h1 aria-live="polite">{words.of(scene.title)}</h1>
        <div className={css["stage"]} inert={inert}>
          <Stage />
        </div>
        {scene.show === "lock" ? <RunLanes /> : null}
        <p className={css["caption"]} aria-live="polite">
          {caption && words.of(caption)}
        </p>
        <p className={css["count"]}>
          <span aria-hidden>
            {scenes.map((_, i) => (
              <i key={i} data-past={i <= index ? "" : undefined} />
            ))}
          </span>
          {talk.count(index + 1, scenes.length)}
        </p>
        <p className={css["notice"]} role="status">
          {failed ? words.failed : isWrong ? words.notTheAnswer : off ? talk.off : notice}
          {isWrong && !inert ? <TurnControls /> : null}
        </p>
      </main>
    </ReplayContext>
  );
}
