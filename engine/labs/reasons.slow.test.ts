/** Checks the reported cause of each overlap against what the servers and programs did before it. */
import { type LabConfig } from "./config.ts";
import { systemOf } from "./systems.ts";
import { describe, expect, it } from "vitest";
import type { TraceEvent } from "../bus/events.ts";
import type { MvccChange } from "../systems/etcd/core/mvcc/history.ts";
import type { LabView, Overlap } from "../trace/lab-view.ts";
import { runLabCase } from "../verify/lab-case.ts";
import { LAB_CASES } from "./all-cases.ts";
import { backingSystemOf } from "./catalog.ts";

type Traced = TraceEvent<TracedEvent>;

interface Run {
  readonly view: LabView;
  readonly trace: readonly Traced[];
}

type TracedEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** Whether an event before the overlap has the given type and satisfies `is`. */
function happened(
  { trace }: Run,
  { event }: Overlap,
  type: string,
  is: (tracedEvent: TracedEvent) => boolean = () => true,
): boolean {
  return trace.some((one) => one.id < event && one.event.type === type && is(one.event));
}

/** The notification that the second client received at the moment when it began to believe, or null. */
function heard({ trace }: Run, overlap: Overlap): TracedEvent | null {
  const news = trace.findLast(({ id, process, event }) => {
    return id < overlap.event && process === overlap.second && event.type === "notified";
  });
  return news?.at === overlap.from ? news.event : null;
}

const ENDS = new Set(["DELETE", "NodeDeleted"]);

/** For each overlap cause: the evidence that the trace must contain. */
const HOLDS: Readonly<Record<string, (run: Run, overlap: Overlap) => boolean>> = {
  "lease-ended": (run, overlap) =>
    happened(
      run,
      overlap,
      "etcd-applied",
      ({ ended, changes }) => ended !== null && (changes as object[]).length > 0,
    ) || happened(run, overlap, "znode-deleted", ({ session }) => session !== null),
  deleted: (run, overlap) =>
    happened(run, overlap, "redis-key-gone", ({ why }) => why === "deleted") ||
    happened(
      run,
      overlap,
      "etcd-applied",
      ({ ended, changes }) =>
        ended === null && (changes as { tombstone: boolean }[]).some(({ tombstone }) => tombstone),
    ),
  expired: (run, overlap) =>
    happened(run, overlap, "redis-key-gone", ({ why }) => why === "expired") ||
    // The timestamp lock stores its expiry time in its value.
    (run.view.lab === "redis-timestamp" &&
      happened(run, overlap, "redis-command", ({ args }) => String(args).startsWith("GETSET"))),
  overwritten: (run, overlap) =>
    happened(run, overlap, "etcd-applied", ({ changes }) => {
      const second = run.view.believed.find(({ event }) => event === overlap.event)?.identity;
      return (changes as MvccChange[]).some(({ kv }) => kv.version > 1 && kv.value.includes(`"${second}"`));
    }) || happened(run, overlap, "redis-command", ({ args }) => String(args).startsWith("GETSET")),
  forgotten: (run, overlap) =>
    run.trace.filter(({ id, event }) => id < overlap.event && event.type === "redis-started").length >
      new Set(run.trace.filter(({ event }) => event.type === "redis-started").map(({ process }) => process)).size ||
    happened(run, overlap, "sentinel-switch"),
  "not-first": (run, overlap) => ENDS.has(String(heard(run, overlap)?.["what"])),
  connection: (run, overlap) => heard(run, overlap)?.["local"] === true,
  changed: (run, overlap) => heard(run, overlap)?.["what"] === "PUT",
  "timed-out": (run, overlap) =>
    heard(run, overlap) === null &&
    run.view.clients.some(({ variables }) => variables.some(({ value }) => value === "timeout")),
  misread: (run, overlap) => heard(run, overlap) === null && run.view.variant === "by-text",
};

const holdsOf = ({ changed }: TracedEvent): number[] =>
  (changed as { holds: object[] }[]).map(({ holds }) => holds.length);
const hasGone = ({ gone }: TracedEvent): boolean => (gone as unknown[]).length > 0;
/** Measured from the last row change before the takeover. A lock table's TTL is 10 s in every story. */
const wasLeftAlone = ({ trace }: Run, { event, from }: Overlap): boolean =>
  from - (trace.filter((one) => one.id < event && one.event.type === "pg-rows").at(-2)?.at ?? from) > 9_900_000;

const POSTGRES = systemOf({ system: "pg-table" } as LabConfig);

const IN_SQL: typeof HOLDS = {
  "same-session": (run, overlap) =>
    happened(run, overlap, "pg-sessions", (tracedEvent) => holdsOf(tracedEvent).includes(2)),
  "session-ended": (run, overlap) => happened(run, overlap, "pg-sessions", hasGone),
  released: (run, overlap) => !happened(run, overlap, "pg-sessions", hasGone) && run.view.variant === "autocommit",
  forgotten: ({ trace }, overlap) => {
    const crash = trace.find(({ event }) => event.type === "crashed")?.id ?? Infinity;
    return trace.some(
      ({ id, event }) => crash < id && id < overlap.event && POSTGRES.roleIn?.(event as never) === "primary",
    );
  },
  deleted: (run, overlap) => happened(run, overlap, "pg-rows", hasGone),
  expired: wasLeftAlone,
  overwritten: (run, overlap) => !wasLeftAlone(run, overlap),
};

describe("the cause of an overlap", () => {
  it("matches what happened, in every story", () => {
    const seen = new Set<string>();
    for (const story of LAB_CASES) {
      if (!story.expect.some(({ type }) => type === "overlap")) continue;
      const trace: Traced[] = [];
      const { view } = runLabCase(story, (event) => trace.push({ ...event } as Traced));
      const holds = backingSystemOf(story.lab.system) === "postgres" ? IN_SQL : HOLDS;
      for (const overlap of view.overlaps) {
        seen.add(overlap.why);
        expect(holds[overlap.why]?.({ view, trace }, overlap), `${story.id}: ${overlap.why}`).toBe(true);
      }
    }
    expect([...seen].toSorted()).toEqual(Object.keys({ ...HOLDS, ...IN_SQL }).toSorted());
  });
});
