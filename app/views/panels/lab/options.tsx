/** The form controls for options that a lock or a system declares. */
import { Fragment } from "react";
import type { Option, Options, OptionValue, OptionValues } from "../../../../engine/lab-stories.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { Check, Range } from "../../../shared/ui/field.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { inSeconds } from "./fields.tsx";
import css from "./lab.module.css";

interface Props {
  readonly options: Options;
  readonly values: OptionValues | undefined;
  readonly onChange: (part: OptionValues) => void;
}

export function OptionFields({ options, values, onChange }: Props) {
  const language = useLanguage();
  return Object.entries(options).map(([name, option]) => {
    const [label, what] = [optionName(language, name), language.find(`lab.option.${name}.what`)];
    const value = values?.[name] ?? option.usual;
    const set = (to: OptionValue): void => onChange({ [name]: to });
    const said = (one: OptionValue): string => optionValue(language, name, option, one);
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
            options={option.of.map((word) => ({ value: word, text: said(word) }))}
            onChange={set}
          />
        ) : (
          <Range
            label={label}
            min={option.min}
            max={option.max}
            step={option.step}
            value={Number(value)}
            valueText={said(value)}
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
