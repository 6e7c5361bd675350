import { inLang } from "../../i18n/messages.ts";
import { shownAnswer } from "../../playback/replay/predictions.ts";
import { wrongAnswer } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { queryParam } from "../../shared/url/location.ts";
import { LANG_PARAMETER } from "../../shared/url/site.ts";
import { formatInstant, useStoryStrings } from "../../views/stage/words/strings.ts";
import { Answer } from "../../views/story/prediction.tsx";
import { TurnControls } from "../../views/story/turn-controls.tsx";
import css from "./head.module.css";
import { useKeptNotice } from "./kept-notice.ts";
import { LESSON_MESSAGES } from "./messages.ts";

/** A prediction's answer, and notices about a wrong action, a departure from the script or a failure. */
export function Notices() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const missed = useReplayState(({ chapter }) => (chapter.waits ? undefined : chapter.missed[0]));
  const wrong = useReplayState(wrongAnswer);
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
      {wrong ? (
        <p>
          {strings[wrong]} <TurnControls />
        </p>
      ) : null}
      {missed === undefined ? null : <OffPath missed={missed} />}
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

/** @param missed the index of the first scene that the reader's run does not reach */
function OffPath({ missed }: { readonly missed: number }) {
  const [strings, player] = [useStoryStrings(), useReplayPlayback()];
  const messages = LESSON_MESSAGES[strings.lang];
  const isQuestion = useReplayState(() => player.openQuestion() === missed);
  return (
    <p>
      {isQuestion ? messages.questionAhead : strings.offPath}{" "}
      <button type="button" onClick={() => void (isQuestion ? player.reachQuestion(missed) : player.open(missed))}>
        {isQuestion ? messages.toQuestion : strings.backTo(missed + 1)}
      </button>
    </p>
  );
}
