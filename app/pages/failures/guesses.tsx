/** The guesses of a drafted driver, on which every verdict about its module depends. */
import { guessesIn, isDraft } from "../../../engine/api/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import { DIAGNOSIS_MESSAGES } from "../../views/report/diagnosis-messages.ts";
import css from "./diagnosis.module.css";

export function Guesses({ driver }: { readonly driver: string }) {
  const messages = useMessages(DIAGNOSIS_MESSAGES);
  // An edit can change the code and leave the comment that states a guess.
  if (!isDraft(driver)) return <p className={css["guesses"]}>{messages.ownDriver}</p>;
  const guesses = [...new Set(guessesIn(driver))];
  const title = messages.guesses(guesses.length);
  return (
    <div className={css["guesses"]}>
      <b>{title}</b>
      <ul lang="en" aria-label={title}>
        {guesses.map((guess) => (
          <li key={guess}>{guess}</li>
        ))}
      </ul>
    </div>
  );
}
