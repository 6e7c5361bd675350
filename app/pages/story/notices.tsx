import { inLang } from "../../i18n/messages.ts";
import { isAnsweredWrongly } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { queryParam } from "../../shared/url/location.ts";
import { LANG_PARAMETER } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { instantWords, useWords } from "../../views/story/strings.ts";
import { TurnControls } from "../../views/story/turn-controls.tsx";

/** What is not as the story has it: each in a sentence, with the way on. */
export function Notices() {
  const words = useWords();
  const player = useReplayPlayback();
  const missed = useReplayState(({ chapter }) => (chapter.waits ? undefined : chapter.missed[0]));
  const isWrong = useReplayState(isAnsweredWrongly);
  const leftOut = useReplayState(({ replay, at }) => replay.leftOut.findLast((deed) => deed.at <= at));
  const waits = useReplayState(({ pending }) => pending !== null);
  const failed = useReplayState((state) => state.failed);
  const lang = queryParam("lang") ?? "auto";
  const { title, scenes } = player.story.script;
  const lacks = [title, ...scenes.flatMap((scene) => [scene.title, scene.words])].some(
    (text) => inLang(text, words.lang) === "",
  );
  return (
    <div className={css["notices"]} role="status">
      {LANG_PARAMETER.test(lang) ? null : <p>{words.noLanguage(lang.slice(0, 20))}</p>}
      {lacks ? <p>{words.onlyOther}</p> : null}
      {leftOut === undefined ? null : <p>{words.leftOut(instantWords(words, leftOut.at, 2))}</p>}
      {isWrong ? (
        <p className={css["wrong"]}>
          {words.notTheAnswer} <TurnControls />
        </p>
      ) : null}
      {missed === undefined ? null : (
        <p>
          {words.offPath}{" "}
          <button type="button" onClick={() => void player.open(missed)}>
            {words.backTo(missed + 1)}
          </button>
        </p>
      )}
      {waits ? <p className={css["late"]}>{words.starting}</p> : null}
      {failed ? (
        <p>
          {words.failed}{" "}
          <button type="button" onClick={() => location.reload()}>
            {words.reload}
          </button>
        </p>
      ) : null}
    </div>
  );
}
