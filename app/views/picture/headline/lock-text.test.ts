import { beforeAll, expect, it } from "vitest";
import { MS, type ProcessId } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { lockHeadline } from "./lock-text.ts";
import type { LockSummary } from "./summary.ts";

type Facts = Partial<LockSummary>;

const [A, B] = ["c1", "c2"] as [ProcessId, ProcessId];
const HELD: LockSummary = {
  verdict: { is: "holder", id: A, isGranted: true },
  waiters: [B],
  areQueued: true,
  awaited: 0,
  isTokenAwaited: false,
  overlap: null,
  lost: 0,
  refused: 0,
  claimants: 2,
  staleWriter: null,
  staleAt: null,
  overwritten: null,
  miscount: null,
  lab: "etcd-fair",
};
const overlapOf = (ms: number) => ({ first: A, second: B, from: MS, to: MS + ms * MS, event: 0, why: "expired" });
const OVERLAP: Facts = { verdict: { is: "overlap", believers: [A, B], why: "expired" }, overlap: overlapOf(0) };
const OVER: Facts = { verdict: { is: "over" } };
const stale = (isGranted: boolean): Facts => ({ verdict: { is: "stale-holder", id: A, isGranted } });
const waiting = (count: number): Facts => ({
  waiters: Array.from({ length: count }, (_, i) => `c${i + 2}` as ProcessId),
});
const [CLAIMED, LOST] = ["Two clients claimed the lock at once", "A’s stale write lost an update"];

beforeAll(() => loadLang("en"));

it.each<[Facts, string, string]>([
  [waiting(0), "A holds the lock", "No client waits for it."],
  [waiting(3), "A holds the lock", "B, C and D are queued."],
  [{ ...waiting(4), areQueued: false }, "A holds the lock", "4 clients are waiting."],
  [{ verdict: { is: "free" } }, "The lock is free", "B is queued."],
  [{ verdict: { is: "foreign" }, lab: "optimistic" }, "A key of unknown origin holds the lock", "B is queued."],
  [{ verdict: { is: "free" }, lab: "optimistic" }, "No lock: a write succeeds if its version is current", ""],
  [stale(true), "A thinks it holds the lock, but does not", "The servers have granted it to another client."],
  [stale(false), "A thinks it holds the lock, but does not", "The servers have no holder."],
  [OVERLAP, "A and B both think they hold the lock", "The lock had expired."],
  [{ ...OVERLAP, lost: 1, staleWriter: A }, LOST, "A and B both think they hold the lock."],
  [{ overlap: overlapOf(1), claimants: 3 }, "3 clients claimed the lock at once", "A holds the lock."],
  [{ overlap: overlapOf(1) }, CLAIMED, "A holds the lock."],
  [
    { staleWriter: A, overwritten: { wrote: 3, client: B, value: 4 } },
    "A overwrote B’s update",
    "A read 2, and later wrote 3 over the 4 that B had written meanwhile.",
  ],
  [OVER, "The clients’ work is over", "In this run, no two clients held it at once."],
  [{ ...OVER, lab: "optimistic" }, "The clients’ work is over", ""],
  [{ ...OVER, staleWriter: A }, LOST, "The clients’ work is over."],
  [{ ...OVER, overlap: overlapOf(99) }, CLAIMED, "A and B, for 0.099 s: no update was lost."],
  [{ ...OVER, overlap: overlapOf(100), refused: 1 }, CLAIMED, "A and B, for 0.1 s: 1 write was refused."],
  [
    { ...OVER, overlap: overlapOf(2_500), refused: 1, lost: 2, staleWriter: A },
    LOST,
    "A and B, for 2.5 s: 2 updates were lost.",
  ],
])("words %j", (facts, ...expected) => {
  expect(lockHeadline(languageOf("en"), { ...HELD, ...facts }).map((text) => text.replaceAll("\u00a0", " "))).toEqual(
    expected,
  );
});
