import { type Answer, encodeChallenge, type NamedChallenge } from "../../shared/challenge/file.ts";

/**
 * The path of a challenge from the site's root, with a solution if there is one.
 *
 * @throws RangeError if it does not fit in a link
 */
export async function pathOf(named: Omit<NamedChallenge, "challenge">, answer?: Answer): Promise<string> {
  const { source } = named;
  const query = typeof source === "string" ? `?challenge=${source}` : "?challenge";
  if (typeof source === "string" && answer === undefined) return query;
  const link = await encodeChallenge(named, answer);
  if (!link.ok) throw new RangeError(link.problem.why);
  return `${query}#${link.value}`;
}

/** Splits pasted text where each address or bare fragment begins. Mail wraps long links, so a line end splits nothing. */
export function splitLinks(text: string): string[] {
  const starts = [...text.matchAll(/https?:\/\/[^\s#,;]*(?:#s=)?|\bs=\d+\./g)].map(({ index }) => index);
  return starts.length === 0 ? [text] : starts.map((start, i) => text.slice(start, starts[i + 1]));
}
