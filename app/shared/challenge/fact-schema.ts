/** The facts that a challenge's goals may use. They are a part of the stories' vocabulary. */
import * as v from "valibot";
import { integer } from "../../../engine/index.ts";
import type { Fact } from "../../../engine/api/replay.ts";

/** Each level multiplies the facts that are evaluated at every instant of the run. */
const DEPTH_MAX = 3;
const PARTS_MAX = 6;

const Text = v.pipe(v.string(), v.maxLength(200));
const Count = integer(0, 9);

/** @param processes the ids that `who` may have */
export function factSchema(processes: readonly string[], depth = DEPTH_MAX): v.GenericSchema<unknown, Fact> {
  const who = v.picklist(processes);
  const kinds = <Entries extends v.ObjectEntries>(names: string, entries: Entries) =>
    names.split(" ").map((name) => v.strictObject({ is: v.literal(name), ...entries }));
  const inner = depth > 0 ? factSchema(processes, depth - 1) : undefined;
  return v.variant("is", [
    ...kinds("leaderless majority connected same-logs", {}),
    ...kinds("leader-lacks-write write-lost two-leaders stale-read", {}),
    ...kinds("write-committed", { late: v.optional(v.boolean()) }),
    ...kinds("leads asks follows", { who: v.optional(who), term: v.optional(integer(0)) }),
    ...kinds("committed applied", { who, entry: Text }),
    ...kinds("copies", { entry: Text, count: Count }),
    ...kinds("runs frozen down unreachable believes holds expired wrote refused", { who }),
    ...kinds("overlap lost-update free lease-expired", {}),
    ...kinds("primary", { who: v.optional(who) }),
    ...kinds("key", { key: Text, value: v.nullable(Text) }),
    ...kinds("typed ever-printed", { text: Text }),
    ...kinds("printed", { lines: v.pipe(v.array(Text), v.maxLength(PARTS_MAX)) }),
    ...(inner ? kinds("not", { fact: inner }) : []),
    ...(inner ? kinds("all any", { facts: v.pipe(v.array(inner), v.minLength(1), v.maxLength(PARTS_MAX)) }) : []),
  ]) as unknown as v.GenericSchema<unknown, Fact>;
}
