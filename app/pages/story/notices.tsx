import { inLang } from "../../i18n/messages.ts";
import { shownAnswer } from "../../playback/replay/predictions.ts";
import { isAnsweredWrongly } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { queryParam } from "../../shared/url/location.ts";
import { LANG_PARAMETER } from "../../shared/url/site.ts";
import { formatInstant, useStoryStrings } from "../../views/stage/words/strings.ts";
import { Answer } from "../../views/story/prediction.tsx";
import { TurnControls } from "../../views/story/turn-controls.tsx";
import css from "./head.module.css";
import { useKeptNotice } from "./kept-notice.ts";

/** A prediction's answer, and notices about a wrong action, a departure from the script or a failure. */
export function Notices() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const missed = useReplayState(({ chapter }) => (chapter.waits ? undefined : chapter.missed[0]));
  const isWrong = useReplayState(isAnsweredWrongly);
  const answer = useReplayState(shownAnswer);
  const leftOut = useReplayState(({ replay, at }) => replay.leftOut.findLast((action) => action.at <= at));
  const waits = useReplayState(({ pending }) => pending !== null);
  const failed = useReplayState((state) => state.failed);
  const { notice } = useKeptNotice();
  const lang = queryParam("lang") ?? "auto";
  const { title, scenes } = player.story.script;
  const lacks = [title, ...scenes.flatMap((scene) => [scene.title, scene.text])].some(
    (text) => inLang(text, strings.lang) !== strings.of(text),
  );
  return (
    <div className={css["notices"]} role="status">
      {answer && <Answer ask={answer} />}
      {LANG_PARAMETER.test(lang) ? null : <p>{strings.noLanguage(lang.slice(0, 20))}</p>}
      {lacks ? <p>{strings.onlyOther}</p> : null}
      {leftOut === undefined ? null : <p>{strings.leftOut(formatInstant(strings, leftOut.at, 2))}</p>}
      {isWrong ? (
        <p>
          {strings.notTheAnswer} <TurnControls />
        </p>
      ) : null}
      {missed === undefined ? null : (
        <p>
          {strings.offPath}{" "}
          <button type="button" onClick={() => void player.open(missed)}>
            {strings.backTo(missed + 1)}
          </button>
        </p>
      )}
      {notice}
      {waits ? <p className={css["late"]}>{strings.starting}</p> : null}
      {failed ? (
        <p>
          {strings.failed}{" "}
          <button type="button" onClick={() => location.reload()}>
            {strings.reload}
          </button>
        </p>
      ) : null}
    </div>
  );
}
