/**
 * A run that is being looked at: a world, its record, and any moment of it.
 *
 * The record is the seed, the config and the commands; everything else is derived. Checkpoints on the way make a moment
 * cheap to reach: the nearest one before it is restored in this thread and the rest is replayed. Going on from a moment
 * of the past with a new command starts a new future; the old one stays as a branch.
 *
 * The processes are in this thread or at an `AsyncHost`; the run moves between the two at any moment, and its hash does
 * not change.
 */
import { assert } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { EntryPool } from "../replica/entry-pool.ts";
import type { Command, ProcessId, Recorded, Refusal } from "../sim/command.ts";
import type { AsyncHost } from "../sim/host.ts";
import type { LinkCondition } from "../sim/network.ts";
import type { DiskView } from "../trace/disk-view.ts";
import type { Delta } from "../trace/view.ts";
import { Checkpoints } from "./checkpoints.ts";
import type { RunSpec } from "./config.ts";
import { type Branch, divergenceOf, positionOf } from "./branches.ts";
import { type SystemRegistry, REGISTER_ONLY } from "./registry.ts";
import type { BreakpointHit } from "./lab-steps.ts";
import { type Checkpoint, checkpointHere, Diverged, happens, Live, makeCheckpoint, type StepKind } from "./live.ts";
import { comparePositions, isOnTheWay, NO_LIMIT, type Position } from "./position.ts";
import type { RecordGuard } from "./record-guard.ts";

/** How far a step looks for what it steps to. */
const STEP_SPAN_MAX: Micros = 60_000_000;

/** A host elsewhere, with what a run asks of it besides. */
export interface RemoteHost extends AsyncHost {
  checkpoint(id: ProcessId): Promise<unknown>;
  /** Those that have not answered in time since the last call: they are as good as dead. */
  takeHung(): readonly ProcessId[];
  /** Ends every process. */
  clear(): void;
}

export class Run {
  readonly spec: RunSpec;
  /** Of this future, if the reader gave it one; and the futures that were left. */
  name: string | undefined;
  branches: readonly Branch[] = [];
  /** Limits the record. Going back drops whatever happened after the record's end. */
  guard: RecordGuard | null = null;
  readonly #registry: SystemRegistry;
  #live: Live;
  /** Where the processes are; null when they are in this thread. */
  #remote: RemoteHost | null = null;
  #commands: Recorded[];
  #head: Position = { n: 0, at: 0, commands: 0 };
  readonly #checkpoints: Checkpoints;
  readonly #entries = new EntryPool();
  /** The record as `plan` last made it: what lies ahead in it can be made again. */
  #planned: readonly Recorded[] | null = null;
  #keyframeDue = true;
  /** The event of the violation that the run has met; 0 before any. */
  #stoppedAt = 0;
  #breakpoints: ReadonlySet<string> = new Set();
  #brokeAt: BreakpointHit | null = null;

  constructor(
    spec: RunSpec,
    commands: readonly Recorded[] = [],
    checkpointEvents?: number,
    registry: SystemRegistry = REGISTER_ONLY,
  ) {
    this.spec = spec;
    this.#registry = registry;
    this.#checkpoints = new Checkpoints(checkpointEvents);
    this.#commands = [...commands];
    this.#live = new Live(spec, null, registry);
  }

  get position(): Position {
    return this.#live.position;
  }
  /** The furthest moment of this future that was reached. */
  get head(): Position {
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
    return this.#live.world.nextAt;
  }
  /** Hears each event, until the run is taken to another moment: then there is none. */
  get listener(): Live["listener"] {
    return this.#live.listener;
  }
  set listener(listener: Live["listener"]) {
    this.#live.listener = listener;
  }

  links(): Iterable<LinkCondition> {
    return this.#live.world.links();
  }

  /** What lies on the members' disks at this moment. */
  disks(): readonly DiskView[] {
    return this.#registry.disks?.(this.#live.world) ?? [];
  }

  /** What changed since the last call; a keyframe after a jump. */
  delta(): Delta {
    const { fold, world, checks } = this.#live;
    fold.settle(world.now, world.n, checks.violation);
    if (!this.#keyframeDue) return fold.delta();
    this.#keyframeDue = false;
    return fold.keyframe();
  }

  /** Everything, whatever was told before. */
  keyframe(): Delta {
    this.#keyframeDue = true;
    return this.delta();
  }

  // ── forwards ──

  /** Steps of lab programs, by their labels: the run stops when a program comes to one of them. */
  set breakpoints(labels: ReadonlySet<string>) {
    this.#breakpoints = labels;
  }

  /** The breakpoint at which the last `advance` stopped; null when it did not. */
  get brokeAt(): BreakpointHit | null {
    return this.#brokeAt;
  }

  /** Runs to the instant `to`, or until `expired` says to give back; recorded commands are carried out on the way. */
  async advance(to: Micros, expired: () => boolean = never): Promise<void> {
    if (await this.#run(to, expired)) this.#live.idleUntil(to);
    this.#reached();
  }

  /** Runs until `kind` has happened once more. False when that is not within a virtual minute: then nothing has moved. */
  async step(kind: StepKind): Promise<boolean> {
    const limit = this.#live.world.now + STEP_SPAN_MAX;
    const happened = happens(kind, this.#live);
    if (kind !== "event" && kind !== "message") {
      // It may never come: look for it in a copy first.
      const scout = await this.scout();
      const found = happens(kind, scout);
      const end = { n: NO_LIMIT, at: limit, commands: NO_LIMIT };
      while (!found()) if (!scout.replayOne(this.#commands, end)) return false;
    }
    const ended = await this.#run(limit, happened);
    this.#reached();
    return !ended;
  }

  /** A copy at this moment, to look ahead in. */
  async scout(): Promise<Live> {
    return new Live(this.spec, await this.#checkpoint(), this.#registry);
  }

  /** Carries out a command at the present moment. */
  command(command: Command): Refusal | null {
    const { position: before, hash } = this;
    const refusal = this.#live.world.command(command, this.#remote ?? this.#live.inline);
    if (refusal !== null) return refusal;
    const isRecorded = this.guard?.admit(command, { ...before, hash }) ?? true;
    const recorded = isRecorded ? [{ n: before.n, at: before.at, command }] : [];
    const hasFuture = before.commands < this.#commands.length;
    if (comparePositions(before, this.#head) < 0 || (hasFuture && this.#commands !== this.#planned))
      this.#fork(before, recorded);
    else this.#commands.splice(before.commands, NO_LIMIT, ...recorded);
    this.#live.done = this.#commands.length;
    this.#reached();
    return null;
  }

  /** Right after a command: these are to follow it, when their time comes. */
  plan(commands: readonly Recorded[]): void {
    assert(this.#live.done === this.#commands.length, "nothing lies ahead");
    this.#commands.push(...commands);
    this.#planned = this.#commands;
  }

  /** @returns true when it came to `to`, false when it was stopped before */
  async #run(to: Micros, expired: () => boolean): Promise<boolean> {
    const live = this.#live;
    const limit = { n: NO_LIMIT, at: to, commands: NO_LIMIT };
    this.#brokeAt = null;
    if (live.labSteps !== null) live.labSteps.breakpoints = this.#breakpoints;
    for (let next = live.next(this.#commands, limit); next !== null; next = live.next(this.#commands, limit)) {
      if (next !== "round") live.redo(next, this.#remote ?? live.inline);
      else if (this.#remote === null) live.world.runRoundHere(live.inline);
      // One round after the other: that is what makes a run repeatable.
      // oxlint-disable-next-line no-await-in-loop
      else await this.#remoteRound(this.#remote);
      // oxlint-disable-next-line no-await-in-loop
      if (!this.guard?.end && this.#checkpoints.isDue(live.world.n)) this.#checkpoints.add(await this.#checkpoint());
      this.#brokeAt = live.labSteps?.takeHit() ?? null;
      if (expired() || this.#brokeAt !== null || this.#mustStop(live)) return false;
    }
    return true;
  }

  /** A rule was broken that nobody switched off: the run stops there once, and goes on when it is told to. */
  #mustStop({ world, checks: { violation } }: Live): boolean {
    if (violation === null || violation.event === this.#stoppedAt) return false;
    this.#stoppedAt = violation.event;
    return world.settings.broken.length === 0;
  }

  async #remoteRound(remote: RemoteHost): Promise<void> {
    await this.#live.world.runRound(remote);
    for (const process of remote.takeHung()) {
      const refusal = this.command({ type: "panic", process, message: "it did not answer in time", stack: "" });
      assert(refusal === null || refusal.rule === "already-down", "a hung process can be ended");
    }
  }

  #reached(): void {
    const { position } = this;
    if (comparePositions(position, this.#head) <= 0) return;
    this.#head = position;
    this.guard?.reached({ ...position, hash: this.hash });
  }

  /** Moves the head back to the end of the record. Returns false if the whole run is recorded. */
  #dropUnrecorded(): boolean {
    if (!this.guard?.end) return false;
    const { n, at, commands } = this.guard.end;
    this.#head = { n, at, commands };
    this.guard.rewound();
    return true;
  }

  #fork(at: Position, recorded: readonly Recorded[]): void {
    this.branches = [...this.branches, this.#future];
    this.name = undefined;
    this.#follow([...this.#commands.slice(0, at.commands), ...recorded], at);
  }

  #follow(commands: Recorded[], head: Position): void {
    this.#checkpoints.keepShared(this.#commands, commands);
    this.#commands = commands;
    this.#head = head;
  }

  // ── any moment ──

  /** Shows the moment at an instant, no further than the head. The processes are then in this thread. */
  seek(at: Micros): void {
    // An unrecorded head cannot be rebuilt, and the run is already there.
    if (this.guard?.end && at >= this.#head.at) return;
    this.#dropUnrecorded();
    if (at >= this.#head.at) return this.#goTo(this.#head);
    const later = this.#commands.findIndex((recorded) => recorded.at > at);
    this.#goTo({ n: NO_LIMIT, at, commands: later < 0 ? this.#commands.length : later });
  }

  /**
   * On to the moment that a link names: after `n` events and the commands up to there, with the clock at `at`. Commands
   * behind it are the future, and are carried out when their time comes. The processes must be in this thread.
   *
   * @returns whether it is there; false when `expired` said to give back on the way
   */
  replay(n: number, at: Micros, expired: () => boolean = never): boolean {
    assert(this.#remote === null, "the run is here");
    const target = positionOf({ commands: this.#commands, n, at });
    const there = this.#replayTo(target, this.#live, expired);
    this.#cameTo(this.#live);
    if (there && comparePositions(this.position, target) !== 0) {
      const { position } = this;
      throw new Diverged(
        `event ${n} at ${at} µs is not reached: the world is at event ${position.n}, at ${position.at} µs`,
      );
    }
    return there;
  }

  /** The last moment before this one at which `kind` had just happened; the start when there is none. */
  stepBack(kind: StepKind): void {
    if (this.#dropUnrecorded()) this.#goTo(this.#head);
    const here = this.position;
    let end = here;
    let { roles } = this.#live.fold.counts;
    for (const start of [null, ...this.#checkpoints.all].toReversed()) {
      if (start !== null && comparePositions(start.position, here) >= 0) continue;
      const before = start?.fold.counts.roles ?? 0;
      // A change of role may be a million events away: a stretch without any is left out.
      const found = kind === "role" && before === roles ? null : this.#lastBefore(here, end, start, kind);
      if (found !== null) return this.#goTo(found);
      end = start?.position ?? end;
      roles = before;
    }
    this.#goTo({ n: 0, at: 0, commands: 0 });
  }

  /** Goes to where another future parts from this one, which becomes a branch in its place. */
  switchTo(branch: number): void {
    const chosen = this.branches[branch];
    assert(chosen !== undefined, "a branch that exists");
    this.#dropUnrecorded();
    const head = positionOf(chosen);
    const parting = divergenceOf(this.#commands, chosen.commands) ?? head;
    this.branches = this.branches.with(branch, this.#future);
    this.name = chosen.name;
    this.#follow([...chosen.commands], head);
    this.#goTo(isOnTheWay(parting, head) ? parting : head);
  }

  get #future(): Branch {
    return { name: this.name, commands: this.#commands, n: this.#head.n, at: this.#head.at };
  }

  /** The picture at the head; the moment shown stays. */
  furthest(): Delta {
    const { fold, world, checks } = this.#liveAt(this.#head);
    fold.settle(world.now, world.n, checks.violation);
    return fold.keyframe();
  }

  #liveAt(target: Position): Live {
    const start = this.#checkpoints.all.findLast(({ position }) => isOnTheWay(position, target)) ?? null;
    const live = new Live(this.spec, start, this.#registry);
    this.#replayTo(target, live, never);
    return live;
  }

  #goTo(target: Position): void {
    const live = this.#liveAt(target);
    this.#remote?.clear();
    this.#remote = null;
    this.#cameTo(live);
  }

  /** False when `expired` said to give back on the way. */
  #replayTo(target: Position, live: Live, expired: () => boolean): boolean {
    while (live.replayOne(this.#commands, target)) {
      if (this.#checkpoints.isDue(live.world.n)) this.#checkpoints.add(checkpointHere(live));
      if (expired()) return false;
    }
    live.idleUntil(target.at);
    return true;
  }

  /** Shows the moment at which `live` stands. What was broken on the way there does not stop the run once more. */
  #cameTo(live: Live): void {
    this.#live = live;
    this.#stoppedAt = live.checks.violation?.event ?? 0;
    this.#keyframeDue = true;
    this.#reached();
  }

  /** The last moment of the way from `start` to `end`, and before `here`, at which `kind` had just happened. */
  #lastBefore(here: Position, end: Position, start: Checkpoint | null, kind: StepKind): Position | null {
    const live = new Live(this.spec, start, this.#registry);
    let found: Position | null = null;
    for (;;) {
      const happened = happens(kind, live);
      if (!live.replayOne(this.#commands, end)) return found;
      const { position } = live;
      if (comparePositions(position, here) >= 0) return found;
      if (happened()) found = position;
    }
  }

  // ── placement ──

  /** Moves the processes to a host elsewhere. */
  moveTo(remote: RemoteHost): void {
    assert(this.#remote === null, "the run is here");
    const { world, inline } = this.#live;
    for (const spec of world.living()) {
      remote.restore(spec, inline.get(spec.id).checkpoint());
      inline.stop(spec.id);
    }
    this.#remote = remote;
  }

  /** Brings the processes back into this thread. */
  async moveHere(): Promise<void> {
    const remote = this.#remote;
    if (remote === null) return;
    const { world, inline } = this.#live;
    const states = new Map(await this.#processStates());
    for (const spec of world.living()) inline.restore(spec, states.get(spec.id), world.outOf(spec.id));
    remote.clear();
    this.#remote = null;
  }

  async #processStates(): Promise<(readonly [ProcessId, unknown])[]> {
    const { world, inline } = this.#live;
    const remote = this.#remote;
    const ids = world.living().map(({ id }) => id);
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
