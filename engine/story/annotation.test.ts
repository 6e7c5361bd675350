import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { labOf } from "../labs/cases/parts.ts";
import { cluster } from "../run/cases/case.ts";
import { type Annotation, highlightsOf, isPictured, recordedPlot, withTimes } from "./annotation.ts";
import type { Replay } from "./replay.ts";
import { ETCD } from "./scripts/etcd/parts.ts";
import { labPlot } from "./scripts/locks/parts.ts";

const lockOn = (system: Parameters<typeof labOf>[0]) =>
  labPlot(labOf(system, "published", [], {}, { warmUp: 5 * SECOND }), 1).spec;
const SPECS = {
  raft: cluster(1, {}),
  etcd: ETCD.spec,
  mutex: lockOn("etcd-mutex"),
  kubernetes: lockOn("kube-lease"),
  redis: lockOn("redis-token"),
  redlock: lockOn("redlock"),
};

it("Raft, etcd, its locks, Kubernetes and Redis have a picture, but Redlock does not", () => {
  const names = Object.entries(SPECS).flatMap(([name, spec]) => (isPictured(spec) ? name : []));
  expect(names).toEqual(["raft", "etcd", "mutex", "kubernetes", "redis"]);
});

describe("a story's defaults", () => {
  it.each([
    ["raft", 8, {}, { origin: 0, start: 0, end: 8 }],
    ["redis", 8, {}, { origin: 5, start: 0, end: 3 }],
    ["redis", 5, {}, { origin: 0, start: 0, end: 5 }],
    ["redis", 8, { origin: 2 }, { origin: 2, start: 0, end: 6 }],
    ["redis", 8, { title: "T", start: 1, end: 9 }, { title: "T", origin: 5, start: 1, end: 9 }],
  ] as const)("for a %s run shared at %i s complete %j", (name, seconds, story, expected) => {
    expect(withTimes({ spec: SPECS[name], commands: [], at: seconds * SECOND, story })).toEqual(expected);
  });

  it.each([
    ["etcd", { view: { stack: true } }, "stack"],
    ["raft", { view: {} }, "stack"],
    ["raft", { story: {} }, undefined],
    ["etcd", { view: {} }, undefined],
    ["etcd", {}, undefined],
    ["etcd", { view: { stack: true }, story: {} }, undefined],
    ["redis", { view: { stack: true } }, "stack"],
    ["redlock", { view: { stack: true } }, undefined],
  ] as const)("for a %s run with %j show %s", (name, shared, show) => {
    expect(withTimes({ spec: SPECS[name], commands: [], at: SECOND, ...shared }).show).toBe(show);
  });
});

describe("a recorded plot", () => {
  const plotWith = (story: Annotation, spec = SPECS.mutex) =>
    recordedPlot({ spec, commands: [] }, { ...story, origin: 4, start: 1, end: 3 });
  const showing = (...views: Annotation["show"][]) => views.map((show, at) => ({ at, heading: "", show }));

  it("starts at the origin, and records the story's span", () => {
    const recorded = { commands: [], from: SECOND };
    expect(plotWith({})).toStrictEqual({ spec: SPECS.mutex, startsAt: 4 * SECOND, steps: [], endsAt: 3, recorded });
  });

  it.each<[Annotation, true | undefined]>([
    [{ show: "stack" }, true],
    [{ captions: showing("lock", "stack") }, true],
    [{ captions: showing("lock", "servers") }, true],
    [{ captions: showing("lock", undefined) }, undefined],
  ])("has the stack only if a scene can show it (%j)", (story, hasStack) => {
    expect(plotWith(story).hasStack).toBe(hasStack);
  });

  it("always has the picture without a lock, and never for a lock that has none", () => {
    expect(plotWith({}, SPECS.etcd)).toMatchObject({ hasStack: true, picture: "etcd" });
    expect(plotWith({ show: "servers" }, SPECS.redlock).hasStack).toBeUndefined();
  });
});

describe("a caption", () => {
  const raft = { servers: [{ id: "n1" }], programs: [] };
  const lock = { ...raft, programs: [{ id: "c1" }], lab: {}, store: {}, account: { subject: "lock" } };
  const replays = { raft, etcd: { ...raft, store: {} }, lock, registry: { ...lock, account: { subject: "register" } } };

  it.each([
    ["raft", undefined, "n1 logs"],
    ["etcd", "servers", "n1 console keys logs"],
    ["etcd", "stack", "n1 console keys logs"],
    ["lock", undefined, "A n1 lock file"],
    ["lock", "stack", "A n1 lock file keys logs"],
    ["registry", "lock", "A n1 lock"],
  ] as const)("of a %s run that shows %s can point at %s", (name, show, expected) => {
    expect(highlightsOf(replays[name] as unknown as Replay, show).join(" ")).toBe(expected);
  });
});
