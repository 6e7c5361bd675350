/** The schema of a cluster's names and sites. */
import * as v from "valibot";
import { integer, LATENCY_MAX, MEMBERS_MAX, processIds } from "../../../engine/index.ts";
import { NAME_LENGTH_MAX, nameProblem, SITE_NAME_MAX, SITES_MAX } from "../../../engine/api/topology.ts";

/** @param ids what each name belongs to, in order. Another one's id is no valid name */
function validNames(names: readonly string[], ids: readonly string[]): boolean {
  const byId = Object.fromEntries(names.map((name, i) => [ids[i] ?? "", name]));
  return names.every((name, i) => name === name.trim() && nameProblem(ids[i] ?? "", name, byId, ids) === null);
}

const SiteSchema = v.strictObject({
  name: v.pipe(v.string(), v.nonEmpty(), v.maxLength(SITE_NAME_MAX)),
  members: integer(1, MEMBERS_MAX),
  latencies: v.pipe(v.array(integer(1, LATENCY_MAX)), v.maxLength(SITES_MAX - 1)),
});

const MEMBERS = processIds("n", MEMBERS_MAX);
/** Keys that no site can be called, because they cannot be printed. */
const SITE_KEYS = Array.from({ length: SITES_MAX }, (_, i) => `\0${i}`);
const NAME_RULE = "printable, without spaces at its ends, and unlike the others";

export const TopologySchema = v.strictObject({
  names: v.pipe(
    v.array(v.string()),
    v.maxLength(MEMBERS_MAX),
    v.check(
      (names) => validNames(names, MEMBERS),
      `A member's name must be at most ${NAME_LENGTH_MAX} characters long, ${NAME_RULE} and their ids`,
    ),
  ),
  sites: v.pipe(
    v.array(SiteSchema),
    v.minLength(1),
    v.maxLength(SITES_MAX),
    v.check(
      (sites) =>
        validNames(
          sites.map(({ name }) => name),
          SITE_KEYS,
        ),
      `A site's name must be ${NAME_RULE}`,
    ),
    v.check(
      (sites) => sites.every(({ latencies }, i) => latencies.length === i),
      "A site must have one latency for each site before it",
    ),
  ),
});
