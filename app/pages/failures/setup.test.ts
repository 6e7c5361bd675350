import { expect, it } from "vitest";
import { openingCell, reportCardOf } from "../../../engine/api/fault-search.ts";
import {
  type Fencing,
  fencingOf,
  type LabConfig,
  labRunConfig,
  withClients,
  withParams,
  withResource,
  withServers,
} from "../../../engine/api/lock-labs.ts";
import { type Command, MS } from "../../../engine/index.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { defaultLab, recordedCells } from "../../../engine/verify/search/default-search.ts";
import { failureOf, madeUpResults, madeUpRun } from "../../../engine/verify/search/testing.ts";
import { findValueOf, searchedFencing } from "../../shared/url/find.ts";
import { applyDelta, EMPTY_MIRROR } from "../../shared/view/mirror.ts";
import { type Setup, setupOf } from "./setup.ts";

const fair = (fencing: Fencing): LabConfig => defaultLab("etcd-fair-mended", fencing);

/** What "Find a failure" searches after these commands. */
async function clicked(lab: LabConfig, ...commands: object[]): Promise<Setup> {
  const spec = { seed: 1, config: labRunConfig(lab) };
  const run = new Run(spec, [], undefined, ALL_SYSTEMS);
  await run.advance(10 * MS);
  for (const command of commands) expect(run.command(command as Command)).toBeNull();
  await run.advance(20 * MS);
  const view = applyDelta(EMPTY_MIRROR, run.keyframe());
  return setupOf({ spec, view }, { find: findValueOf(searchedFencing(view.lab?.resource)), program: null });
}

it.each<[string, LabConfig, object[], Fencing]>([
  ["no fencing", fair("off"), [], "off"],
  ["fenced writes", fair("writes"), [], "writes"],
  ["fenced reads", fair("reads"), [], "reads"],
  ["fencing that was switched on", fair("off"), [{ type: "fence", process: "r1", on: true }], "writes"],
  ["fencing that was switched off", fair("reads"), [{ type: "fence", process: "r1", on: false }], "off"],
  ["an unfenced file", withResource(fair("off"), "file"), [], "off"],
  ["a fenced file", withResource(fair("writes"), "file"), [], "reads"],
])("the button searches %s", async (_, lab, commands, expected) => {
  expect(fencingOf((await clicked(lab, ...commands)).spec.config.lab)).toBe(expected);
});

it.each([
  ["", "reads"],
  ["none", "reads"],
  ["writes", "writes"],
  ["off", "off"],
])("find=%s searches with the fencing %s, whatever the lab has", (find, expected) => {
  const { spec } = setupOf({ spec: { seed: 1, config: labRunConfig(fair("off")) } }, { find, program: null });
  expect(fencingOf(spec.config.lab)).toBe(expected);
});

it.each(["etcd-fair-mended", "redis-token-published", "zookeeper-mended", "pg-table-mended", "kube-lease-published"])(
  "an untouched %s is searched as it is, and has its recorded card",
  async (program) => {
    const { spec, changes } = await clicked(defaultLab(program, "off"));
    expect([changes, recordedCells(spec.seed, spec.config.lab).length]).toEqual([[], 24]);
  },
);

const QUALITY = { ...labRunConfig(fair("off")).network, lossPerMillion: 5_000 };
const SETTINGS = { preVote: true, checkQuorum: true, readOnly: "safe", broken: [] };

it.each([
  ["network", { type: "network", quality: QUALITY }],
  ["raft", { type: "settings", settings: { ...SETTINGS, preVote: false } }],
  ["raft", { type: "settings", settings: { ...SETTINGS, readOnly: "lease-based" } }],
])("says that it resets the %s after %j", async (change, command) => {
  expect((await clicked(fair("off"), command)).changes).toEqual([change]);
});

it("names each setting of the lab that cannot be searched", async () => {
  const lab = withParams(withClients(withResource(fair("off"), "file"), 2), { again: true });
  expect((await clicked(lab)).changes).toEqual(["counter", "clients", "again"]);
});

it.each([
  ["more servers", { lab: withServers(fair("off"), 5) }],
  ["other server settings", { setup: "configured" }],
] as const)("a card opens with a run on the reader's servers before one with %s", (_, other) => {
  const foreign = madeUpRun({ ...other, faults: ["pause"], failures: [failureOf("overlap")] });
  const own = madeUpRun({ faults: ["pause"], failures: [failureOf("stale-write")] });
  const exampleAmong = (...runs: (typeof own)[]) => {
    const results = madeUpResults([runs]);
    return openingCell(reportCardOf(results), results.plan)?.example;
  };
  expect(exampleAmong(foreign, own)).toBe(own);
  expect(exampleAmong(foreign)).toBe(foreign);
});
