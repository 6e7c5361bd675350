/** The current scene's title and text, and under them what the moment offers. */
import type { Ref } from "react";
import { isCaptionDue } from "../../../engine/replay.ts";
import { oneLine } from "../../i18n/messages.ts";
import { captionTime, isAsking } from "../../playback/replay/state.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import WhySuggestion from "../../views/why-button/suggestion.tsx";
import { BranchButtons } from "./branches.tsx";
import css from "./head.module.css";
import { LESSON_MESSAGES } from "./messages.ts";
import { Notices } from "./notices.tsx";
import { TurnHelp, TurnResult } from "./turn.tsx";

export function Headline({ stepsSlot }: { readonly stepsSlot: Ref<HTMLDivElement> }) {
  const { of, lang, yourTurn, scene: sceneLabel } = useStoryStrings();
  const { scenes, heading } = useReplayState(({ chapter }) => chapter);
  const scene = useReplayState((state) => {
    const current = state.chapter.scenes[state.scene];
    return current && isCaptionDue(current, captionTime(state)) ? current : undefined;
  });
  const isPoster = useReplayState(({ posterAge }) => posterAge !== null);
  const rewinds = useReplayState(({ playing }) => playing && isPoster);
  const asks = useReplayState(isAsking) && !isPoster;
  // A lesson's poster illustrates its title. A user's story has its title in the corner.
  const showsTitle = scene === undefined || (isPoster && scene.moment === undefined);
  const index = isPoster ? null : (scene?.index ?? null);
  return (
    <div className={css["headline"]} aria-current="step" data-scene="">
      <div className={css["caption"]}>
        {scenes.map(({ title, text }, i) => (
          <div key={i} data-title={of(title)} data-text={of(text)} />
        ))}
        <div aria-live="polite" aria-atomic>
          {index !== null && <span className="sr-only">{sceneLabel(index + 1, "")}</span>}
          <h2>{showsTitle ? oneLine(of(heading)) : of(scene.title)}</h2>{" "}
          <p>
            {showsTitle && scene && <b>{of(scene.title)} </b>}
            {asks && <mark>{yourTurn}</mark>} {scene && of(scene.text)}
          </p>
        </div>
      </div>
      <div className={css["offers"]}>
        {rewinds && <p>{LESSON_MESSAGES[lang].rewinds}</p>}
        {asks && scene?.turn ? <TurnHelp turn={scene.turn} /> : <TurnResult />}
        <Notices />
        <BranchButtons />
        <div ref={stepsSlot} className={css["steps"]} />
        <WhySuggestion hasDiagram={false} />
      </div>
    </div>
  );
}
