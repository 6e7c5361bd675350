import { useReplayState } from "../../../playback/replay/use.ts";
import { describeViolation } from "../../../views/picture/headline/violation.ts";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import css from "./board.module.css";
import { explainFreshRead, explainKeptEntry } from "./explanations.ts";
import { BOARD_MESSAGES } from "./messages.ts";
import { useDictionary } from "./use.ts";

/** The run's first violation, and what came of it. */
export function Findings() {
  const language = useDictionary();
  const violation = useReplayState(({ replay }) => replay.protocol?.violation);
  const hasHappened = useReplayState(({ at }) => (violation?.at ?? Infinity) <= at);
  const freshRead = useReplayState(({ replay, at }) => explainFreshRead(replay, at, language));
  const keptEntry = useReplayState(({ replay, at }) => explainKeptEntry(replay, at, language));
  return (
    <section className={css["findings"]} aria-label={BOARD_MESSAGES[language.lang].findings} aria-live="polite">
      {violation && hasHappened && (
        <p>
          <b>
            {CHALLENGE_MESSAGES[language.lang].violated + (language.find(`check.${violation.rule}`) ?? violation.rule)}
          </b>{" "}
          · {language.seconds(violation.at)} · {describeViolation(language, violation)} {freshRead}
        </p>
      )}
      {keptEntry && <p>{keptEntry}</p>}
    </section>
  );
}
