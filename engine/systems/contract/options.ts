/**
 * Declares the options that are specific to one lock or one system's servers. The form, the link parser and validation
 * are driven by these declarations. The UI strings are `lab.option.<name>`, and `usual` is the default value.
 */

export type Option =
  | { readonly kind: "switch"; readonly usual: boolean }
  | { readonly kind: "choice"; readonly of: readonly string[]; readonly usual: string }
  /** A time is in microseconds. `step` applies only to the form: a story may use any integer in the range. */
  | {
      readonly kind: "time" | "count";
      readonly min: number;
      readonly max: number;
      readonly step: number;
      readonly usual: number;
    };

export type OptionSpecs = Readonly<Record<string, Option>>;
export type OptionValue = Option["usual"];
/** Values by option name. Omitted options take their default. */
export type OptionValues = Readonly<Record<string, OptionValue>>;

export type ResolvedOptions<All extends OptionSpecs> = {
  readonly [Name in keyof All]: All[Name] extends { readonly of: readonly (infer Word)[] }
    ? Word
    : All[Name]["kind"] extends "switch"
      ? boolean
      : number;
};

export function resolveOptions<All extends OptionSpecs>(options: All, given: OptionValues = {}): ResolvedOptions<All> {
  const values = Object.entries(options).map(([name, { usual }]) => [name, given[name] ?? usual]);
  return Object.fromEntries(values) as ResolvedOptions<All>;
}

export interface BadOption {
  readonly field: "option";
  readonly option: string;
  readonly value: OptionValue;
  /** The allowed values as text, or null if no option has this name. */
  readonly may: string | null;
}

export function badOption(options: OptionSpecs = {}, given: OptionValues = {}): BadOption | null {
  for (const [option, value] of Object.entries(given)) {
    const known = Object.hasOwn(options, option) ? options[option] : undefined;
    if (known === undefined || !allows(known, value))
      return { field: "option", option, value, may: known === undefined ? null : rangeOf(known) };
  }
  return null;
}

function allows(option: Option, value: OptionValue): boolean {
  if (option.kind === "switch") return typeof value === "boolean";
  if (option.kind === "choice") return option.of.some((word) => word === value);
  return typeof value === "number" && Number.isSafeInteger(value) && value >= option.min && value <= option.max;
}

function rangeOf(option: Option): string {
  if (option.kind === "switch") return "true or false";
  if (option.kind === "choice") return option.of.join(" or ");
  return `from ${option.min} to ${option.max}${option.kind === "time" ? " µs" : ""}`;
}
