/** The verdicts of the sample programs. The full tier runs a part of each search, and the long tier all of it. */
import { expect, it } from "vitest";
import { sample, SAMPLE_NAMES } from "../harness/own-locks/samples.ts";
import { FAULT_KINDS } from "../verify/search/lab-plan.ts";
import type { LabTrialResult } from "../verify/search/lab-types.ts";
import { RECORDED_CARDS } from "../verify/search/recorded-cards.ts";
import { reportCardOf, type Verdict } from "../verify/search/report-card.ts";
import { searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

const IS_LONG = process.env["SEARCH_CASES"] === "all";
const SIGNS: Partial<Record<Verdict, string>> = { held: ".", violated: "X", unavoidable: "u", "not-tested": "?" };

/** Each row has the counter, one holder and progress. A known bug of a built-in program is beyond the search. */
const builtIn = (id: string): string =>
  Object.values(RECORDED_CARDS[id]!.verdicts)
    .map((row) => row.map((verdict) => SIGNS[verdict] ?? ".").join(""))
    .join(" ");

// The rows are: no fault, pause, crash, partition, lost reply, delayed request, leader crash and clock jump.
const CARDS: Record<string, string> = {
  "etcd-election.ts": "... Xu. ... XX. ... ... ... ...",
  "etcd-fenced.ts": builtIn("etcd-txn-retry"),
  "etcd-lock.ts": "... Xu. ... XX. ... XX. ... ...",
  "etcd-queue.ts": "... .u. ... .X. ... .X. ... ...",
  "etcd-writes-fenced.ts": "... Xu. ... ... ... X.. ... ...",
  "no-lock.js": "?X? ??? ??? ??? ??? ??? ??? ???",
  "redis-blind-del.js": "... XX. ... XX. XX. XX. XX. XX.",
  "redis-compare-del-work.js": builtIn("redis-token-published"),
  "redis-compare-del.js": "... Xu. ... ... ... XX. ... XX.",
  "redis-expiry-in-value.js": "... X?. ... ... ... XX. XX. XX.",
  "redis-fenced.js": "... .u. ... ... ... .X. ... .X.",
  "redis-get-then-set.js": "... XX. ... XX. ... XX. XX. XX.",
  "redis-late-reply.js": "... XX. ... ... ... XX. ... XX.",
  "redis-no-expiry.js": "... ..X ..X ..X XXX ... XX. ...",
  "redis-sorted-set.js": "... X?. ... ... ... XX. XX. XX.",
  "redis-stuck-second.js": "?.. ?uX ?.X ?XX ?.. ?X. ?X. ?X.",
  "redlock-majority.js": builtIn("redlock-published"),
  "redlock.ts": "... Xu. ... ... ... ... ... XX.",
  "semaphore-mutex.ts": "... XX. ... XX. ... XX. .X. .X.",
  // The editor's starting points.
  "etcd-buggy": "... Xu. ... ... ... X.. ... ...",
  "etcd-fixed": "... .u. ... ... ... ... ... ...",
  "redis-buggy": "... XX. ... XX. ... XX. XX. XX.",
  "redis-fixed": "... .u. ... ... ... ... XX. .X.",
  "redis-semaphore": "... Xu. ... XX. ... XX. .X. XX.",
  redlock: "..X Xu. ... XX. ... XX. XX. XX.",
};
/** These take longest, and others use the same libraries. */
const ONLY_LONG = ["etcd-election.ts", "semaphore-mutex.ts"];

function cardOf(name: string): string {
  const search = searchOf(labOfText(sample(name)));
  const { plan } = search;
  const jobs: LabTrialResult[][] = plan.jobs.map(() => []);
  const rows = (): string[] =>
    reportCardOf({ plan, jobs, isRunning: false })
      .map(({ verdict }) => SIGNS[verdict])
      .join("")
      .match(/.../g)!;
  const isWhole = IS_LONG || name === "redis-compare-del-work.js";
  for (const [i, kind] of FAULT_KINDS.entries()) {
    const own = [...plan.jobs.keys()].filter((job) => plan.jobs[job]!.kind === kind);
    // The most promising faults come first. A row is left once it shows what it should.
    for (const [n, job] of own.entries())
      if (isWhole || n < 2 || rows()[i + 1] !== CARDS[name]!.split(" ")[i + 1]) jobs[job] = search.run(job);
  }
  return rows().join(" ");
}

it("every sample has a card", () => {
  expect(Object.keys(CARDS).sort()).toEqual(SAMPLE_NAMES.toSorted());
});

it.each(Object.keys(CARDS).filter((name) => IS_LONG || !ONLY_LONG.includes(name)))(
  "%s has its card",
  { timeout: 600_000 },
  (name) => {
    expect(cardOf(name)).toBe(CARDS[name]);
  },
);
