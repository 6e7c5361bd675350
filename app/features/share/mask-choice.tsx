import { maskProblemText, type SecretSource } from "../../../engine/index.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { NotMaskable } from "../../playback/outgoing.ts";
import { Check } from "../../shared/ui/field.tsx";
import { MESSAGES } from "./messages.ts";

export interface MaskChoiceProps {
  /** Whose secrets the run has, or why they could not be masked. */
  readonly found: readonly SecretSource[] | Error;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

/** The checkbox "Mask secrets". A run without secrets has none. */
export function MaskChoice({ found, isOn, onChange }: MaskChoiceProps) {
  const [messages, lang] = [useMessages(MESSAGES), useLang()];
  const sources = found instanceof Error ? [] : found;
  if (sources === found && found.length === 0) return null;
  const what = isOn ? sources.map((source) => messages.masked[source]).join(" ") : messages.unmasked;
  const problem = found instanceof NotMaskable ? localize(maskProblemText(found.problem), lang) : null;
  return (
    <>
      <Check label={messages.mask} what={what} checked={isOn} onChange={onChange} />
      {isOn && found instanceof Error && <p role="alert">{messages.notMaskable(problem ?? found.message)}</p>}
    </>
  );
}
