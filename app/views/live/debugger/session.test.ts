/** The whole stack's steps, with a player that records its requests. */
import { afterEach, expect, it } from "vitest";
import type { DebugResult, LabClientView, LabView, ProcessId } from "../../../../engine/index.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { forgetRunState, patchRunState } from "../../../playback/store/run-state.ts";
import { etcdMirror, labClientView, labView } from "../../../playback/store/testing.ts";
import { ETCD_PROGRAMS } from "../../picture/systems/etcd/programs.ts";
import { localStepsOf } from "../../picture/model/next-request.ts";
import { positionOf } from "./position.ts";
import { useSelectedClient } from "./selection.ts";
import { stepRequest, undoRequest } from "./session.ts";
import { useSession } from "./session-state.ts";
import { type StepNote, useStepNote } from "./step-note.ts";

const RUN = "session";
const A = "c1" as ProcessId;
const B = "c2" as ProcessId;
const OLD_NOTE: StepNote = { kind: "stuck", client: A, before: etcdMirror(), event: 1 };
const DONE = { from: { at: 0 }, outcome: "done" } as DebugResult;
const REWOUND = { ...DONE, to: { at: 9 } } as DebugResult;

/** By default the client has read the queue, and has a comparison to pass before it works. */
const clientAt = (id: ProcessId, step: string | null = "work"): LabClientView =>
  labClientView(id, {
    program: "etcd-fair-mended",
    held: true,
    threads: [{ name: "main", previous: "read", step, arrival: 3, since: 0, waits: "held" }],
  });
const LAB = labView({ clients: [clientAt(A), clientAt(B)] });

/** Each request takes the run to event 7 at 5 µs. A slow step is always interrupted. */
function playerOf(lab: LabView | null, result: DebugResult | null = DONE) {
  const requests: object[] = [];
  const debug = async (request: object) => {
    requests.push(request);
    patchRunState(RUN, { view: etcdMirror({}, { lab, n: 7, at: 5 }) });
    return result;
  };
  const nothing = async () => {};
  patchRunState(RUN, { view: etcdMirror({}, { lab }) });
  useStepNote.setState(OLD_NOTE, true);
  const player = {
    runId: RUN,
    debug,
    pause: nothing,
    settle: nothing,
    setBreakpoints: nothing,
    showStep: async () => false,
  };
  return { player: player as unknown as LivePlayback, requests };
}

afterEach(() => {
  forgetRunState(RUN);
  useSession.setState(useSession.getInitialState(), true);
  useSelectedClient.setState(useSelectedClient.getInitialState(), true);
  useStepNote.setState(null, true);
});

it.each([true, false])("a step selects its client, and is rewound if it is slow (%s)", async (isSlow) => {
  const { player, requests } = playerOf(LAB);
  await stepRequest(player, B, isSlow);
  expect(requests).toEqual([
    { do: "step-request", client: B, local: localStepsOf(LAB, ETCD_PROGRAMS), rewinds: isSlow },
  ]);
  expect(useSelectedClient.getState()).toBe(B);
});

it.each<[string, LabClientView, boolean, number]>([
  ["is paused", { ...clientAt(A), liveness: "paused" }, true, 0],
  ["has crashed", { ...clientAt(A), liveness: "crashed" }, true, 0],
  ["has failed", { ...clientAt(A), state: "failed" }, true, 0],
  ["has finished", clientAt(A, null), false, 0],
  ["has finished, and will queue again", clientAt(A, null), true, 1],
  ["is not in the run", clientAt(B), true, 0],
])("the steps sent for a client that %s", async (_, client, isEndless, count) => {
  const { player, requests } = playerOf(labView({ clients: [client], ...(isEndless && { isEndless }) }));
  await stepRequest(player, A, false);
  expect(requests).toHaveLength(count);
});

it.each<[string, DebugResult | null, Partial<StepNote>]>([
  ["is done", DONE, { kind: "done", client: B, event: 7, before: etcdMirror({}, { lab: LAB }) }],
  ["is blocked", { ...DONE, outcome: "blocked" }, { kind: "done" }],
  ["is stuck", { ...DONE, outcome: "stuck" }, { kind: "stuck", client: B, event: 7 }],
  ["is interrupted", REWOUND, { kind: "interrupted", client: B, event: 7 }],
  ["gets no answer from the engine", null, OLD_NOTE],
])("the note after a step that %s", async (_, result, note) => {
  await stepRequest(playerOf(LAB, result).player, B, true);
  expect(useStepNote.getState()).toMatchObject(note);
});

it("of two quick clicks, only the last is shown slowly", async () => {
  const { player, requests } = playerOf(LAB);
  await Promise.all([stepRequest(player, A, true), stepRequest(player, B, true)]);
  expect(requests).toMatchObject([
    { client: A, rewinds: false },
    { client: B, rewinds: true },
  ]);
});

it("another click finishes a slow step at once", async () => {
  const { player, requests } = playerOf(LAB, REWOUND);
  await Promise.all([stepRequest(player, A, true), undoRequest(player)]);
  expect(requests).toMatchObject([{ do: "step-request" }, { do: "return", to: REWOUND.to }, { do: "undo-request" }]);
});

it("Step back undoes a request, and clears the note", async () => {
  const { player, requests } = playerOf(LAB);
  await undoRequest(player);
  expect([requests, useStepNote.getState()]).toEqual([
    [{ do: "undo-request", local: localStepsOf(LAB, ETCD_PROGRAMS) }],
    null,
  ]);
});

it("a run without a lock is not stepped", async () => {
  const { player, requests } = playerOf(null);
  await stepRequest(player, A, false);
  await undoRequest(player);
  expect(requests).toEqual([]);
});

it.each([
  ["a step", (player: LivePlayback) => stepRequest(player, A, false)],
  ["Step back", undoRequest],
])("after %s, the code shows every client on the line of its next request", async (_, action) => {
  const areBehind = () => LAB.clients.map((client) => positionOf(client, useSession.getState(), null).isDerived);
  expect(areBehind()).toEqual([true, true]);
  await action(playerOf(LAB).player);
  expect(areBehind()).toEqual([false, false]);
});
