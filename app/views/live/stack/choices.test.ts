import { describe, expect, it } from "vitest";
import type { Command, EntryView, ProcessId, ResourceView } from "../../../../engine/index.ts";
import { languageOf } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { emptyRunState, type RunState } from "../../../playback/store/run-state.ts";
import { byId, entryView, etcdMirror, labView, memberView } from "../../../playback/store/testing.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import { isAtLastStage } from "../../picture/model/chain.ts";
import { etcdStack } from "../../picture/systems/etcd/stack.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import type { StepNote } from "../debugger/step-note.ts";
import type { LogRow } from "../../stage/log/model.ts";
import {
  followedAfter,
  isPartitionWaiting,
  type Offer,
  repairLabel,
  repairsOf,
  staleLeaderToWrite,
  stepText,
} from "./choices.ts";
import { protectedResource, resourceContent } from "../../picture/scene/resource.ts";
import { memberOptions } from "./etcd/system.ts";
import { replicationOf } from "./log-facts.ts";
import { commandOfClick } from "../../stage/faults.ts";

const B = "c2" as ProcessId;
const N1 = "n1" as ProcessId;
const N2 = "n2" as ProcessId;
const CRASH: Offer = { type: "crash", process: N1 };
const IDLE = emptyRunState("choices");

describe("the fault buttons", () => {
  it.each([
    ["at 2", []],
    ["at 2; cut-one-way n1 n2", ["Heal"]],
    ["at 2; cut n1 n2 n3; crash n1", ["Restart n1", "Heal"]],
    ["at 2; crash n1; pause n3 A; cut B n2", ["Heal", "Resume A", "Restart n1", "Resume n3"]],
  ])("after “%s”, the repairs are %j", async (script, labels) => {
    const { view } = await ScriptedRun.of(`run; ${script}`);
    expect(repairsOf(view).map((repair) => repairLabel(repair, view, "en"))).toEqual(labels);
  });

  it.each([
    ["at 2; split n5; at 2.01", null],
    ["at 2; split n5; at 3", "n5"],
    ["at 2; split n5; at 3; write x=1 n5; at 3.1", null],
    ["at 2; split n5; at 3; heal; at 4", null],
  ])("after “%s” without CheckQuorum, a write is offered to %s", async (script, stale) => {
    const { view } = await ScriptedRun.of(`run raft checkQuorum=false; ${script}`);
    expect(staleLeaderToWrite(view)).toBe(stale);
  });

  it("act on a key press and a first click, but not on further clicks", () => {
    expect([0, 1, 2, 3].map((clicks) => commandOfClick(CRASH, clicks))).toEqual([CRASH, CRASH, null, null]);
  });

  it.each<[string, Command["type"][] | undefined, boolean, boolean]>([
    ["is ready once the engine runs", undefined, true, false],
    ["is busy while its dialog waits for the engine", [], true, true],
    ["is busy while a partition waits", ["crash", "partition"], false, true],
    ["is busy while a cut waits", ["cut"], false, true],
    ["is ready while another fault waits", ["crash"], false, false],
  ])("Partition… %s", (_, types, isOpen, isBusy) => {
    const waiting = types?.map((type) => ({ type }) as Command);
    expect(isPartitionWaiting({ ...IDLE, waiting }, isOpen)).toBe(isBusy);
  });
});

describe("while the user steps", () => {
  const lab = labView({ startsAt: 100 });
  const config = { ...IDLE.spec.config, lab: {} as never };
  const stepping = (at: number): RunState => ({
    ...IDLE,
    spec: { seed: 1, config },
    isStack: true,
    focus: { isStepping: true },
    view: etcdMirror({}, { n: 7, at, lab }),
  });
  const stuck: StepNote = { kind: "stuck", client: B, before: IDLE.view, event: 7 };

  it.each<[string, RunState, StepNote | null, string | undefined]>([
    ["invites the first step", stepping(100), null, "Choose who moves."],
    ["is silent after that", stepping(101), null, undefined],
    ["names a stuck client", stepping(100), stuck, "B cannot move"],
    ["reports an interruption", stepping(101), { ...stuck, kind: "interrupted" }, "B’s step was interrupted."],
    ["drops a note once the run has moved", stepping(101), { ...stuck, event: 6 }, undefined],
    ["is silent once stepping ends", { ...stepping(100), focus: {} }, stuck, undefined],
  ])("the headline %s", (_, state, note, start) => {
    expect(stepText(state, note, "en")?.slice(0, start?.length)).toBe(start);
  });
});

it.each<[string, Followed | null, boolean]>([
  ["nothing", null, true],
  ["another key", { kind: "key", id: "b" }, true],
  ["a lease with the same id", { kind: "lease", id: "a" }, true],
  ["that key", { kind: "key", id: "a" }, false],
])("a click on a key while %s is followed", (_, before, follows) => {
  const clicked: Followed = { kind: "key", id: "a" };
  expect(followedAfter(before, clicked)).toBe(follows ? clicked : undefined);
});

describe("the store's header", () => {
  it("offers the leader first, and then each member by name", () => {
    expect(memberOptions(etcdMirror(), "en")).toEqual([
      { value: "", text: "on n1, the leader" },
      ...["n1", "n2", "n3"].map((value) => ({ value, text: `on ${value}` })),
    ]);
  });

  it("offers the newest member first if nobody leads", () => {
    const members = byId(memberView(N1, { applied: 1 }), memberView(N2, { applied: 2 }));
    expect(memberOptions(etcdMirror({}, { members }), "en")[0]?.text).toBe("on n2, the newest");
  });
});

describe("the lock's settings", () => {
  const file = { lostUpdates: 2 } as ResourceView;

  it("show the resource only if a lock protects it", () => {
    const labs = [labView({ resource: file }), labView({ resource: file, goal: "listing" }), null];
    expect(labs.map((lab) => protectedResource(etcdMirror({}, { lab })))).toEqual([file, null, null]);
  });

  it.each<[string | null, ResourceView]>([
    ["2 stale writes", file],
    ["2 lost", { ...file, writes: [], counter: { reads: [], accepted: 5, value: 3 } }],
    ["3 lost", { ...file, lostUpdates: 1, writes: [], counter: { reads: [], accepted: 4, value: 1 } }],
    [null, { ...file, lostUpdates: 0 }],
  ])("warn of %s (%#)", (text, resource) => expect(resourceContent(resource, [], "en").news).toBe(text));
});

describe("the log layer", () => {
  it("finds the entry in a cell by that member's term", () => {
    const entries = byId(entryView(4), entryView(4, { id: "2/4", term: 2 }));
    const logOf = (term: number) => ({ firstIndex: 4, cells: [{ term }] }) as never;
    const view = etcdMirror(
      { entries },
      {
        logs: new Map([
          [N1, logOf(2)],
          [N2, logOf(1)],
        ]),
      },
    );
    const found = (id: ProcessId, index: number) =>
      etcdStack(view, languageOf("en"))
        .lanes.logs(index, 1)
        .find((log) => log.id === id)?.cells[0]?.id;
    expect([found(N1, 4), found(N2, 4), found(N1, 5)]).toEqual(["2/4", "1/4", undefined]);
  });

  it.each<[EntryView["stage"], boolean, boolean]>([
    ["proposed", false, false],
    ["committed", false, false],
    ["applied", true, false],
    ["applied", false, true],
    ["told", true, true],
    ["lost", true, true],
  ])("an entry that is %s, with watchers %s, is at its last stage: %s", (stage, isWatched, isLast) => {
    expect(isAtLastStage(entryView(1, { stage, isWatched }))).toBe(isLast);
  });

  it.each([
    ["is on every disk", [1, 1, 1, 1], [1, 1, 1, 1], 3, "n1"],
    ["is on no disk yet", [0, 1, 0, 0], [0, 0, 0, 0], 0, "n2"],
    ["has a rival from another term", [2, 2, 1, 1], [1, 1, 1, 1], 1, "n3"],
    ["is only on n4, which has no vote", [0, 0, 0, 1], [0, 0, 0, 1], 0, undefined],
  ])("counts the voters' copies of an entry that %s", (_, terms, durable, copies, holder) => {
    const conf = etcdMirror().members.get(N1)!.conf;
    const members = durable.map((index, i) => memberView(`n${i + 1}`, { conf, durable: index }));
    const rows = members.map(({ id }, i) => ({ id, firstIndex: 1, entries: terms[i] ? [{ term: terms[i] }] : [] }));
    const view: Mirror = etcdMirror({}, { members: byId(...members) });
    expect(replicationOf(view, rows as unknown as LogRow[], entryView(1))).toEqual({ copies, voters: 3, holder });
  });
});
