/** The contract between the writer of a driver, which reads syntax, and the small runs that correct its guesses. */

/** A returned value under the key "", and each of its members. Functions and objects are reduced to a tag. */
export type Shape = Readonly<Record<string, string | number | boolean | null | undefined>>;
export const FUNCTION_TAG = "[function]";
export const OBJECT_TAG = "[object]";
/** An observing driver logs this, followed by a `Shape` as JSON. */
export const SHAPE_LOG = "@shape ";

export interface Hints {
  /** The driver only logs the result of acquiring, and enters its section. */
  readonly isObserving?: boolean;
  /** The arguments that are part of the key, and so must be the same for all clients. */
  readonly shared?: readonly string[];
  /** The unit of a duration whose name has none. */
  readonly unit?: "s" | "ms" | undefined;
  /** The results of acquiring a free lock and a taken one. */
  readonly free?: Shape | undefined;
  readonly taken?: Shape | undefined;
}

export interface Draft {
  /** Not yet sealed. */
  readonly body: string;
  /** The arguments that differ between clients, although they may name the resource. */
  readonly unsettled: readonly string[];
}

/** Whether the text needs a driver: it may hold a lock, has no driver, and is not meant as a client. */
export const isModule = (text: string): boolean =>
  /lock|ac?quire|lease|mutex|redis|etcd|nx|import|require|\b(def|func|class) /i.test(text) &&
  !/["'`]lockstep\/lab["'`]|^\/\/ ---- lockstep driver ----\r?\n/m.test(text) &&
  !/\bexport default (async )?(function ?(client|main)? ?)?\(\)/.test(text);

/** A draft with such a comment gets no verdict. */
export const openPointsIn = (driver: string): string[] =>
  Array.from(driver.matchAll(/^\s*\/\/ Open: (.*)$/gm), ([, point = ""]) => point);
