import { Fragment } from "react";
import { type Micros, SECOND } from "../../../../../engine/index.ts";
import {
  LAB_SERVERS_MAX,
  type LabConfig,
  type LabField,
  type Option,
  type OptionSpecs,
  type OptionValue,
  type OptionValues,
} from "../../../../../engine/api/lock-labs.ts";
import type { Language } from "../../../../i18n/language.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { Check, NumberField, Range } from "../../../../shared/ui/field.tsx";
import { Select } from "../../../../shared/ui/select.tsx";
import css from "./lab.module.css";
import { LAB_MESSAGES } from "./messages.ts";

type Params = LabConfig["params"];

const SLIDERS = { replicas: { min: 0, max: LAB_SERVERS_MAX - 1 }, rounds: { min: 1, max: 20 } };

interface Props {
  readonly field: LabField;
  /** Replaces the field's default label and description. */
  readonly label?: string;
  readonly params: Params;
  readonly onChange: (part: Partial<Params>) => void;
}

export function Field({ field, label: customLabel, params, onChange }: Props) {
  const language = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const label = customLabel ?? language.text(`lab.field.${field}`);
  if (field === "renews") {
    const renew = (on: boolean): void => onChange({ beatFirst: on ? Math.min(SECOND, params.beatEvery) : null });
    return <Check label={label} checked={params.beatFirst !== null} onChange={renew} />;
  }
  if (field === "ownDeadline" || field === "twice" || field === "again") {
    const more = customLabel === undefined && { what: language.text(`lab.field.${field}.what`) };
    return (
      <Check label={label} {...more} checked={params[field] === true} onChange={(on) => onChange({ [field]: on })} />
    );
  }
  const value = params[field];
  const set = (to: number | null): void => onChange({ [field]: to });
  if (field === "replicas" || field === "rounds")
    return (
      <Range label={label} {...SLIDERS[field]} step={1} value={value ?? 0} valueText={String(value)} onChange={set} />
    );
  const placeholder = field === "limit" ? messages.limitNone : undefined;
  return <DurationField {...{ label, value, placeholder }} onChange={set} />;
}

interface DurationProps {
  readonly label: string;
  readonly value: Micros | null;
  /** The meaning of an empty field. Without one, a value is required. */
  readonly placeholder?: string | undefined;
  readonly onChange: (value: Micros | null) => void;
}

export function DurationField({ value, onChange, ...rest }: DurationProps) {
  return (
    <NumberField
      {...rest}
      unit="s"
      value={value && value / SECOND}
      onChange={(to) => onChange(to && Math.round(to * SECOND))}
    />
  );
}

const COUNTS: ReadonlySet<string> = new Set(["replicas", "rounds", "sequenceFrom"]);

export function formatField(language: Language, name: string, value: number | null): string {
  const messages = LAB_MESSAGES[language.lang];
  if (value === null) return name === "limit" ? messages.limitNone : messages.never;
  return COUNTS.has(name) ? String(value) : inSeconds(language, value);
}

/** Keeps all significant digits, so that 20 ms is not shown as "0.0 s". */
export function inSeconds({ lang, number }: Language, micros: number): string {
  const digits = String(micros / SECOND).split(".")[1]?.length ?? 0;
  return LAB_MESSAGES[lang].seconds(number(micros / SECOND, digits));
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
    const labelOf = (choice: OptionValue): string => optionValue(language, name, option, choice);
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
            options={option.of.map((choice) => ({ value: choice, text: labelOf(choice) }))}
            onChange={set}
          />
        ) : option.kind === "time" ? (
          <DurationField label={label} value={Number(value)} onChange={(to) => set(to ?? 0)} />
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
  const messages = LAB_MESSAGES[language.lang];
  if (typeof value === "boolean") return value ? messages.yes : messages.no;
  const plain = option?.kind === "time" ? inSeconds(language, Number(value)) : String(value);
  return language.find(`lab.option.${name}.${value}`) ?? plain;
}
