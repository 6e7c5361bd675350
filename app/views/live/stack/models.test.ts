import { beforeAll, describe, expect, it } from "vitest";
import { type EtcdView, KEYS_SHOWN, type LabClientView, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import {
  byId,
  entryView,
  etcdMirror,
  keyView,
  labClientView,
  labView,
  leaseView,
  memberView,
} from "../../../playback/store/testing.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import { leaderCrash } from "../../stage/faults.ts";
import { keyCardsOn } from "../../picture/systems/etcd/keys.ts";
import { etcdStack } from "../../picture/systems/etcd/stack.ts";
import { pauseOffer, repairsOf } from "./choices.ts";
import { doingText } from "../../picture/model/next-request.ts";
import { marksOf } from "../../picture/systems/etcd/marks.ts";
import { defaultMember, storeOn } from "../../picture/systems/etcd/member-store.ts";

const [A, B, N1, N2] = ["c1", "c2", "n1", "n2"] as [ProcessId, ProcessId, ProcessId, ProcessId];
const [OF_A, OF_B] = [
  { client: A, owner: A, lease: "a" },
  { client: B, owner: B, lease: "b" },
];

/** A has taken the lock, and B has queued behind it. B has then revoked A's lease, in revision 4. */
const STORE = {
  revision: 4,
  keys: byId(
    keyView("job/a", { revision: 2, lease: "a" }, { type: "delete", revision: 4 }),
    keyView("job/b", { revision: 3, lease: "b" }),
  ),
  leases: byId(
    leaseView("a", A, { state: "revoked", endedAt: 5 }),
    leaseView("b", B, { expiresAt: 9, keys: ["job/b"] }),
  ),
  entries: byId(
    entryView(1, { ...OF_A, action: "grant" }),
    entryView(2, { ...OF_A, keys: ["job/a"] }),
    entryView(3, { ...OF_B, action: "grant" }),
    entryView(4, { ...OF_B, keys: ["job/b"] }),
    entryView(5, { ...OF_A, action: "revoke", client: B, keys: ["job/a"] }),
    entryView(6, { action: "other" }),
  ),
};
const HOLD = { client: B, identity: "job/b", token: null, from: 0, to: null, event: 0 };
const LAB = labView({
  lock: "job",
  held: [HOLD],
  queue: [{ client: B, identity: "job/b", order: 3, watches: null, expiresAt: null, renewedAt: null, span: null }],
});
const VIEW = etcdMirror(STORE, { lab: LAB });

beforeAll(() => loadLang("en"));

describe("a member's store", () => {
  function on(member: ProcessId, applied: number, revision: number, given: Partial<EtcdView> = {}) {
    const members = byId(memberView("n1", { role: "leader", applied }), memberView("n2", { applied }));
    const view = etcdMirror(
      { ...STORE, members: new Map([[member, { revision, compactRevision: 1 } as never]]), ...given },
      { members },
    );
    return storeOn(view, view.etcd!, member);
  }

  it.each([
    [N2, 0, 1, "", []],
    [N2, 2, 2, "job/a@2", ["a alive job/a"]],
    [N2, 4, 3, "job/a@2 job/b@3", ["a alive job/a", "b alive job/b"]],
    [N2, 6, 4, "job/a@4 job/b@3", ["a revoked", "b alive job/b"]],
    [N1, 3, 2, "job/a@2", ["a alive job/a", "b alive 9"]],
    [N1, 6, 4, "job/a@4 job/b@3", ["a revoked", "b alive job/b 9"]],
  ])("on %s, which has applied entry %i", (member, applied, revision, keys, leases) => {
    const { etcd, isIncomplete } = on(member, applied, revision);
    expect([etcd.revision, etcd.compactRevision, isIncomplete]).toEqual([revision, 1, false]);
    expect([...etcd.keys].map(([id, { changes }]) => `${id}@${changes.at(-1)?.revision}`).join(" ")).toBe(keys);
    expect(
      [...etcd.leases].map(([id, one]) => [id, one.state, ...one.keys, one.expiresAt].filter(Boolean).join(" ")),
    ).toEqual(leases);
  });

  it("shows a lease as expiring only on the leader, also while its revocation is not applied", () => {
    const leases = byId(leaseView("b", B, { state: "expiring" }));
    const entries = byId(entryView(6), entryView(7, { action: "revoke", lease: "b", stage: "stored" }));
    const states = [N1, N2].map((id) => on(id, 6, 4, { leases, entries }).etcd.leases.get("b")?.state);
    expect(states).toEqual(["expiring", "alive"]);
  });

  const cutAt = (revision: number) => byId(keyView("whole", {}), { ...keyView("k", { revision }), cut: true });
  const MANY = byId(...Array.from({ length: KEYS_SHOWN }, (_, i) => keyView(String(i), {})));

  it.each<[string, number, Partial<EtcdView>, boolean]>([
    ["compacted beyond it", 2, { compactRevision: 3 }, true],
    ["compacted up to it", 3, { compactRevision: 3 }, false],
    ["cut after it", 2, { keys: cutAt(3) }, true],
    ["cut before it", 3, { keys: cutAt(3) }, false],
    ["at the limit of keys", 3, { keys: MANY }, true],
    ["at the limit of keys, but current", 4, { keys: MANY }, false],
  ])("admits gaps in a history that is %s", (_, revision, given, expected) =>
    expect(on(N2, 0, revision, given).isIncomplete).toBe(expected),
  );

  it.each<[object[], string | undefined]>([
    [[{ applied: 9 }, { role: "leader" }], "n2"],
    [[{ applied: 1 }, { applied: 2, liveness: "crashed" }, { applied: 1 }], "n2"],
    [[{ liveness: "crashed" }, {}, { liveness: "crashed" }], "n2"],
    [[], undefined],
  ])("is by default that of the leader, or else the newest running one (%#)", (members, id) => {
    expect(defaultMember({ ...VIEW, members: byId(...members.map((one, i) => memberView(`n${i + 1}`, one))) })).toBe(
      id,
    );
  });

  it("is the newest store if there is no member", () => {
    expect(storeOn(VIEW, VIEW.etcd!, undefined)).toEqual({ member: undefined, etcd: VIEW.etcd, isIncomplete: false });
  });
});

it.each<[Followed | null, string]>([
  [null, " |  |  | "],
  [{ kind: "client", id: "c1" }, "c1 | job/a | a | 1/1 1/2 1/5"],
  [{ kind: "client", id: "c2" }, "c2 | job/b | b | 1/3 1/4 1/5"],
  [{ kind: "client", id: "c3" }, "c3 |  |  | "],
  [{ kind: "key", id: "job/a" }, "c1 | job/a | a | 1/1 1/2 1/5"],
  [{ kind: "key", id: "1/5" }, " |  |  | "],
  [{ kind: "lease", id: "b" }, "c2 | job/b | b | 1/3 1/4"],
  [{ kind: "entry", id: "1/5" }, "c1 c2 | job/a | a | 1/5"],
])("following %j marks the clients, keys, leases and entries %s", (followed, expected) => {
  const { client, key, lease, entry } = marksOf(VIEW.etcd!, followed);
  expect([client, key, lease, entry].map((ids) => [...ids].map(String).join(" ")).join(" | ")).toBe(expected);
});

describe("the buttons and the store's header", () => {
  const withMember = (id: string, given: object): Mirror => ({
    ...VIEW,
    members: new Map(VIEW.members).set(id as ProcessId, {
      ...memberView(id),
      ...VIEW.members.get(id as ProcessId),
      ...given,
    }),
    memberIds: [...new Set([...VIEW.memberIds, id as ProcessId])],
  });
  const CRASHED = withMember("n2", { liveness: "crashed" });
  const NO_LEADER = { ...withMember("n1", { role: "follower" }), status: { ...VIEW.status, leader: null } };

  it.each<[string, Mirror, object | null, object[]]>([
    ["a leader", VIEW, { type: "crash", process: N1 }, []],
    ["a crashed follower", CRASHED, { type: "crash", process: N1 }, [{ type: "restart", process: N2 }]],
    ["a removed member", withMember("n4", { liveness: "crashed" }), { type: "crash", process: N1 }, []],
    ["no leader", NO_LEADER, null, []],
  ])("the crash and the repairs, with %s", (_, view, crash, repairs) =>
    expect([leaderCrash(view), repairsOf(view)]).toEqual([crash, repairs]),
  );

  it.each([
    ["running", "running", { type: "pause", process: B }],
    ["paused", "running", { type: "pause", process: B }],
    ["running", "crashed", null],
  ] as const)("the pause button, if A is %s and the holder B is %s", (a, b, offer) => {
    const clients = [labClientView("c1", { liveness: a }), labClientView("c2", { liveness: b })];
    expect(pauseOffer({ ...VIEW, lab: { ...LAB, clients } })).toEqual(offer);
  });

  it("the pause button has nobody to pause without a holder", () => {
    const labs = [null, { ...LAB, clients: [labClientView("c1")], queue: [] }];
    expect(labs.map((lab) => pauseOffer({ ...VIEW, lab }))).toEqual([null, null]);
  });
});

const OBJECT = { ...STORE, keys: byId(keyView("/registry/job", {})) };

it.each<[string, Mirror, number, object]>([
  ["a lock", VIEW, 4, { name: "B’s key", rank: "holder", lease: { status: "elsewhere" } }],
  ["no leader", { ...VIEW, members: new Map() }, 4, { lease: { status: "uncounted" } }],
  ["no lab", { ...VIEW, lab: null }, 4, { name: "B’s key", rank: "" }],
  ["an unknown holder", { ...VIEW, lab: { ...LAB, isHolderUnknown: true } }, 4, { rank: "" }],
  ["a current Lease object", etcdMirror(OBJECT, { lab: LAB }), 4, { rank: "held by B" }],
  ["an outdated Lease object", etcdMirror(OBJECT, { lab: LAB }), 3, { rank: "" }],
])("the key's card with %s", (_, view, revision, card) => {
  expect(keyCardsOn(view, { ...view.etcd!, revision }, "en")).toMatchObject([card]);
});

describe("a client's card", () => {
  const HOLDER = { believes: true, standing: "holder", state: "working" } as const;
  const main = (step: string, waits: string) => ({ threads: [{ name: "main", step, waits }] as never });
  const asking = {
    requests: byId({ id: "1", client: B, member: N2, outcome: "pending", sentAt: 0, entry: null, steps: [] } as never),
  };
  const revoking = { entries: byId(entryView(7, { action: "revoke", lease: "b", stage: "stored" })) };
  const cuts = (...ids: string[]) => ({ cuts: new Set(ids.map((id) => `c2>${id}`)) });

  function cardOf(client: Partial<LabClientView>, etcd: object = {}, given: object = {}, context: object = {}) {
    const lab = { ...LAB, clients: [labClientView("c2", client)] };
    const view = etcdMirror(
      { ...STORE, ...etcd },
      { at: SECOND, lab, clients: byId({ id: B, liveness: "running" } as never), ...given },
    );
    return etcdStack(view, languageOf("en"), context).cards[0]!;
  }

  it.each<[string, Parameters<typeof cardOf>, string]>([
    ["holds the lock", [HOLDER], ""],
    ["is paused", [{ liveness: "paused" }], "paused"],
    ["has crashed", [{ liveness: "crashed" }], "crashed"],
    ["is cut off", [{}, {}, cuts("n1", "n2", "n3")], "partitioned"],
    ["waits for a member", [{}, asking], "asks n2"],
  ])("if it %s", (_, args, where) => {
    expect(cardOf(...args)).toMatchObject({ label: "Client B", tile: { id: B }, where });
  });

  it.each<[Parameters<typeof cardOf>, string]>([
    [[HOLDER, revoking], "Only until entry 7 commits."],
    [[{}, asking, cuts("n2")], "It cannot reach n2."],
    [[HOLDER, asking, cuts("n2")], "Yes."],
  ])("has news in place of the truth (%#)", (args, truth) => {
    expect(cardOf(...args)).toMatchObject({ card: { text: [expect.stringMatching(/^“/), truth] } });
  });

  it("warns of a revocation only the real holder, and not a stale one", () => {
    const clients = [labClientView("c1", { ...HOLDER, standing: "stale-holder" }), labClientView("c2", HOLDER)];
    const lab = { ...LAB, clients };
    const models = etcdStack(etcdMirror({ ...STORE, ...revoking }, { lab }), languageOf("en")).cards;
    expect(models.map(({ card }) => card.text[1].startsWith("Only until"))).toEqual([false, true]);
  });

  it.each<[Partial<LabClientView>, object, string]>([
    [main("await", "event"), { isStepping: true }, "next: run all until I wake"],
    [main("await", "event"), {}, "now: wait for a change"],
    [{ ...main("await", "event"), liveness: "paused" }, { isStepping: true }, "next: wait for a change"],
    [main("put", "answer"), { isStepping: true }, "now: put my key"],
    [main("2 set", "held"), { source: "first();\n  second();" }, "next: second();"],
    [main("9 set", "held"), { source: "first();" }, "next: wait for a change"],
  ])("says what it does (%#)", (client, context, doing) =>
    expect(doingText(cardOf(client, {}, {}, context).doing, "en")).toBe(doing),
  );
});
