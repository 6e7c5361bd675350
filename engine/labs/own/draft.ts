/** The contract between the writer of a driver, which reads syntax, and the small runs that correct its guesses. */

/** A returned value under the key "", and each of its members. Functions and objects are reduced to a tag. */
export type Shape = Readonly<Record<string, string | number | boolean | null | undefined>>;
export const FUNCTION_TAG = "[function]";
export const OBJECT_TAG = "[object]";
/** An observing driver logs this, followed by a `Shape` as JSON. */
export const SHAPE_LOG = "@shape ";

/** The text of each file that a module imports, by its path in the module. A draft may read it, but never runs it. */
export type ImportedFiles = Readonly<Record<string, string>>;

export interface Hints {
  readonly imported?: ImportedFiles | undefined;
  /** The index of the candidate that the driver calls, or null for none. Default: 0 */
  readonly entry?: number | null;
  /** The indexes of the independent candidates that may take a lock too. */
  readonly untested?: readonly number[];
  /** The indexes of the candidates that other drivers cover, so that this one need not ask about them. */
  readonly testedApart?: readonly number[];
  /** Each invented number is doubled, which shows whether the lock's TTL depends on one. */
  readonly isDoubled?: boolean;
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

/** A function of the module that may take a lock. */
export interface Candidate {
  /** Such as "acquire() at line 3". */
  readonly place: string;
  /** It takes the work as an argument. */
  readonly isWrapper: boolean;
  /** Its name suggests that it takes a lock. */
  readonly isNamed: boolean;
  /** Its code has a command such as `SET NX`, or calls a lock library. */
  readonly hasLockCommand: boolean;
}

export interface Draft {
  /** Not yet sealed. */
  readonly body: string;
  /** The arguments that differ between clients, although they may name the resource. */
  readonly unsettled: readonly string[];
  /** Each duration and count that the draft has invented, by its name. */
  readonly invented: ReadonlyMap<string, number>;
  /** The likeliest comes first. */
  readonly candidates: readonly Candidate[];
  /** The indexes of the candidates about which this driver's verdict says nothing. */
  readonly independent: readonly number[];
  /** The indexes of the candidates that have a release of their own, which this driver never calls. */
  readonly unreleased: readonly number[];
}

/** A mistake of the tested function stays one, whichever other function locks too, and whatever prefix its key has. */
export const isBesideMistakes = (point: string): boolean =>
  /may take a lock too\. |^Your project gives \S+ (the option keyPrefix|commands of its own), and/.test(point);

/** A draft with such a comment gets no verdict. */
export const openPointsIn = (driver: string): string[] =>
  Array.from(driver.matchAll(/^\s*\/\/ Open: (.*)$/gm), ([, point = ""]) => point);
