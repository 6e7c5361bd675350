/** Keeps the page on the revision of a course's challenge that its link names. */
import { revisionsOf } from "../../../engine/api/challenge.ts";
import { decodeChallenge, encodeChallenge, type NamedChallenge } from "../../shared/challenge/file.ts";
import { pathOf } from "./links.ts";

export const isOutdated = ({ source, revision = 1 }: NamedChallenge): boolean =>
  typeof source === "string" && revision < revisionsOf(source).length;

/** The revision in a link without an answer. `submissionIn` finds that of an answer. */
export function revisionIn(link: string, id: string): number | undefined {
  const body = decodeChallenge(link);
  return body.ok && body.value.challenge === id && body.value.answer === undefined ? body.value.revision : undefined;
}

/** The path that opens this board again, without an answer. */
export async function boardPath(named: NamedChallenge): Promise<string> {
  const path = await pathOf(named);
  const link = isOutdated(named) ? await encodeChallenge(named) : undefined;
  return link?.ok ? `${path}#${link.value}` : path;
}
