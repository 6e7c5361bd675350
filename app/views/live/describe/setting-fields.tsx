/** The two timers, PreVote and the steady writer. */
import { useMessages } from "../../../i18n/store.ts";
import { Check, TextField } from "../../../shared/ui/field.tsx";
import css from "./describe.module.css";
import type { FieldsProps } from "./fields.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";

export function SettingFields({ draft, problemAt, onChange }: FieldsProps) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  return (
    <fieldset className={css["group"]}>
      <legend>{messages.settings}</legend>
      <div className={css["pairs"]}>
        {(["heartbeat", "election"] as const).map((timer) => (
          <TextField
            key={timer}
            label={messages[timer]}
            inputMode="numeric"
            value={draft[timer]}
            problem={problemAt(timer)}
            onChange={(typed) => onChange({ ...draft, [timer]: typed })}
          />
        ))}
      </div>
      <Check label={messages.preVote} checked={draft.preVote} onChange={(preVote) => onChange({ ...draft, preVote })} />
      <Check
        label={messages.writer}
        what={messages.writerHelp}
        checked={draft.writer}
        onChange={(writer) => onChange({ ...draft, writer })}
      />
    </fieldset>
  );
}
