/**
 * Loads dictionaries, and formats strings, numbers and times in one language.
 * The engine sends notes, rules and refusals by name, with untyped parameters. `translateText` looks them up, and falls
 * back to the `.plain` key if parameters are missing, or else to the name, so a new name never breaks the page.
 */
import type { Dictionary, ParamValue, ParamArgs, DictionaryEntry, TextKey } from "./dictionary.ts";
import { enFirst } from "./en-first.ts";
import type { Lang } from "./lang.ts";

/** The dictionaries loaded so far. The first part of English is always present. */
const dictionaries = new Map<Lang, Partial<Dictionary>>([["en", enFirst]]);
const complete = new Set<Lang>();
const listeners = new Set<() => void>();

export async function loadLang(lang: Lang): Promise<void> {
  if (complete.has(lang)) return;
  dictionaries.set(lang, lang === "en" ? (await import("./en.ts")).en : (await import("./zh.ts")).zh);
  complete.add(lang);
  languages.delete(lang);
  for (const listener of listeners) listener();
}

/** Gives a page the few words that it needs at once, so that it need not wait for the whole dictionary. */
export function addFirstWords(lang: Lang, words: Partial<Dictionary>): void {
  if (complete.has(lang)) return;
  dictionaries.set(lang, words);
  languages.delete(lang);
}

export function onLoaded(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export type UntypedParams = Readonly<Record<string, string | number | null | undefined>>;

/** The kinds of name that the engine sends: events, reasons, refused commands and invariant violations. */
export type KeyPrefix = "note" | "rule" | "refusal" | "violation";

export interface Language {
  readonly lang: Lang;
  readonly text: <Key extends TextKey>(key: Key, ...args: ParamArgs<Key>) => string;
  /** Formats the string with the key `prefix.name`. */
  readonly translateText: (prefix: KeyPrefix, name: string, params: UntypedParams) => string;
  /** The text of a key known only at run time, or null. */
  readonly find: (key: string) => string | null;
  readonly number: (value: number, digits?: number) => string;
  /** Microseconds as seconds, to the millisecond: "9.412 s". */
  readonly seconds: (micros: number, digits?: number) => string;
  /** Microseconds as milliseconds: "150 ms". */
  readonly millis: (micros: number) => string;
  readonly percent: (perMillion: number) => string;
  readonly list: (items: readonly string[]) => string;
}

function pluralForm(entry: DictionaryEntry, rules: Intl.PluralRules, count: ParamValue | null | undefined): string {
  if (typeof entry === "string") return entry;
  const category = rules.select(typeof count === "number" ? count : Number.NaN);
  return (category === "one" ? entry.one : undefined) ?? entry.other;
}

/** Fills a string's placeholders. Returns null if a value is missing. */
function fill(sentence: string, value: (name: string) => string | null): string | null {
  // The pattern has one group, so the odd pieces are the placeholders' names.
  const pieces = sentence.split(/\{(\w+)\}/u).map((piece, i) => (i % 2 === 0 ? piece : value(piece)));
  return pieces.includes(null) ? null : pieces.join("");
}

/** The parameters that may hold a log position. In any other, "3/4" is a name or a value. */
const POSITIONS = /^(?:last|ours|theirs|prev|entry|committed|held)$/u;

function createLanguage(lang: Lang): Language {
  const dictionary: Partial<Dictionary> = dictionaries.get(lang) ?? enFirst;
  const rules = new Intl.PluralRules(lang);
  const numbers = new Map<number, Intl.NumberFormat>();
  const percents = new Intl.NumberFormat(lang, { style: "percent", maximumFractionDigits: 1 });
  const lists = new Intl.ListFormat(lang, { style: "long", type: "conjunction" });

  const number = (value: number, digits = 0): string => {
    let format = numbers.get(digits);
    if (format === undefined) {
      format = new Intl.NumberFormat(lang, { minimumFractionDigits: digits, maximumFractionDigits: digits });
      numbers.set(digits, format);
    }
    return format.format(value);
  };

  const entry = (key: string): DictionaryEntry | undefined => {
    if (Object.hasOwn(dictionary, key)) return dictionary[key as TextKey];
    void loadLang(lang);
    return undefined;
  };

  const text = <Key extends TextKey>(key: Key, ...args: ParamArgs<Key>): string => {
    const params: Readonly<Record<string, ParamValue>> = args[0] ?? {};
    const known = entry(key);
    if (known === undefined) return ""; // the dictionary is still loading
    return fill(pluralForm(known, rules, params["count"]), (name) => String(params[name] ?? "")) ?? "";
  };

  const translateText = (prefix: KeyPrefix, name: string, params: UntypedParams): string => {
    const value = (paramName: string): string | null => {
      const raw = params[paramName];
      if (raw === null || raw === undefined || raw === "") return null;
      if (paramName === "rule") return translateText("rule", String(raw), params);
      if (paramName === "role") return pluralForm(entry(`role.${raw}`) ?? String(raw), rules, null);
      // The engine sends a log position as "term/index", which each language spells out.
      const position = POSITIONS.test(paramName) ? /^(\d+)\/(\d+)$/u.exec(String(raw)) : null;
      if (position?.[2] === "0") return text("entry.none");
      if (position?.[1] === "0") return text("entry.missing");
      if (position !== null) return text("entry.place", { term: position[1] ?? "", index: position[2] ?? "" });
      return String(raw);
    };
    for (const key of [`${prefix}.${name}`, `${prefix}.${name}.plain`]) {
      const known = entry(key);
      const parts = known === undefined ? null : fill(pluralForm(known, rules, params["count"]), value);
      if (parts !== null) return parts;
    }
    if (!complete.has(lang)) return ""; // the dictionary is still loading
    // No form has all its parameters, so show the string with gaps, or else the name itself.
    const known = entry(`${prefix}.${name}.plain`) ?? entry(`${prefix}.${name}`);
    if (known !== undefined)
      return fill(pluralForm(known, rules, params["count"]), (paramName) => value(paramName) ?? "–") ?? name;
    const bare = { what: name, rule: name, process: params["process"] ?? null };
    const fallback = bare.process === null ? entry(`${prefix}.unknown.plain`) : undefined;
    const sentence = pluralForm(fallback ?? entry(`${prefix}.unknown`) ?? name, rules, null);
    return fill(sentence, (paramName) => String(bare[paramName as keyof typeof bare] ?? "–")) ?? name;
  };

  return {
    lang,
    text,
    translateText,
    find: (key) => {
      const known = entry(key);
      return known === undefined ? null : pluralForm(known, rules, null);
    },
    number,
    seconds: (micros, digits = 3) => `${number(micros / 1_000_000, digits)} ${lang === "en" ? "s" : "秒"}`,
    millis: (micros) => `${number(micros / 1_000, micros % 1_000 === 0 ? 0 : 1)} ms`,
    percent: (perMillion) => percents.format(perMillion / 1_000_000),
    list: (items) => lists.format(items),
  };
}

const languages = new Map<Lang, Language>();

export function languageOf(lang: Lang): Language {
  const known = languages.get(lang);
  if (known !== undefined) return known;
  const language = createLanguage(lang);
  languages.set(lang, language);
  return language;
}
