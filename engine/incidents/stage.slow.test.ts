import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../base/units.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../run/config.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { clustersFor, fitsOwnCluster } from "./clusters.ts";
import { INCIDENT_IDS, type IncidentId } from "./incident.ts";
import { costOfStaged, stageIncident } from "./stage.ts";
import { hasHappened, hasHelped } from "./verdict.ts";

const ETCD: RunConfig = {
  ...DEFAULT_CONFIG,
  system: "etcd",
  members: 3,
  timing: "etcd",
  preVote: true,
  clients: 0,
  etcd: { console: true, services: true },
};

const inSites = (...sizes: number[]): RunConfig => ({
  ...ETCD,
  members: sizes.reduce((sum, size) => sum + size),
  topology: {
    names: [],
    sites: sizes.map((members, i) => ({ name: `site ${i}`, members, latencies: Array(i).fill(30 * MS) })),
  },
});

function staged(id: IncidentId, config: RunConfig) {
  const spec = { seed: 7, config };
  const { runs, isOwn } = stageIncident(ALL_SYSTEMS, id, spec);
  const [without, cured] = [costOfStaged(ALL_SYSTEMS, spec, runs[0]), costOfStaged(ALL_SYSTEMS, spec, runs[1])];
  return { isOwn, without, cured, happens: hasHappened(id, without), helps: hasHelped(id, without, cured) };
}

describe("on the presets", () => {
  it.each(INCIDENT_IDS)("%s happens, and its cure helps", (id) => {
    expect(staged(id, ETCD)).toMatchObject({ isOwn: false, happens: true, helps: true });
  });

  it("the example services give way to the steady writer", () => {
    expect(clustersFor("spikes", ETCD)[0].etcd).toEqual({ console: true, services: false, writer: true });
  });
});

describe("on a described cluster", () => {
  it.each(["lost-site", "deaf-member", "replacement"] as const)("five in three sites are spared %s", (id) => {
    expect(staged(id, inSites(2, 2, 1))).toMatchObject({ isOwn: true, happens: false, helps: false });
  });

  it("spreading four members over three sites is no cure", () => {
    const { cured, ...verdict } = staged("lost-site", inSites(3, 1));
    expect(verdict).toMatchObject({ happens: true, helps: false });
    expect(cured.stalledFor).toBeGreaterThan(20 * SECOND);
  });

  it("a preset stands in for one that lacks the members or sites", () => {
    const fitting = (config: RunConfig) => INCIDENT_IDS.filter((id) => fitsOwnCluster(id, config));
    expect(fitting(inSites(1, 1))).toEqual([]);
    expect(fitting(inSites(9))).toEqual(["slow-disk", "spikes", "deaf-member", "rolling-restart"]);
  });
});
