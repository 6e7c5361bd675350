/** One scene for a hall: title, stage, time, caption. */
import { useStore } from "zustand";
import { captionOf, isAnsweredWrongly } from "../../playback/replay/replay-player.ts";
import page from "../story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { TurnControls } from "../story/turn-controls.tsx";
import { NarratorContext } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";
import { classes } from "../../shared/ui/css.ts";
import { type Guide, sceneIndex } from "../../playback/replay/presentation.ts";
import { RunLanes } from "./run-lanes.tsx";
import css from "./slide.module.css";
import { useTalkWords } from "./words.ts";

interface Props {
  readonly guide: Guide;
  readonly notice?: string | null;
  readonly inert?: boolean;
}

export function Slide({ guide, notice, inert = false }: Props) {
  const [words, talk] = [useWords(), useTalkWords()];
  const scene = useStore(guide.store, ({ chapter, scene }) => chapter.scenes[scene]);
  const index = useStore(guide.store, sceneIndex);
  const failed = useStore(guide.store, (telling) => telling.failed);
  const caption = useStore(guide.store, captionOf);
  const isWrong = useStore(guide.store, isAnsweredWrongly);
  const { off, stop, limit } = useStore(guide.way);
  const stands = useStore(guide.store, ({ watched, asked }) => watched === limit && asked === null);
  const { scenes } = guide.story.script;
  if (scene === undefined) return null;
  return (
    <NarratorContext value={guide}>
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
    </NarratorContext>
  );
}
