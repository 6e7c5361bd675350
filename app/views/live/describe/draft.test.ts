import * as fc from "fast-check";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { MS, type RunConfig } from "../../../../engine/index.ts";
import { DECLARED, labRunConfig, withProgram } from "../../../../engine/api/lock-labs.ts";
import { storyNamed } from "../../../playback/live/stories.ts";
import { SUBJECT_SPECS } from "../../../playback/live/subjects.ts";
import { ConfigSchema } from "../../../shared/link/schema.ts";
import { canDescribe } from "./can-describe.ts";
import { descriptionOf, problemsOf, siteLosses } from "./check.ts";
import { described, undescribed } from "./config.ts";
import { type Draft, draftOf, PRESETS, withMemberAdded, withMembers, withNames, withPreset } from "./draft.ts";
import { withList } from "./work.ts";

const ETCD = SUBJECT_SPECS.etcd.config;
const HOME = storyNamed("lock-queue")!.spec.config;
const THREE = withPreset(draftOf(ETCD), PRESETS[2]);

const named = (...names: string[]): Draft => ({
  ...THREE,
  members: THREE.members.map((member, i) => ({ ...member, name: names[i] ?? "" })),
});
const rows = ({ members }: Draft): string => members.map(({ name, site }) => `${name}@${site}`).join(" ");
const started = (config: RunConfig, draft: Draft): RunConfig => described(config, descriptionOf(draft));

it("is offered only for simulated etcd clusters", () => {
  const redis = withProgram(HOME.lab!, DECLARED.find(({ id }) => id === "redlock-published")!);
  const gateway = { ...ETCD, etcd: { outside: { ports: [2379] } } };
  const configs = [ETCD, HOME, SUBJECT_SPECS.raft.config, labRunConfig(redis), gateway];
  expect(configs.map(canDescribe)).toEqual([true, true, false, false, false]);
});

describe("editing", () => {
  it("has presets for one, two and three sites", () => {
    expect(PRESETS.map((preset) => rows(withPreset(THREE, preset)))).toEqual([
      "@0 @0 @0",
      "@0 @0 @0 @1 @1",
      "@0 @0 @1 @1 @2",
    ]);
  });
  it("keeps all names and latencies across presets", () => {
    const typed = { ...named("a", "", "c", "d", "e"), sites: ["x", "y", "z"], between: ["7", "8", "9"] };
    expect(withPreset(withPreset(typed, PRESETS[0]), PRESETS[2])).toEqual(typed);
  });
  it("adds a member to the smallest site", () => {
    expect(rows(withMemberAdded(THREE))).toBe("@0 @0 @1 @1 @2 @2");
  });
  it("keeps the site of a member that is pasted again", () => {
    expect(rows(withNames(named("c", "b", "a"), ["a", "b", "c", "d"]))).toBe("a@1 b@0 c@0 d@2");
  });
  it("can restore typed names after two pastes and a preset", () => {
    const once = withList({ draft: named("a", "b", "c", "d", "e") }, { voters: ["x", "y"], learners: [] });
    const { draft, pasted } = withList(once, { voters: ["z"], learners: [] });
    expect(rows(withMembers(withPreset(draft, PRESETS[1]), pasted!.replaced))).toBe("a@0 b@0 c@1 d@1 e@1");
  });
});

describe("a problem is found at its field", () => {
  const moved = { ...THREE, members: THREE.members.with(0, { name: "n1", site: 2 }) };
  it.each<[string, Draft, Record<string, string>]>([
    ["the longest name, and a member's own id", named("x".repeat(63), " n2 "), {}],
    ["a repeated name", named("a", "b", " A"), { "member-0": "repeated", "member-2": "repeated" }],
    ["an overlong name", named("x".repeat(64)), { "member-0": "too-long" }],
    ["another member's id", named("", "n9"), { "member-1": "short-name" }],
    ["a client's name", named("writer", " Etcdctl", "A"), { "member-0": "client-name", "member-1": "client-name" }],
    ["a terminal's name", named("t2"), { "member-0": "client-name" }],
    ["an id that a move gives to another member", moved, { "member-0": "short-name" }],
    ["a site without members", { ...THREE, members: THREE.members.slice(0, 4) }, { "site-2": "no-members" }],
    ["a site without a name", { ...THREE, sites: ["a", " ", "c"] }, { "site-1": "no-name" }],
    ["a repeated site", { ...THREE, sites: ["a", "b", "a"] }, { "site-0": "repeated", "site-2": "repeated" }],
    ["numbers as people type them", { ...THREE, within: ".5 ms", heartbeat: "１００", election: "1,500" }, {}],
    ["a decimal comma", { ...THREE, within: "0,500" }, { within: "latency" }],
    ["no latency", { ...THREE, between: ["", "0", "9"] }, { "between-0": "latency", "between-1": "latency" }],
    ["sites that are too near", { ...THREE, between: ["1", "1", "0.9"] }, { "between-2": "below-within" }],
    ["no heartbeat", { ...THREE, heartbeat: "0" }, { heartbeat: "heartbeat" }],
    ["a timeout of four heartbeats", { ...THREE, election: "499" }, { election: "election" }],
    ["a timeout above etcd's limit", { ...THREE, election: "50001" }, { election: "election" }],
  ])("%s", (_what, draft, expected) => {
    expect(Object.fromEntries([...problemsOf(draft, ETCD)].map(([field, { is }]) => [field, is]))).toEqual(expected);
  });
  it("the letter of a lock's client", () => {
    expect([...problemsOf(named("A", "D"), HOME)]).toEqual([["member-0", { is: "client-name", client: "A" }]]);
  });
  it("a timeout that outlasts a lab's warm-up", () => {
    const slow = { ...THREE, election: "50000" };
    expect(problemsOf(slow, ETCD).size).toBe(0);
    expect(problemsOf(slow, HOME).get("election")).toEqual({ is: "warm-up", max: 14_975 });
  });
});

it("considers the loss of neither an empty site nor the only site", () => {
  expect(siteLosses(draftOf(ETCD))).toEqual([]);
  expect(siteLosses({ ...THREE, members: THREE.members.slice(0, 3) })).toEqual([
    { site: 0, left: 1 },
    { site: 1, left: 2 },
  ]);
});

it("orders the members by site, and gives each pair its latency", () => {
  const members = [2, 0, 1, 0].map((site, i) => ({ name: ` m${i} `, site }));
  expect(started(ETCD, { ...THREE, members, within: "2", between: ["12", "25", "70.5"] })).toMatchObject({
    members: 4,
    network: { latencyMin: 2 * MS, latencyMax: 2 * MS },
    etcd: { console: true, services: false, writer: true },
    topology: {
      names: ["m1", "m3", "m2", "m0"],
      sites: [
        { name: "site-a", members: 2, latencies: [] },
        { name: "site-b", members: 1, latencies: [12 * MS] },
        { name: "site-c", members: 1, latencies: [25 * MS, 70.5 * MS] },
      ],
    },
  });
});

describe.each([
  ["the etcd page", ETCD],
  ["the home page", HOME],
])("on %s", (_page, config) => {
  it("shows a running cluster as it was typed", () => {
    const typed = { ...named("a", "", "<b>"), within: "0.25", between: ["7", "8", "9"], election: "2550" };
    for (const draft of [typed, { ...typed, preVote: false, writer: false }])
      expect(draftOf(started(config, draft))).toEqual(draft);
  });
  it("returns to the default cluster", () => {
    expect(undescribed(started(config, { ...named("a"), election: "9000", preVote: false }))).toEqual(config);
  });
  it("starts only what a link can carry", async () => {
    const odd = fc.constantFrom("", " a ", "A", "n1", "n4", "x".repeat(63), "\u202E", "__proto__", "节点");
    const name = fc.oneof(
      { arbitrary: fc.string({ unit: "grapheme", minLength: 1 }), weight: 5 },
      { arbitrary: odd, weight: 1 },
    );
    const three = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: 3, maxLength: 3 });
    const drafts = fc.integer({ min: 1, max: 3 }).chain((siteCount) =>
      fc.record<Draft>({
        siteCount: fc.constant(siteCount),
        members: fc.array(fc.record({ name, site: fc.nat(siteCount - 1) }), { minLength: 1, maxLength: 9 }),
        sites: three(name),
        within: fc.constantFrom("0.0004", "0.001", "1.2345", "2"),
        between: three(fc.constantFrom("2", "70", "333.3333", "10000")),
        heartbeat: fc.constantFrom("1", "100", "100.5", "250"),
        election: fc.constantFrom("5", "1250", "14000", "50000"),
        preVote: fc.boolean(),
        writer: fc.boolean(),
      }),
    );
    const valid = (await fc.sample(drafts, { seed: 1, numRuns: 1_000 })).filter(
      (draft) => problemsOf(draft, config).size === 0,
    );
    expect(valid.length).toBeGreaterThan(50);
    for (const next of valid.map((draft) => started(config, draft))) expect(v.parse(ConfigSchema, next)).toEqual(next);
  });
});
