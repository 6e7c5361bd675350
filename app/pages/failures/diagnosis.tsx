/** A user's mistakes with their lines and remedies, and then the limits of that kind of lock. */
import type { ReactNode } from "react";
import type { Diagnosis, FoundLimit, FoundMistake } from "../../../engine/api/fault-search.ts";
import { placeOf } from "../../../engine/api/lock-labs.ts";
import { useLang } from "../../i18n/store.ts";
import { labOf } from "../../views/report/causes.ts";
import { secondsText } from "../../views/report/describe.ts";
import { DIAGNOSIS_MESSAGES } from "../../views/report/diagnosis-messages.ts";
import { limitText, mistakeText } from "../../views/report/diagnosis-text.ts";
import css from "./diagnosis.module.css";

interface Props {
  readonly diagnosis: Diagnosis;
  /** The page's way to show the run behind a mistake or a limit. */
  readonly actionOf: (found: FoundMistake | FoundLimit) => ReactNode;
}

export function DiagnosisList({ diagnosis: { mistakes, limits, unchecked, longestWork }, actionOf }: Props) {
  const lang = useLang();
  const messages = DIAGNOSIS_MESSAGES[lang];
  return (
    <section className={css["diagnosis"]} aria-label={messages.title}>
      {mistakes.map((mistake) => {
        const { kind, line, run } = mistake;
        const source = labOf(run).source?.text ?? "";
        const { title, message, remedy } = mistakeText(mistake, lang);
        return (
          <article key={`${kind} ${line}`} data-mistake={kind}>
            <h3>
              {messages.mistake} {title} <small>({kind})</small>
            </h3>
            {line > 0 && (
              <p>
                <b>{messages.line(placeOf(source, line))}</b> <code>{source.split("\n")[line - 1]?.trim()}</code>
              </p>
            )}
            <p>{message}</p>
            <p>
              <b>{messages.fix}</b> {remedy}
            </p>
            {actionOf(mistake)}
          </article>
        );
      })}
      {unchecked.length > 0 && <p>{messages.unchecked(unchecked.join(", "))}</p>}
      {limits.length > 0 && <h3>{messages.limitsTitle}</h3>}
      {limits.map((limit) => {
        const { message, remedy } = limitText(limit, lang);
        return (
          <div key={limit.kind} data-limit={limit.kind}>
            {message} <small>{remedy}</small> {actionOf(limit)}
          </div>
        );
      })}
      <small>{messages.longestWork(secondsText(longestWork, lang))}</small>
    </section>
  );
}
