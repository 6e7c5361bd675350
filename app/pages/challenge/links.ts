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
