/** The rules for a name that a user gives to a member, a site or a part of a story. */

/** The length of a DNS label, in UTF-16 code units. */
export const NAME_LENGTH_MAX = 63;
/** A site's name is never shortened in a sentence, and a headline may have two of them. */
export const SITE_NAME_MAX = 32;

/** Control characters, line breaks, halves of a surrogate pair, and marks that reverse the text around them. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/u;

export type NameProblem =
  | { readonly is: "too-long" | "unprintable" }
  /** The name is that of the other part, or the id by which that part is known. */
  | { readonly is: "repeated" | "short-name"; readonly other: string };

/** Readers would take two names for the same if only their case, their spacing or their letters' width differs. */
const folded = (text: string): string => text.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase();

/**
 * Why a part cannot have this name beside the others. An empty name stands for none.
 * @param names by part
 * @param reserved the ids that no other part may be called
 */
export function nameProblem(
  part: string,
  name: string,
  names: Readonly<Record<string, string>>,
  reserved: readonly string[],
): NameProblem | null {
  if (name.length > NAME_LENGTH_MAX) return { is: "too-long" };
  if (UNPRINTABLE.test(name)) return { is: "unprintable" };
  const text = folded(name);
  if (text === "") return null;
  const namesake = reserved.find((id) => id !== part && folded(id) === text);
  if (namesake !== undefined) return { is: "short-name", other: namesake };
  const other = Object.keys(names).find((id) => id !== part && folded(names[id] ?? "") === text);
  return other === undefined ? null : { is: "repeated", other };
}
