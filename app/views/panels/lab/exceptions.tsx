/** Lists the lock run's overrides that the main form does not show, each with a button to remove it. */
import {
  DECLARED,
  type Exception,
  exceptionsOf,
  type LabConfig,
  optionsOf,
  type OptionValues,
  without,
} from "../../../../engine/lab-stories.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { formatField, inSeconds } from "./fields.tsx";
import css from "./lab.module.css";
import { variantName } from "./names.ts";
import { optionName, optionValue } from "./options.tsx";

interface Props {
  readonly lab: LabConfig;
  readonly onChange: (lab: LabConfig) => void;
}

export function Exceptions({ lab, onChange }: Props) {
  const language = useLanguage();
  const { text } = language;
  const exceptions = exceptionsOf(lab);
  if (exceptions.length === 0) return null;
  return (
    <fieldset className={css["one"]}>
      <legend>{text("lab.exceptions")}</legend>
      {exceptions.map((one) => {
        const what = sentenceOf(language, lab, one);
        return (
          <p key={what} className={css["exception"]}>
            {what}
            <Button aria-label={text("lab.exception.drop.label", { what })} onClick={() => onChange(without(lab, one))}>
              {text("lab.exception.drop")}
            </Button>
          </p>
        );
      })}
    </fieldset>
  );
}

function sentenceOf(language: Language, lab: LabConfig, one: Exception): string {
  const { text, list } = language;
  const who =
    one.clients.length === 0 ? text("lab.exception.all") : list(one.clients.map((i) => letterOf(`c${i + 1}`)));
  if (one.name === "options") {
    const own = Object.entries(one.value as OptionValues);
    const values = own.map(([name, value]) => optionValue(language, name, optionsOf(lab)[name], value));
    return text("lab.exception", {
      who,
      name: list(own.map(([name]) => optionName(language, name))),
      value: list(values),
    });
  }
  return text("lab.exception", { who, name: text(`lab.field.${one.name}`), value: valueOf(language, one) });
}

function valueOf(language: Language, { name, value }: Exception): string {
  const { text, list } = language;
  if (name === "server") return `n${Number(value) + 1}`;
  if (name === "program") {
    const program = DECLARED.find(({ id }) => id === value);
    return program === undefined ? text("lab.by-hand") : variantName(language, program.lock.id, program.variant);
  }
  if (typeof value === "string") return value;
  if (typeof value === "boolean") return text(value ? "lab.yes" : "lab.no");
  if (typeof value === "number" || value === null) return formatField(language, name, value);
  const writes = value as readonly number[];
  return writes.length === 0 ? text("lab.never") : list(writes.map((at) => inSeconds(language, at)));
}
