import { expect, it } from "vitest";
import type { Node } from "../tree.ts";
import { coverageOf, noteUntested } from "./coverage.ts";
import { entriesOf, type Entry } from "./entries.ts";
import { subjectOf } from "./subject.ts";

const taking = (name: string): string => `export function ${name}(key) { return redis.setnx(key, id); }`;
const releasing = (name: string): string => `export function ${name}(key) { return redis.del(key); }`;
const PAIR = [taking("acquire"), releasing("release")];
const WITH_LOCK = "export async function withLock(key, fn) { await acquire(key); await fn(); await release(key); }";
const UNNAMED = "async (key, fn) => { if (await redis.setnx(key, id)) await fn(); }";

/** The driver calls the likeliest entry, and `release` if the entry is no wrapper. */
function draftOf(lines: readonly string[], untested?: readonly number[]): { coverage: string; questions: string[] } {
  const subject = subjectOf(lines.join("\n"), untested ? { untested } : {});
  const entries = entriesOf(subject);
  const entry = entries[0] as Entry;
  const called = entry.isWrapper ? [entry.node] : [entry.node, subject.uses.functionNamed("release") as Node];
  noteUntested(subject, entries, entry, called);
  return { coverage: coverageOf(subject, entries, entry, called), questions: [...subject.open] };
}

it.each([
  ["acquire() and release().", [...PAIR, "export function format() {}", "export const releaseScript = lua;"]],
  ["acquire() and release(). It does not cover unlock().", [...PAIR, releasing("unlock"), "function claim() {}"]],
  [
    "acquire() and release(). It does not cover claim(), book() or unlock().",
    [...PAIR, taking("claim"), taking("book"), releasing("unlock")],
  ],
  [
    "acquire() and release(). It does not cover unlock().",
    [...PAIR, "export const a = { unlock() {} }, b = { unlock() {} };"],
  ],
  ["withLock(), with the calls of acquire() and release().", [WITH_LOCK, ...PAIR]],
  [
    "acquire() and release().",
    ["export function acquire(key) { redis.setnx(key, id); return { unlock() {} }; }", releasing("release")],
  ],
  ["the exported function.", [`export default ${UNNAMED};`]],
  ["the exported function.", [`module.exports = ${UNNAMED};`]],
])("states that the verdict covers %s", (text, lines) => {
  expect(draftOf(lines).coverage).toBe(`The verdict covers ${text}`);
});

it.each([
  [[1], "claim() at line 3"],
  [[1, 2], "claim() at line 3 and book() at line 4"],
])("asks about the entries %j that may take a lock too", (untested, places) => {
  expect(draftOf([...PAIR, taking("claim"), taking("book")], untested).questions).toEqual([
    `The driver tests only acquire() at line 1, but ${places} may take a lock too. Which one should it test?`,
  ]);
});

it("asks about the release of a second lock that the driver never calls", () => {
  expect(
    draftOf([...PAIR, "export const acquireJob = () => acquire(job);", releasing("releaseJob")]).questions,
  ).toEqual([
    "The driver tests only acquire() at line 1, and never calls releaseJob() at line 4. Does your application call it?",
  ]);
});

it.each([
  ["the driver", PAIR],
  ["the wrapper", [WITH_LOCK, ...PAIR]],
])("has no question if %s calls the release", (_, lines) => {
  expect(draftOf(lines).questions).toEqual([]);
});
