/** Asks which code page a list is in. */
import { useId } from "react";
import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import type { Reading } from "./code-pages.ts";
import css from "./mark.module.css";
import { MARK_MESSAGES } from "./messages.ts";

interface Props {
  readonly readings: readonly Reading[];
  readonly onChoose: (text: string) => void;
  readonly onCancel: () => void;
}

export function CodePageChoice({ readings, onChoose, onCancel }: Props) {
  const messages = useMessages(MARK_MESSAGES);
  const id = useId();
  return (
    <section className={css["choices"]} aria-labelledby={id}>
      <p id={id} role="alert">
        {messages.whichCodePage}
      </p>
      {readings.map(({ codePage, isMixed, text, samples }) => (
        <button key={`${codePage} ${isMixed}`} type="button" className={css["choice"]} onClick={() => onChoose(text)}>
          <b>{samples.join(" · ")}</b>{" "}
          <span>
            {isMixed && "UTF-8 + "}
            {codePage} ({messages.codePages[codePage]})
          </span>
        </button>
      ))}
      <p>
        <Button onClick={onCancel}>{messages.cancel}</Button>
      </p>
    </section>
  );
}
