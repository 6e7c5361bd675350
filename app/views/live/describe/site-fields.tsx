/** The sites' names, and the latencies within and between them. */
import { useMessages } from "../../../i18n/store.ts";
import controls from "../../../shared/ui/controls.module.css";
import { TextField } from "../../../shared/ui/field.tsx";
import css from "./describe.module.css";
import { pairsIn } from "./draft.ts";
import { type FieldsProps, useSiteTitles } from "./fields.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";

export function SiteFields({ draft, problemAt, onChange }: FieldsProps) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const titles = useSiteTitles(draft);
  return (
    <>
      <fieldset className={css["group"]}>
        <legend>{messages.sites}</legend>
        <div className={css["sites"]}>
          {titles.map((_, i) => (
            <TextField
              key={messages.siteName(i + 1)}
              bare
              label={messages.siteName(i + 1)}
              value={draft.sites[i]}
              autoCapitalize="off"
              problem={problemAt(`site-${i}`)}
              onChange={(name) => onChange({ ...draft, sites: draft.sites.with(i, name) })}
            />
          ))}
        </div>
      </fieldset>
      <fieldset className={css["group"]}>
        <legend>{messages.latencies}</legend>
        <div className={css["pairs"]}>
          <TextField
            label={messages.within}
            inputMode="decimal"
            value={draft.within}
            problem={problemAt("within")}
            onChange={(within) => onChange({ ...draft, within })}
          />
          {pairsIn(draft).map(([one, other], i) => (
            <TextField
              key={`${one}-${other}`}
              label={messages.between(titles[one] ?? "", titles[other] ?? "")}
              inputMode="decimal"
              value={draft.between[i]}
              problem={problemAt(`between-${i}`)}
              onChange={(latency) => onChange({ ...draft, between: draft.between.with(i, latency) })}
            />
          ))}
        </div>
        <p className={controls["what"]}>{messages.latencyHelp}</p>
      </fieldset>
    </>
  );
}
