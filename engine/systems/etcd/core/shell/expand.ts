/** Shell variable expansion and word splitting. */
import { CURRENT_RULES, type EngineRules } from "./engine-rules.ts";
import type { SimpleCommand, Word, WordPart } from "./syntax.ts";

export type Variables = Readonly<Record<string, string>>;

/** Thrown for an unset variable, which a real shell would expand to nothing. */
export class UnsetVariable {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

export type ValueOf = (name: string) => string | null;

/** Expands a word to a single string, without word splitting. */
export function textOf(word: Word, valueOf: ValueOf): string {
  return word.map((part) => valueOfPart(part, valueOf)).join("");
}

/** A `$(…)` has no value until it has run. */
function valueOfPart(part: WordPart, valueOf: ValueOf): string {
  if (part.type !== "variable") return part.type === "text" ? part.text : "";
  const { name, otherwise } = part;
  const value = valueOf(name) ?? otherwise;
  if (value === null) throw new UnsetVariable(name);
  return value === "" && part.replacesEmpty ? (otherwise ?? "") : value;
}

/** Expands variables, splitting unquoted ones at whitespace. */
export function expandWords(
  { words }: SimpleCommand,
  valueOf: ValueOf,
  rules: EngineRules = CURRENT_RULES,
): readonly string[] {
  return words.flatMap((word) => (rules.expandsLikeBash ? fieldsOf : olderFieldsOf)(word, valueOf));
}

export function fieldsOf(word: Word, valueOf: ValueOf): readonly string[] {
  const fields: string[] = [];
  let open: string | null = null;
  for (const part of word) {
    const value = valueOfPart(part, valueOf);
    if (part.type === "text" || part.quoted) {
      open = (open ?? "") + value;
      continue;
    }
    for (const [i, piece] of value.split(/[ \t\n]+/).entries()) {
      if (i > 0 && open !== null) fields.push(open);
      if (i > 0) open = null;
      if (piece !== "") open = (open ?? "") + piece;
    }
  }
  return open === null ? fields : [...fields, open];
}

/** This gains or loses an empty word where a value begins or ends with a space. Stored runs depend on that. */
function olderFieldsOf(word: Word, valueOf: ValueOf): readonly string[] {
  const split: string[] = [];
  let open: string | null = null;
  for (const part of word) {
    if (part.type === "text" || part.quoted) {
      open = (open ?? "") + textOf([part], valueOf);
      continue;
    }
    const [first = "", ...others] = valueOfPart(part, valueOf).split(/\s+/);
    open = (open ?? "") + first;
    for (const other of others) {
      if (open !== "") split.push(open);
      open = other;
    }
  }
  const isQuoted = word.some((part) => part.type === "text" && (part.quoted || part.text !== ""));
  return open === null || (open === "" && !isQuoted) ? split : [...split, open];
}
