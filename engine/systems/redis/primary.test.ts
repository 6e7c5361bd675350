import { expect, it } from "vitest";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import { NO_PRIMACY, primacyAfter } from "./primary.ts";

type Step = readonly [process: string, event: object];

const role = (id: string, as: string, rule: string): Step => [id, { type: "redis-role", role: as, why: { rule } }];
const starts = (id: string) => role(id, "primary", "configured");
const promoted = (id: string) => role(id, "primary", "replicaof");
const crash = (id: string): Step => [id, { type: "crashed" }];
const switchTo = (to: string): Step => ["s1", { type: "sentinel-switch", to }];
const loads = (primary: string): Step => ["s1", { type: "sentinel-loaded", primary }];

const FAILOVER = [starts("n1"), promoted("n2"), switchTo("n2")];

it.each<[string, Step[], string, string]>([
  ["the successor crashes", [...FAILOVER, crash("n2")], "n2", "n1"],
  ["the replaced primary restarts alone", [...FAILOVER, crash("n1"), crash("n2"), starts("n1")], "n2", "n1"],
  ["the sentinel chooses it again", [...FAILOVER, crash("n2"), switchTo("n1")], "n1", "n1"],
  ["the sentinel saves that choice and restarts", [...FAILOVER, crash("n2"), loads("n1")], "n1", "n1"],
  ["REPLICAOF promotes it", [...FAILOVER, role("n1", "replica", "replicaof"), promoted("n1")], "n1", "n1"],
  ["the sentinel never completed the promotion", [starts("n1"), promoted("n2"), crash("n2")], "n1", "n1"],
])("the deciding primary when %s", (_, steps, current, older) => {
  const primaryWith = (fallsBack: boolean) =>
    steps.reduce(
      (before, [id, event]) => primacyAfter(before, id as ProcessId, event as AnyEvent, fallsBack),
      NO_PRIMACY,
    ).primary;
  expect([primaryWith(false), primaryWith(true)]).toEqual([current, older]);
});
