/**
 * An interactive run: a simulation with a command log, seeking, stepping and branches.
 *
 * Only the seed, config and commands are recorded; the rest is derived. A seek restores the nearest earlier checkpoint
 * in this thread and replays from there. A command issued in the past starts a new branch and keeps the old one.
 *
 * The processes can move between this thread and an `AsyncHost` at any time without changing the hash.
 */
import { assert } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { EntryPool } from "../replica/entry-pool.ts";
import type { Command, CommandRefusal, ProcessId, Recorded } from "../bus/command.ts";
import type { AsyncHost } from "../bus/host.ts";
import type { LinkCondition } from "../bus/network.ts";
import type { DiskView } from "../trace/disk-view.ts";
import type { PartChanges } from "../trace/part.ts";
import type { Delta } from "../trace/view.ts";
import { type Branch, divergenceOf, positionOf } from "./branches.ts";
import { Checkpoints, FOR_GUESTS } from "./checkpoints.ts";
import type { RunSpec } from "./config.ts";
import type { DebugTarget } from "./debug-request.ts";
import {
  type Checkpoint,
  checkpointHere,
  Diverged,
  stepDetector,
  makeCheckpoint,
  RunExecution,
  type StepKind,
} from "./execution.ts";
import type { BreakpointHit } from "./lab-steps.ts";
import { comparePositions, isAtOrBefore, NO_LIMIT, type RunPosition } from "./position.ts";
import type { RecordGuard } from "./record-guard.ts";
import { REGISTER_ONLY, type SystemRegistry } from "./registry.ts";

/** How far ahead a step searches for its target. */
const STEP_SPAN_MAX: Micros = 60_000_000;

/** An `AsyncHost` that can also report hung processes and be cleared. */
export interface RemoteHost extends AsyncHost {
  checkpoint(id: ProcessId): Promise<unknown>;
  /** Returns the processes that have timed out since the last call. They are treated as panicked. */
  takeHung(): readonly ProcessId[];
  /** Stops every process. */
  clear(): void;
}

export class Run implements DebugTarget {
  readonly spec: RunSpec;
  /** The user's name for the current branch. `branches` holds the others. */
  name: string | undefined;
  branches: readonly Branch[] = [];
  /** Limits the record. Going back drops whatever happened after the record's end. */
  guard: RecordGuard | null = null;
  readonly #registry: SystemRegistry;
  #live: RunExecution;
  /** Where the processes are; null when they are in this thread. */
  #remote: RemoteHost | null = null;
  #commands: Recorded[];
  /** A second execution that moves the head towards a link's position, wherever the run itself is. */
  #loader: { readonly execution: RunExecution; readonly target: RunPosition } | null = null;
  #head: RunPosition = { n: 0, at: 0, commands: 0 };
  readonly #checkpoints: Checkpoints;
  readonly #entries = new EntryPool();
  /** The command log as `plan` last left it. Its future commands can be regenerated, so they need no branch. */
  #planned: readonly Recorded[] | null = null;
  #keyframeDue = true;
  /** The trace event of the last violation encountered, or 0. */
  #stoppedAt = 0;
  #breakpoints: ReadonlySet<string> = new Set();
  #breakpointHit: BreakpointHit | null = null;

  constructor(
    spec: RunSpec,
    commands: readonly Recorded[] = [],
    checkpointEvents?: number,
    registry: SystemRegistry = REGISTER_ONLY,
  ) {
    this.spec = spec;
    this.#registry = registry;
    this.#checkpoints = spec.config.lab?.source
      ? new Checkpoints(checkpointEvents ?? FOR_GUESTS.every, FOR_GUESTS.max)
      : new Checkpoints(checkpointEvents);
    this.#commands = [...commands];
    this.#live = new RunExecution(spec, null, registry);
  }

  get position(): RunPosition {
    return this.#live.position;
  }
  /** The furthest position reached on this branch. */
  get head(): RunPosition {
    return this.#head;
  }
  get commands(): readonly Recorded[] {
    return this.#commands;
  }
  get hash(): string {
    return this.#live.hash.digits();
  }
  get isRemote(): boolean {
    return this.#remote !== null;
  }

  get nextAt(): Micros {
    return this.#live.sim.nextAt;
  }
  /** Called for each trace event. A seek clears it. */
  get listener(): RunExecution["listener"] {
    return this.#live.listener;
  }
  set listener(listener: RunExecution["listener"]) {
    this.#live.listener = listener;
  }

  /** Null unless the run is a lock lab. A seek replaces it. */
  get labSteps(): RunExecution["labSteps"] {
    return this.#live.labSteps;
  }

  links(): Iterable<LinkCondition> {
    return this.#live.sim.links();
  }

  disks(): readonly DiskView[] {
    return this.#registry.disks?.(this.#live.sim) ?? [];
  }

  search(query: string): PartChanges {
    return this.#live.fold.search(query);
  }

  /** What changed since the last call; a keyframe after a jump. */
  delta(): Delta {
    const { fold, sim, checks } = this.#live;
    fold.settle(sim.now, sim.n, checks.violation);
    if (!this.#keyframeDue) return fold.delta();
    this.#keyframeDue = false;
    return fold.keyframe();
  }

  /** The complete view, regardless of earlier deltas. */
  keyframe(): Delta {
    this.#keyframeDue = true;
    return this.delta();
  }

  // ── forwards ──

  /** The moves of lab programs that stop the run. See `moveKey`. */
  set breakpoints(labels: ReadonlySet<string>) {
    this.#breakpoints = labels;
  }

  /** The breakpoint at which the last `advance` stopped; null when it did not. */
  get breakpointHit(): BreakpointHit | null {
    return this.#breakpointHit;
  }

  /** Runs to time `to`, or until `expired` returns true, executing recorded commands on the way. */
  async advance(to: Micros, expired: () => boolean = never): Promise<void> {
    if (await this.#run(to, expired)) this.#live.idleUntil(to);
    this.#advanceHead();
  }

  /** Runs to the next `kind`. Returns false, without moving, if there is none within a virtual minute. */
  async step(kind: StepKind): Promise<boolean> {
    const limit = this.#live.sim.now + STEP_SPAN_MAX;
    const happened = stepDetector(kind, this.#live);
    if (kind !== "event" && kind !== "message") {
      // It may never happen, so search in a copy first.
      const lookahead = await this.lookahead();
      const found = stepDetector(kind, lookahead);
      const end = { n: NO_LIMIT, at: limit, commands: NO_LIMIT };
      while (!found()) if (!lookahead.replayOne(this.#commands, end)) return false;
    }
    const ended = await this.#run(limit, happened);
    this.#advanceHead();
    return !ended;
  }

  /** Copies the simulation at this position, for looking ahead. */
  async lookahead(): Promise<RunExecution> {
    return new RunExecution(this.spec, await this.#checkpoint(), this.#registry);
  }

  /** Executes and records a command at the current position. */
  command(command: Command): CommandRefusal | null {
    const { position: before, hash } = this;
    const refusal = this.#live.sim.command(command, this.#remote ?? this.#live.inline);
    if (refusal !== null) return refusal;
    this.stopLoading();
    const isRecorded = this.guard?.admit(command, { ...before, hash }) ?? true;
    const recorded = isRecorded ? [{ n: before.n, at: before.at, command }] : [];
    const hasLaterCommands = before.commands < this.#commands.length;
    if (comparePositions(before, this.#head) < 0 || (hasLaterCommands && this.#commands !== this.#planned))
      this.#fork(before, recorded);
    else this.#commands.splice(before.commands, NO_LIMIT, ...recorded);
    this.#live.done = this.#commands.length;
    this.#advanceHead();
    return null;
  }

  /** Replaces the commands that lie ahead. */
  plan(commands: readonly Recorded[]): void {
    assert(comparePositions(this.position, this.#head) >= 0, "only the head has a future to plan");
    this.#commands.splice(this.#live.done, NO_LIMIT, ...commands);
    this.#planned = this.#commands;
  }

  /** @returns true if it reached `to`, false if it stopped early */
  async #run(to: Micros, expired: () => boolean): Promise<boolean> {
    const live = this.#live;
    const limit = { n: NO_LIMIT, at: to, commands: NO_LIMIT };
    this.#breakpointHit = null;
    if (live.labSteps !== null) live.labSteps.breakpoints = this.#breakpoints;
    for (let next = live.next(this.#commands, limit); next !== null; next = live.next(this.#commands, limit)) {
      if (next !== "round") live.redo(next, this.#remote ?? live.inline);
      else if (this.#remote === null) live.sim.runRoundInline(live.inline);
      // Rounds must run sequentially for the run to be deterministic.
      else await this.#remoteRound(this.#remote);
      if (!this.guard?.end && this.#checkpoints.isDue(live.sim.n)) this.#checkpoints.add(await this.#checkpoint());
      this.#breakpointHit = live.labSteps?.takeHit() ?? null;
      if (expired() || this.#breakpointHit !== null || this.#mustStop(live)) return false;
    }
    return true;
  }

  /** Stops once at an invariant violation, unless a Raft rule was deliberately disabled. */
  #mustStop({ sim, checks: { violation } }: RunExecution): boolean {
    if (violation === null || violation.event === this.#stoppedAt) return false;
    this.#stoppedAt = violation.event;
    return sim.settings.broken.length === 0;
  }

  async #remoteRound(remote: RemoteHost): Promise<void> {
    await this.#live.sim.runRound(remote);
    for (const process of remote.takeHung()) {
      const refusal = this.command({ type: "panic", process, message: "it did not answer in time", stack: "" });
      assert(refusal === null || refusal.rule === "already-down", "failed to stop a hung process");
    }
  }

  #advanceHead({ position, hash }: RunExecution = this.#live): void {
    if (comparePositions(position, this.#head) <= 0) return;
    this.#head = position;
    this.guard?.onAdvance({ ...position, hash: hash.digits() });
  }

  /** Moves the head back to the end of the record. Returns false if the whole run is recorded. */
  #dropUnrecorded(): boolean {
    if (!this.guard?.end) return false;
    const { n, at, commands } = this.guard.end;
    this.#head = { n, at, commands };
    this.guard.onRewind();
    return true;
  }

  #fork(at: RunPosition, recorded: readonly Recorded[]): void {
    this.branches = [...this.branches, this.#currentBranch];
    this.name = undefined;
    this.#setCommandLog([...this.#commands.slice(0, at.commands), ...recorded], at);
  }

  #setCommandLog(commands: Recorded[], head: RunPosition): void {
    this.#checkpoints.keepShared(this.#commands, commands);
    this.#commands = commands;
    this.#head = head;
  }

  // ── loading ──

  /**
   * Replays to the position in a link: `n` events, at time `at`. Later commands stay scheduled. The processes must be
   * in this thread.
   *
   * @returns true on arrival. If `expired` interrupts the replay, the run stays at its start and `load` continues.
   */
  replay(n: number, at: Micros, expired: () => boolean = never): boolean {
    assert(this.#remote === null, "the processes must be in this thread");
    this.#loader = { execution: this.#live, target: positionOf({ commands: this.#commands, n, at }) };
    const there = this.load(expired) !== null;
    this.#adopt(there ? this.#live : new RunExecution(this.spec, null, this.#registry));
    return there;
  }

  /** The position that is still being loaded. A command or a switch of branches ends the loading. */
  get loadingTo(): RunPosition | null {
    return this.#loader?.target ?? null;
  }

  /**
   * Continues an interrupted `replay`. This moves the head and adds checkpoints, but does not move the run.
   *
   * @returns the hash at the link's position, if this call reached it
   */
  load(expired: () => boolean): string | null {
    if (this.#loader === null) return null;
    const { execution, target } = this.#loader;
    const there = this.#replayTo(target, execution, expired);
    this.#advanceHead(execution);
    if (!there) return null;
    this.stopLoading();
    const { position } = execution;
    if (comparePositions(position, target) !== 0) {
      throw new Diverged(
        `event ${target.n} at ${target.at} µs was not reached: the simulation is at event ${position.n}, at ${position.at} µs`,
      );
    }
    return execution.hash.digits();
  }

  stopLoading(): void {
    this.#loader = null;
  }

  // ── seeking ──

  /** Moves to time `at`, but not past the head. This brings the processes into this thread. */
  seek(at: Micros): void {
    // An unrecorded head cannot be rebuilt, and the run is already there.
    if (this.guard?.end && at >= this.#head.at) return;
    this.#dropUnrecorded();
    if (at >= this.#head.at) return this.#goTo(this.#head);
    const later = this.#commands.findIndex((recorded) => recorded.at > at);
    this.#goTo({ n: NO_LIMIT, at, commands: later < 0 ? this.#commands.length : later });
  }

  /** Moves back to a position that this branch has passed. */
  returnTo(position: RunPosition): void {
    this.#dropUnrecorded();
    this.#goTo(isAtOrBefore(position, this.#head) ? position : this.#head);
  }

  /** Moves back to just after the previous `kind`, or to the start if there is none. */
  stepBack(kind: StepKind): void {
    if (this.#dropUnrecorded()) this.#goTo(this.#head);
    const here = this.position;
    let end = here;
    let { roles } = this.#live.fold.counts;
    for (const start of [null, ...this.#checkpoints.all].toReversed()) {
      if (start !== null && comparePositions(start.position, here) >= 0) continue;
      const before = start?.fold.counts.roles ?? 0;
      // A role change may be a million events away, so skip intervals that have none.
      const found = kind === "role" && before === roles ? null : this.#lastBefore(here, end, start, kind);
      if (found !== null) return this.#goTo(found);
      end = start?.position ?? end;
      roles = before;
    }
    this.#goTo({ n: 0, at: 0, commands: 0 });
  }

  /** Swaps the current branch with another and moves to the point where they diverge. */
  switchTo(branch: number): void {
    const chosen = this.branches[branch];
    assert(chosen !== undefined, "the branch does not exist");
    this.#dropUnrecorded();
    this.stopLoading();
    const head = positionOf(chosen);
    const divergence = divergenceOf(this.#commands, chosen.commands) ?? head;
    this.branches = this.branches.with(branch, this.#currentBranch);
    this.name = chosen.name;
    this.#setCommandLog([...chosen.commands], head);
    this.#goTo(isAtOrBefore(divergence, head) ? divergence : head);
  }

  get #currentBranch(): Branch {
    return { name: this.name, commands: this.#commands, n: this.#head.n, at: this.#head.at };
  }

  /** The view at the head. The current position does not change. */
  furthest(): Delta {
    const { fold, sim, checks } = this.#executionAtHead();
    fold.settle(sim.now, sim.n, checks.violation);
    return fold.keyframe();
  }

  #executionAtHead(): RunExecution {
    const loaded = this.#loader?.execution;
    return loaded && comparePositions(loaded.position, this.#head) === 0 ? loaded : this.#liveAt(this.#head);
  }

  #liveAt(target: RunPosition): RunExecution {
    const start = this.#checkpoints.all.findLast(({ position }) => isAtOrBefore(position, target)) ?? null;
    const live = new RunExecution(this.spec, start, this.#registry);
    this.#replayTo(target, live, never);
    return live;
  }

  #goTo(target: RunPosition): void {
    const live = this.#liveAt(target);
    this.#remote?.clear();
    this.#remote = null;
    this.#adopt(live);
  }

  /** Returns false if `expired` interrupted the replay. */
  #replayTo(target: RunPosition, live: RunExecution, expired: () => boolean): boolean {
    while (live.replayOne(this.#commands, target)) {
      if (this.#checkpoints.isDue(live.sim.n)) this.#checkpoints.add(checkpointHere(live));
      if (expired()) return false;
    }
    live.idleUntil(target.at);
    return true;
  }

  /** Makes `live` the current simulation. A violation on the way there does not stop the run again. */
  #adopt(live: RunExecution): void {
    this.#live = live;
    this.#stoppedAt = live.checks.violation?.event ?? 0;
    this.#keyframeDue = true;
    this.#advanceHead();
  }

  /** The last position between `start` and `end`, and before `here`, that directly follows a `kind`. */
  #lastBefore(here: RunPosition, end: RunPosition, start: Checkpoint | null, kind: StepKind): RunPosition | null {
    const live = new RunExecution(this.spec, start, this.#registry);
    let found: RunPosition | null = null;
    for (;;) {
      const happened = stepDetector(kind, live);
      if (!live.replayOne(this.#commands, end)) return found;
      const { position } = live;
      if (comparePositions(position, here) >= 0) return found;
      if (happened()) found = position;
    }
  }

  // ── placement ──

  /** Moves the processes to a remote host. */
  moveTo(remote: RemoteHost): void {
    assert(this.#remote === null, "the processes must be in this thread");
    const { sim, inline } = this.#live;
    for (const spec of sim.living()) {
      remote.restore(spec, inline.get(spec.id).checkpoint());
      inline.stop(spec.id);
    }
    this.#remote = remote;
  }

  /** Brings the processes back into this thread. */
  async moveHere(): Promise<void> {
    const remote = this.#remote;
    if (remote === null) return;
    const { sim, inline } = this.#live;
    const states = new Map(await this.#processStates());
    for (const spec of sim.living()) inline.restore(spec, states.get(spec.id), sim.outOf(spec.id));
    remote.clear();
    this.#remote = null;
  }

  async #processStates(): Promise<(readonly [ProcessId, unknown])[]> {
    const { sim, inline } = this.#live;
    const remote = this.#remote;
    const ids = sim.living().map(({ id }) => id);
    if (remote === null) return ids.map((id) => [id, inline.get(id).checkpoint()] as const);
    const states = await Promise.all(ids.map((id) => remote.checkpoint(id)));
    this.#entries.share(states);
    return ids.map((id, i) => [id, states[i]] as const);
  }

  async #checkpoint(): Promise<Checkpoint> {
    return makeCheckpoint(this.#live, await this.#processStates());
  }
}

function never(): boolean {
  return false;
}
