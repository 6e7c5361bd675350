import * as v from "valibot";
import { expect, it } from "vitest";
import { labOf, who } from "../../../engine/labs/cases/parts.ts";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import { labRunConfig } from "../../../engine/run/labs.ts";
import { ConfigSchema } from "./schema.ts";

const EAST = { name: "east", members: 2, latencies: [] };
const WEST = { name: "west", members: 1, latencies: [70_000] };
const TOPOLOGY = { names: ["a", "", "n3"], sites: [EAST, WEST] };
const ETCD = { ...DEFAULT_CONFIG, system: "etcd", members: 3, topology: TOPOLOGY };
const LAB = { ...labOf("etcd-fair", "mended", [who(0)], {}), servers: 3, setup: { topology: TOPOLOGY } };

function refusal(config: unknown): string {
  const [issue] = v.safeParse(ConfigSchema, config).issues ?? [];
  return issue ? `${v.getDotPath(issue)}: ${issue.message}` : "accepted";
}

it("accepts names and sites for etcd, and for a lock on etcd", () => {
  expect([ETCD, labRunConfig(LAB)].map(refusal)).toEqual(["accepted", "accepted"]);
});

it.each<[object, RegExp]>([
  [{ names: ["a", "A"] }, /^topology\.names: A member's name/],
  [{ names: ["n2"] }, /^topology\.names: A member's name/],
  [{ names: [" a"] }, /^topology\.names: A member's name/],
  [{ names: ["a\n"] }, /^topology\.names: A member's name/],
  [{ names: ["x".repeat(64)] }, /^topology\.names: .*63/],
  [{ names: ["a", "b", "c", "d"] }, /^topology: There are 4 names for 3 members/],
  [{ sites: [] }, /^topology\.sites: /],
  [{ sites: [EAST, WEST, WEST, WEST] }, /^topology\.sites: .*3/],
  [{ sites: [EAST] }, /^topology: The sites have 2 members, but the cluster has 3/],
  [{ sites: [EAST, { ...WEST, name: "" }] }, /^topology\.sites\.1\.name: /],
  [{ sites: [EAST, { ...WEST, name: "x".repeat(33) }] }, /^topology\.sites\.1\.name: .*32/],
  [{ sites: [EAST, { ...WEST, name: "East" }] }, /^topology\.sites: A site's name/],
  [{ sites: [EAST, { ...WEST, members: 0 }] }, /^topology\.sites\.1\.members: /],
  [{ sites: [EAST, { ...WEST, latencies: [] }] }, /^topology\.sites: .*one latency for each/],
  [{ sites: [EAST, { ...WEST, latencies: [0] }] }, /^topology\.sites\.1\.latencies\.0: /],
  [{ addresses: [] }, /^topology\.addresses: /],
])("refuses %j, and names the field", (change, message) => {
  expect(refusal({ ...ETCD, topology: { ...TOPOLOGY, ...change } })).toMatch(message);
});

it("refuses a topology that does not fit its run", () => {
  expect(refusal({ ...ETCD, system: "register" })).toMatch(/^topology: Only etcd/);
  expect(refusal(labRunConfig({ ...LAB, servers: 5 }))).toMatch(/^lab: servers is 5/);
  expect(refusal({ ...labRunConfig(LAB), topology: { ...TOPOLOGY, names: [] } })).toMatch(/^topology: .*the same/);
});
