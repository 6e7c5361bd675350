/** One lock client's overrides: its start time, work time, wait limit and whether it locks twice. */
import { useState } from "react";
import { SECOND } from "../../../../engine/index.ts";
import { fieldsOf, type LabClientSpec, type LabConfig } from "../../../../engine/lab-stories.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { Range } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { Field, inSeconds } from "./fields.tsx";
import css from "./lab.module.css";

const OWN = ["work", "limit", "twice"] as const;

interface Props {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

export function ClientForm({ lab, onChange }: Props) {
  const language = useLanguage();
  const { text } = language;
  const [chosen, setChosen] = useState(0);
  const at = Math.min(chosen, lab.clients.length - 1);
  const client = lab.clients[at] as LabClientSpec;
  const name = letterOf(`c${at + 1}`);
  const change = (part: Partial<LabClientSpec>): void =>
    onChange({ ...lab, clients: lab.clients.with(at, { ...client, ...part }) });
  const heeded = fieldsOf({ ...lab, clients: [client] });
  return (
    <fieldset className={css["one"]}>
      <legend>{text("lab.one")}</legend>
      <Select
        label={text("lab.one.which")}
        value={String(at)}
        options={lab.clients.map((_, i) => ({ value: String(i), text: letterOf(`c${i + 1}`) }))}
        onChange={(value) => setChosen(Number(value))}
      />
      <Range
        label={text("lab.one.starts", { id: name })}
        value={client.startAt / SECOND}
        min={0}
        max={60}
        step={0.1}
        valueText={inSeconds(language, client.startAt)}
        onChange={(value) => change({ startAt: Math.round(value * SECOND) })}
      />
      {OWN.filter((field) => heeded.includes(field)).map((field) => (
        <Field
          key={field}
          field={field}
          label={text(`lab.one.${field}`, { id: name })}
          params={{ ...lab.params, ...client.params }}
          onChange={(part) => change({ params: { ...client.params, ...part } })}
        />
      ))}
    </fieldset>
  );
}
