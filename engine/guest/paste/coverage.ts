/** States which of a module's functions the driver tests, and asks about those that it leaves out. */
import { allIn, lineOf, type Node, nodesIn } from "../tree.ts";
import { contains } from "./call-graph.ts";
import type { Entry } from "./entries.ts";
import { namesRelease } from "./entry-names.ts";
import { untestedReleasesOf } from "./release.ts";
import type { Subject } from "./subject.ts";
import { isFunction, nameOf } from "./uses.ts";

/** In `export default () => {}` and `module.exports = () => {}`, the function has no name of its own. */
const labelOf = (title: string): string =>
  title === "" || title === "exports" ? "the exported function" : `${title}()`;

/** The second comma in "a(), b(), c()". */
const LAST_COMMA = /, (?=[^,]*$)/;

const listed = (titles: readonly string[], conjunction: "and" | "or"): string =>
  [...new Set(titles.map(labelOf))].join(", ").replace(LAST_COMMA, ` ${conjunction} `);

/** @param called the functions that the driver calls */
export function coverageOf(subject: Subject, entries: readonly Entry[], entry: Entry, called: readonly Node[]): string {
  const { uses, graph } = subject;
  const tested = graph.reachedFrom(...called);
  const isRelease = (f: Node): boolean => isFunction(f) && namesRelease(uses.title(f));
  const isEntry = (f: Node): boolean => entries.some(({ node }) => node === f);
  const uncalled = uses.nodes.filter((f) => (isRelease(f) || isEntry(f)) && !called.includes(f) && entry.paths.to(f));
  const isTested = (f: Node): boolean => tested.some((one) => contains(one, f));
  const indirect = uncalled.filter((f) => tested.includes(f)).map(uses.title);
  const untested = uncalled.filter((f) => !isTested(f)).map(uses.title);
  const calls = indirect.length > 0 ? `, with the calls of ${listed(indirect, "and")}` : "";
  const others = untested.length > 0 ? ` It does not cover ${listed(untested, "or")}.` : "";
  return `${subject.hints.testedApart ? "This" : "The"} verdict covers ${listed(called.map(uses.title), "and")}${calls}.${others}`;
}

export const placeOf = ({ uses }: Subject, f: Node): string => `${labelOf(uses.title(f))} at line ${lineOf(f)}`;

/**
 * @param called the functions that the driver calls
 * @returns the indexes of the other entries whose release the driver never calls
 */
export function noteUntested(
  subject: Subject,
  entries: readonly Entry[],
  entry: Entry,
  called: readonly Node[],
): number[] {
  const { uses, graph, hints, open } = subject;
  const callees = graph
    .reachedFrom(...called)
    .flatMap(allIn)
    .flatMap((one) => nodesIn(one, "callee"));
  const locks = entries.filter((_, index) => hints.untested?.includes(index)).map(({ node }) => placeOf(subject, node));
  const releases = untestedReleasesOf(subject, entries, entry, [...called.map(uses.title), ...callees.map(nameOf)]);
  // The driver of a release's owner either calls that release or asks about it.
  const foreign = releases.filter(({ owners }) => !owners.includes(entry));
  const isTestedApart = (owner: Entry): boolean => hints.testedApart?.includes(entries.indexOf(owner)) === true;
  const release = releases.find((one) => !foreign.includes(one) || !one.owners.some(isTestedApart));
  const tests = `The driver tests only ${placeOf(subject, entry.node)}`;
  if (locks.length > 0) open.add(`${tests}, but ${locks.join(" and ")} may take a lock too. Which one should it test?`);
  else if (release)
    open.add(`${tests}, and never calls ${placeOf(subject, release.node)}. Does your application call it?`);
  return foreign.flatMap(({ owners }) => owners.map((owner) => entries.indexOf(owner)));
}
