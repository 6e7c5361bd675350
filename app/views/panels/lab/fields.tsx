import { Fragment } from "react";
import { SECOND } from "../../../../engine/index.ts";
import {
  LAB_SERVERS_MAX,
  type LabConfig,
  type LabField,
  type Option,
  type OptionSpecs,
  type OptionValue,
  type OptionValues,
} from "../../../../engine/lab-stories.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { Check, Range } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import css from "./lab.module.css";

type Params = LabConfig["params"];

const SLIDERS = {
  ttl: { unit: SECOND, min: 1, max: 600, step: 1 },
  work: { unit: SECOND, min: 0, max: 60, step: 0.5 },
  retry: { unit: SECOND, min: 0.1, max: 5, step: 0.1 },
  beatFirst: { unit: SECOND, min: 0, max: 30, step: 0.5 },
  beatEvery: { unit: SECOND, min: 0.5, max: 30, step: 0.5 },
  limit: { unit: SECOND, min: 0, max: 60, step: 0.5 },
  replicas: { unit: 1, min: 0, max: LAB_SERVERS_MAX - 1, step: 1 },
  rounds: { unit: 1, min: 1, max: 20, step: 1 },
};

interface Props {
  readonly field: LabField;
  /** Replaces the field's default label and description. */
  readonly label?: string;
  readonly params: Params;
  readonly onChange: (part: Partial<Params>) => void;
}

export function Field({ field, label: own, params, onChange }: Props) {
  const language = useLanguage();
  const label = own ?? language.text(`lab.field.${field}`);
  if (field === "renews") {
    const renew = (on: boolean): void => onChange({ beatFirst: on ? Math.min(SECOND, params.beatEvery) : null });
    return <Check label={label} checked={params.beatFirst !== null} onChange={renew} />;
  }
  if (field === "ownDeadline" || field === "twice") {
    const more = own === undefined && { what: language.text(`lab.field.${field}.what`) };
    return (
      <Check label={label} {...more} checked={params[field] === true} onChange={(on) => onChange({ [field]: on })} />
    );
  }
  const { unit, ...range } = SLIDERS[field];
  const value = params[field];
  const slide = (to: number): void =>
    onChange({ [field]: field === "limit" && to === 0 ? null : Math.round(to * unit) });
  return (
    <Range
      label={label}
      {...range}
      value={(value ?? 0) / unit}
      valueText={formatField(language, field, value)}
      onChange={slide}
    />
  );
}

const COUNTS: ReadonlySet<string> = new Set(["replicas", "rounds", "sequenceFrom"]);

export function formatField(language: Language, name: string, value: number | null): string {
  if (value === null) return language.text(name === "limit" ? "lab.limit.none" : "lab.never");
  return COUNTS.has(name) ? String(value) : inSeconds(language, value);
}

/** Keeps all significant digits, so that 20 ms is not shown as "0.0 s". */
export function inSeconds({ text, number }: Language, micros: number): string {
  const digits = String(micros / SECOND).split(".")[1]?.length ?? 0;
  return text("lab.seconds", { seconds: number(micros / SECOND, digits) });
}

interface OptionFieldsProps {
  readonly options: OptionSpecs;
  readonly values: OptionValues | undefined;
  readonly onChange: (part: OptionValues) => void;
}

export function OptionFields({ options, values, onChange }: OptionFieldsProps) {
  const language = useLanguage();
  return Object.entries(options).map(([name, option]) => {
    const [label, what] = [optionName(language, name), language.find(`lab.option.${name}.what`)];
    const value = values?.[name] ?? option.usual;
    const set = (to: OptionValue): void => onChange({ [name]: to });
    const labelOf = (one: OptionValue): string => optionValue(language, name, option, one);
    if (option.kind === "switch")
      return (
        <Check key={name} label={label} {...(what !== null && { what })} checked={value === true} onChange={set} />
      );
    return (
      <Fragment key={name}>
        {option.kind === "choice" ? (
          <Select
            label={label}
            value={String(value)}
            options={option.of.map((word) => ({ value: word, text: labelOf(word) }))}
            onChange={set}
          />
        ) : (
          <Range
            label={label}
            min={option.min}
            max={option.max}
            step={option.step}
            value={Number(value)}
            valueText={labelOf(value)}
            onChange={set}
          />
        )}
        {what === null ? null : <p className={css["quiet"]}>{what}</p>}
      </Fragment>
    );
  });
}

export function optionName({ find }: Language, name: string): string {
  return find(`lab.option.${name}`) ?? name;
}

/** A value may have its own label, such as `lab.option.<name>.0` for "off". */
export function optionValue(language: Language, name: string, option: Option | undefined, value: OptionValue): string {
  if (typeof value === "boolean") return language.text(value ? "lab.yes" : "lab.no");
  const plain = option?.kind === "time" ? inSeconds(language, Number(value)) : String(value);
  return language.find(`lab.option.${name}.${value}`) ?? plain;
}
