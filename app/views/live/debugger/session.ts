/** The debugger's actions. The engine moves between steps; the lines in between are tracked here. */
import type { LabClientView, ProcessId } from "../../../../engine/index.ts";
import {
  declarationOf,
  lineKey,
  lineOfStep,
  linesOfMove,
  type ListingLanguage,
  mainThreadOf,
  moveKey,
  movesOf,
} from "../../../../engine/api/lock-labs.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { registerLineSteps } from "../../../playback/live/line-steps.ts";
import { readRunState, runsStore } from "../../../playback/store/run-state.ts";
import { listingId, programIn } from "../panels/code/listing-reader.ts";
import { listingOf } from "../panels/code/listings.ts";
import { localStepsIn } from "./local-steps.ts";
import { breakpointKey, linesOf, type Position, positionOf } from "./position.ts";
import { type Report, reportOfLine } from "./report.ts";
import { useSelectedClient } from "./selection.ts";
import { type Undo, useSession } from "./session-state.ts";
import { showSlowly } from "./slow-step.ts";
import { type StepNote, useStepNote } from "./step-note.ts";

const HISTORY_MAX = 500;
const IMMOBILE = new Set<Position["status"]>(["crashed", "paused", "failed", "finished"]);

/** Actions run one at a time, so that quick clicks each start from the result of the previous one. */
let queue: Promise<unknown> = Promise.resolve();
let isActing = false;
let waiting = 0;

function act(player: LivePlayback, action: () => Promise<void> | void): Promise<void> {
  player.pause();
  waiting += 1;
  const turn = queue.then(async () => {
    waiting -= 1;
    // Calls are answered in order, so this waits for a frame that is still being computed.
    await sendBreakpoints(player);
    pinCursors(player);
    isActing = true;
    try {
      await action();
    } finally {
      isActing = false;
    }
  });
  queue = turn.catch(() => undefined);
  return turn;
}

const clientsOf = ({ runId }: LivePlayback): readonly LabClientView[] => readRunState(runId).view.lab?.clients ?? [];
const clientIn = (player: LivePlayback, id: ProcessId | null) => clientsOf(player).find((client) => client.id === id);
const positionIn = ({ runId }: LivePlayback, client: LabClientView): Position =>
  positionOf(client, useSession.getState(), readRunState(runId).breakpointHit);

function moveCursor(client: LabClientView, index: number): void {
  const { cursors, language } = useSession.getState();
  const arrival = mainThreadOf(client)?.arrival ?? 0;
  useSession.setState({ cursors: { ...cursors, [client.id]: { arrival, language, index } } });
}

/** Keeps each client on its current line, which may depend on a breakpoint hit that the next action clears. */
function pinCursors(player: LivePlayback): void {
  for (const client of clientsOf(player)) {
    const { index } = positionIn(player, client);
    if (index > 0) moveCursor(client, index);
  }
}

export function stepClient(player: LivePlayback, id: ProcessId): Promise<void> {
  useSelectedClient.setState(id, true);
  return act(player, async () => {
    const before = clientIn(player, id);
    if (before === undefined) return;
    const { cursors, report, history, language } = useSession.getState();
    const { status, line, index, isDerived } = positionIn(player, before);
    if (IMMOBILE.has(status)) return useSession.setState({ report: { kind: "immobile", client: before, status } });
    const lines = linesOf(listingId(before), language);
    const finish = (next: Report, position?: Undo["position"]): void => {
      const undo = { client: id, cursors, report, ...(position && { position }) };
      useSession.setState({ report: next, history: [...history.slice(-HISTORY_MAX), undo] });
    };
    const ran = () => reportOfLine(lines, line, before, readRunState(player.runId).view.lab);
    if (isDerived) {
      moveCursor(before, index + 1);
      return finish(ran());
    }
    const withinLine = movesOf(lines).flatMap((move) => (move.isWithinLine ? moveKey(before.program, move) : []));
    const result = await player.debug({ do: "step", client: id, withinLine });
    const after = clientIn(player, id);
    if (result === null || after === undefined) return;
    const { outcome, from } = result;
    const now = positionIn(player, after).status;
    if (outcome === "breakpoint") finish(reportOfHit(player) ?? ran(), from);
    else if (now !== "finished" && IMMOBILE.has(now)) finish({ kind: "immobile", client: after, status: now }, from);
    else if (outcome === "done") finish(ran(), from);
    else finish({ kind: outcome, client: after, status: now }, from);
  });
}

/** The whole stack's step: a request or a wait. A slow one is finished at once by the next action. */
export function stepRequest(player: LivePlayback, client: ProcessId, isSlow: boolean): Promise<void> {
  useSelectedClient.setState(client, true);
  return act(player, async () => {
    const { view } = readRunState(player.runId);
    const { lab } = view;
    const before = clientIn(player, client);
    if (lab === null || before === undefined) return;
    const { status } = positionIn(player, before);
    if (IMMOBILE.has(status) && !(status === "finished" && lab.isEndless)) return;
    const rewinds = isSlow && waiting === 0;
    const result = await player.debug({ do: "step-request", client, local: localStepsIn(view), rewinds });
    if (result === null) return;
    const note = (kind: StepNote["kind"]): void =>
      useStepNote.setState({ kind, client, before: view, event: readRunState(player.runId).view.n }, true);
    note("running");
    const isWhole = await showSlowly(player, result, () => waiting > 0);
    note(isWhole ? (result.outcome === "stuck" ? "stuck" : "done") : "interrupted");
    passDerivedLines(player);
  });
}

export function undoRequest(player: LivePlayback): Promise<void> {
  return act(player, async () => {
    const { view } = readRunState(player.runId);
    if (view.lab !== null) await player.debug({ do: "undo-request", local: localStepsIn(view) });
    useStepNote.setState(null, true);
    passDerivedLines(player);
  });
}

/** Shows each client on the line of its next step. */
function passDerivedLines(player: LivePlayback): void {
  for (const client of clientsOf(player)) moveCursor(client, Math.max(0, positionIn(player, client).stops.length - 1));
}

/** More than the steps that background threads take between two lines of any main thread. */
const STEPS_MAX = 200;

/** A client at the place where a step began. */
type PlacedClient = Position & { readonly client: LabClientView };

interface LineStep {
  /** Undefined if no client ran a line. */
  readonly mover: PlacedClient | undefined;
  /** Where the engine was, if it has moved. */
  readonly position?: Undo["position"];
}

/** Lets some client run one line, by preference the selected one. */
function stepAnyClient(player: LivePlayback): Promise<void> {
  return act(player, async () => {
    const { cursors, report, history, language } = useSession.getState();
    const selected = useSelectedClient.getState();
    const all = clientsOf(player)
      .toSorted((a, b) => Number(b.id === selected) - Number(a.id === selected))
      .map((client) => ({ client, ...positionIn(player, client) }));
    const { mover, position } = passComparison(all) ?? (await runToNextLine(player, all));
    if (mover === undefined) return useSession.setState({ report: null, history: [] });
    const { client, line } = mover;
    useSelectedClient.setState(client.id, true);
    useSession.setState({
      report: reportOfLine(linesOf(listingId(client), language), line, client, readRunState(player.runId).view.lab),
      history: [...history.slice(-HISTORY_MAX), { client: client.id, cursors, report, ...(position && { position }) }],
    });
  });
}

/** Passes a line that needs no step of the engine. Null if no client stands at one. */
function passComparison(all: readonly PlacedClient[]): LineStep | null {
  const mover = all.find(({ isDerived, status }) => isDerived && status !== "paused");
  if (mover === undefined) return null;
  moveCursor(mover.client, mover.index + 1);
  return { mover };
}

/** Runs everyone until some client is on another line, or nothing happens any more. */
async function runToNextLine(player: LivePlayback, all: readonly PlacedClient[]): Promise<LineStep> {
  const hasMoved = ({ client, line, status }: PlacedClient): boolean => {
    const now = positionIn(player, clientIn(player, client.id) ?? client);
    return now.line !== line && now.status !== "crashed" && status !== "crashed";
  };
  const position = (await player.debug({ do: "release" }))?.from;
  for (let steps = 0; steps < STEPS_MAX; steps += 1) {
    const before = clientsOf(player);
    await player.step("step:*");
    const mover = all.find(hasMoved);
    if (mover !== undefined) return { mover, position };
    if (clientsOf(player).every((client, i) => client === before[i])) break;
  }
  return { mover: undefined };
}

/** Undoes the last step. If the run has moved since, it goes back by one line of the selected client. */
export function stepBack(player: LivePlayback, selected: ProcessId): Promise<void> {
  return act(player, async () => {
    const { history, language } = useSession.getState();
    const undo = history.at(-1);
    if (undo !== undefined) {
      if (undo.position !== undefined) await player.debug({ do: "return", to: undo.position });
      useSelectedClient.setState(undo.client, true);
      return useSession.setState({ cursors: undo.cursors, report: undo.report, history: history.slice(0, -1) });
    }
    const client = clientIn(player, selected);
    if (client === undefined) return;
    if (declarationOf(client.program)?.lock.takesSource) return await stepBackInSource(player, client);
    const { index, status } = positionIn(player, client);
    const isAtStop = status === "ready" || status === "breakpoint";
    if (isAtStop && index > 0) moveCursor(client, index - 1);
    else {
      const from = mainThreadOf(client)?.arrival;
      await player.stepBack(`main:${selected}`);
      // A client that has been waiting at its line first returns to the moment at which it arrived there.
      if (isAtStop && mainThreadOf(clientIn(player, selected))?.arrival === from)
        await player.stepBack(`main:${selected}`);
      const earlier = clientIn(player, selected) ?? client;
      const main = mainThreadOf(earlier);
      if (main !== undefined) moveCursor(earlier, linesOfMove(linesOf(listingId(earlier), language), main).length - 1);
    }
    const now = clientIn(player, selected) ?? client;
    useSession.setState({ report: { kind: "back", client: now, line: positionIn(player, now).line } });
  });
}

/**
 * Goes back to the previous request or wait of any of the program's tasks. The trace has no state for the lines in
 * between, and with concurrent tasks they may have run long before the move that lists them.
 */
async function stepBackInSource(player: LivePlayback, before: LabClientView): Promise<void> {
  await player.stepBack(`step:${before.id}`);
  const client = clientIn(player, before.id) ?? before;
  const [latest] = client.threads.filter(({ step }) => step !== null).toSorted((a, b) => b.arrival - a.arrival);
  const line = lineOfStep(latest?.step ?? "");
  useSession.setState({ cursors: {}, report: { kind: "back", client, line: line === null ? undefined : line - 1 } });
  passDerivedLines(player);
}

export function restart(player: LivePlayback): Promise<void> {
  return act(player, async () => {
    await player.debug({ do: "restart" });
    useSession.setState({ cursors: {}, history: [], report: { kind: "restarted" } });
  });
}

export function setLanguage(player: LivePlayback, language: ListingLanguage): void {
  useSession.setState({ language, report: null });
  void sendBreakpoints(player);
}

export function toggleBreakpoint(player: LivePlayback, program: string, line: number): void {
  pinCursors(player);
  const breakpoints = new Set(useSession.getState().breakpoints);
  const key = breakpointKey(program, useSession.getState().language, line);
  if (!breakpoints.delete(key)) breakpoints.add(key);
  useSession.setState({ breakpoints });
  void sendBreakpoints(player);
}

/** Replaces the breakpoints by those in the editor. @param lines from 1 */
export function setOwnBreakpoints(player: LivePlayback, program: string, lines: readonly number[]): void {
  pinCursors(player);
  useSession.setState({ breakpoints: new Set(lines.map((line) => breakpointKey(program, "pseudo", line - 1))) });
  setLanguage(player, "pseudo");
}

/** A run must not stop at a breakpoint that is not on screen. */
export function closeDebugger(player: LivePlayback): void {
  useSession.setState({ breakpoints: new Set() });
  setLanguage(player, "pseudo");
}

/** Only the breakpoints of the language on screen apply, so that the run never stops at an invisible one. */
function sendBreakpoints(player: LivePlayback): Promise<void> {
  const { breakpoints, language } = useSession.getState();
  const moves = [...breakpoints].flatMap((key) => {
    const [program = "", ownLanguage, number] = key.split(" ");
    const line = Number(number);
    if (key !== breakpointKey(program, language, line)) return [];
    if (declarationOf(programIn(program))?.lock.takesSource) return lineKey(line + 1);
    const lines = listingOf(program, ownLanguage as ListingLanguage);
    return movesOf(lines)
      .filter((move) => !move.isWithinLine && linesOfMove(lines, move).includes(line))
      .map((move) => moveKey(programIn(program), move));
  });
  return player.setBreakpoints(moves);
}

function reportOfHit(player: LivePlayback): Report | null {
  const hit = readRunState(player.runId).breakpointHit;
  const client = clientIn(player, hit?.client ?? null);
  if (client === undefined) return null;
  useSelectedClient.setState(client.id, true);
  const { status, line } = positionIn(player, client);
  return { kind: "hit", client, line: status === "breakpoint" ? line : undefined };
}

/** The engine stops once per move, so Play must stop here at a later breakpoint within the same move. */
function stopWithinMove(player: LivePlayback): void {
  const { breakpoints, language } = useSession.getState();
  for (const client of clientsOf(player)) {
    const { stops, index, isDerived, status } = positionIn(player, client);
    if (!isDerived || status === "paused") continue;
    const next = stops.findIndex(
      (line, i) => i > index && breakpoints.has(breakpointKey(listingId(client), language, line)),
    );
    if (next < 0) continue;
    player.pause();
    moveCursor(client, next);
    useSelectedClient.setState(client.id, true);
    return useSession.setState({ report: { kind: "hit", client, line: stops[next] }, history: [] });
  }
}

/** Keeps the session in step with a run that other controls move. @returns a function that unsubscribes */
export function followRun(player: LivePlayback): () => void {
  useSession.setState({ cursors: {}, report: null, history: [] });
  void sendBreakpoints(player);
  let last = readRunState(player.runId);
  const unregister = registerLineSteps(player, {
    forward: () => stepAnyClient(player),
    back: async () => {
      const client = clientIn(player, useSelectedClient.getState()) ?? clientsOf(player)[0];
      if (client !== undefined) await stepBack(player, client.id);
    },
  });
  const unsubscribe = runsStore.subscribe(() => {
    const [before, now] = [last, readRunState(player.runId)];
    last = now;
    if (isActing) return;
    if (now.playing && !before.playing) return stopWithinMove(player);
    if (now.view.n === before.view.n && now.view.at === before.view.at && now.spec === before.spec) return;
    const { report, history, cursors } = useSession.getState();
    const wentBack = now.view.n < before.view.n || now.spec !== before.spec;
    if (wentBack && Object.keys(cursors).length > 0) useSession.setState({ cursors: {} });
    const next = wentBack ? null : reportOfHit(player);
    if (next !== report || history.length > 0) useSession.setState({ report: next, history: [] });
  });
  return () => {
    unregister();
    unsubscribe();
  };
}
