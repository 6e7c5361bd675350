/** The types of the keyed dictionaries: keys, plural forms and parameters. */
import type { en } from "./en.ts";

export type English = typeof en;
export type TextKey = keyof English;

/** A string, or its plural forms by `Intl.PluralRules` category, which the parameter `count` selects. */
export type DictionaryEntry = string | { readonly one?: string; readonly other: string };

/** Every language must have exactly the English keys. */
export type Dictionary = { readonly [Key in TextKey]: DictionaryEntry };

type NamesIn<Sentence extends string> = Sentence extends `${string}{${infer Name}}${infer Rest}`
  ? Name | NamesIn<Rest>
  : never;

type SentenceOf<P> = P extends string ? P : P extends { readonly other: infer Other extends string } ? Other : never;

export type ParamNames<Key extends TextKey> = NamesIn<SentenceOf<English[Key]>>;

export type ParamValue = string | number;
export type TextParams<Key extends TextKey> = { readonly [Name in ParamNames<Key>]: ParamValue };

/** A parameters argument is required if the string has placeholders, and forbidden otherwise. */
export type ParamArgs<Key extends TextKey> = [ParamNames<Key>] extends [never] ? [] : [params: TextParams<Key>];
