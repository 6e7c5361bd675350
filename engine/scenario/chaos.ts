/**
 * Random runs: a cluster, its workload and everything that is done to it, from a seed alone.
 *
 * Each seed draws which kinds of fault it uses and how hard (swarm testing: a run with a few kinds reaches corners that
 * a run with all of them does not). Storms, in which things break, alternate with calm, in which everything is put right
 * and the cluster has time to get on. The last calm lasts until the cluster has shown that it still works.
 */
import { type Rng, rngFor } from "../base/rng.ts";
import { type Micros, MS, SECOND } from "../base/units.ts";
import type { Command, ProcessId, Recorded } from "../sim/command.ts";
import type { Metadata } from "../sim/commands/entry.ts";
import { type Act, pick, type Storm, type StormFacts } from "../sim/commands/storm.ts";
import { COMMANDS } from "../sim/commands/table.ts";
import { InlineHost } from "../sim/host.ts";
import { World } from "../sim/world.ts";
import { clientIds, memberIds, startSettings } from "../systems/contract/cluster.ts";
import { type TimingProfile, TIMINGS } from "../systems/contract/config.ts";
import { TraceHash } from "../trace/hash.ts";
import { build, worldConfig } from "./build.ts";
import type { RunConfig, RunSpec } from "./config.ts";

const ENTRIES: readonly Pick<Metadata<never>, "storms" | "calm">[] = Object.values(COMMANDS);
/** Every kind of thing that a storm may do. */
const ACTS = ENTRIES.flatMap(({ storms }) => (typeof storms === "string" ? [] : Object.entries(storms)));

export const ACT_NAMES: readonly string[] = ACTS.map(([name]) => name);

/** After the last calm has begun, the cluster has this many of its longest election timeouts to show that it works. */
const RECOVERY_TIMEOUTS = 30;

/** Attempts, in the order in which they are to be made, at the instant they are for. */
export interface Attempt {
  readonly at: Micros;
  /** That of an act, or `write`, `read`, `calm`. */
  readonly name: string;
  readonly commands: readonly Command[];
}

export class Chaos {
  readonly spec: RunSpec;
  /** How long the storms go on; the last calm begins then. */
  readonly stormsEnd: Micros;
  /** By when the cluster must have recovered. */
  readonly deadline: Micros;
  readonly #rng: Rng;
  readonly #storm: Storm;
  readonly #acts: readonly (readonly [string, Act])[];
  readonly #actEvery: Micros;
  readonly #writeEvery: Micros;
  #nextAct: Micros;
  #nextWrite: Micros;
  /** The present phase ends then; the first is calm, so that there is a leader to be attacked. */
  #phaseEnds: Micros;
  #stormy = false;
  #writes = 0;

  constructor(seed: number, length: Micros) {
    const rng = rngFor(seed, "chaos");
    this.#rng = rng;
    this.spec = { seed, config: drawConfig(rng) };
    const { config } = this.spec;
    const { tick, electionTicks, electionSpreadTicks } = TIMINGS[config.timing];
    const election = electionTicks * tick;
    const settings = startSettings(config);
    const drawn = { members: memberIds(config), clients: clientIds(config), held: [], spawned: [], removed: [] };
    this.#storm = { rng, election, settings, network: config.network, disk: config.disk, isOver: false, ...drawn };
    this.#acts = ACTS.filter(([, act]) => act.always === true || rng.below(2) === 0);
    this.#actEvery = Math.floor(election / (1 + rng.below(8)));
    this.#writeEvery = Math.floor(election / (1 + rng.below(12)));
    this.stormsEnd = length;
    this.deadline = length + RECOVERY_TIMEOUTS * (electionTicks + electionSpreadTicks) * tick;
    this.#nextAct = election;
    this.#nextWrite = rng.below(election);
    this.#phaseEnds = Math.min(length, rng.between(election, 4 * election));
  }

  /** When it wants to act next. */
  get nextAt(): Micros {
    return Math.min(this.#nextWrite, this.#phaseEnds, this.#stormy ? this.#nextAct : this.#phaseEnds);
  }

  /** What it does at `nextAt`, which the world must have come to. */
  act(world: StormFacts): Attempt {
    const at = this.nextAt;
    if (at === this.#nextWrite) return this.#write(at);
    if (at === this.#phaseEnds) return this.#turn(at);
    this.#nextAct = at + 1 + this.#rng.below(2 * this.#actEvery);
    const [name, act] = this.#draw();
    return { at, name, commands: act.commands(this.#storm, world) };
  }

  #draw(): readonly [string, Act] {
    let left = this.#rng.below(this.#acts.reduce((sum, [, { weight }]) => sum + weight, 0));
    for (const drawn of this.#acts) {
      left -= drawn[1].weight;
      if (left < 0) return drawn;
    }
    return ["heal", COMMANDS.heal.storms.heal];
  }

  #write(at: Micros): Attempt {
    const { clients, members } = this.#storm;
    this.#nextWrite = at + 1 + this.#rng.below(2 * this.#writeEvery);
    this.#writes += 1;
    const drawn = this.#rng.below(4) === 0 ? pick(this.#rng, members) : null;
    // In the last calm every member is asked in turn as well: a client may rely on one that was removed.
    const inTurn = this.#storm.isOver && this.#writes % 2 === 0;
    const member = inTurn ? (members[(this.#writes / 2) % members.length] as ProcessId) : drawn;
    const client = pick(this.#rng, clients);
    const command: Command =
      this.#rng.below(4) === 0
        ? { type: "read", client, member, serializable: this.#rng.below(4) === 0 }
        : { type: "write", client, member, value: `w${this.#writes}` };
    return { at, name: command.type, commands: [command] };
  }

  #turn(at: Micros): Attempt {
    const { election } = this.#storm;
    if (at >= this.stormsEnd) {
      this.#stormy = false;
      this.#storm.isOver = true;
      this.#phaseEnds = Number.POSITIVE_INFINITY;
      return { at, name: "calm", commands: this.#calm() };
    }
    this.#stormy = !this.#stormy;
    const length = this.#stormy
      ? this.#rng.between(4 * election, 20 * election)
      : this.#rng.between(2 * election, 8 * election);
    this.#phaseEnds = Math.min(this.stormsEnd, at + length);
    this.#nextAct = at + 1;
    return { at, name: "calm", commands: this.#stormy ? [] : this.#calm() };
  }

  /** Puts everything right. */
  #calm(): readonly Command[] {
    return ENTRIES.flatMap(({ calm }) => calm?.(this.#storm) ?? []);
  }
}

/** A random run as a recording, and the hash that it must have on any host. */
export interface ChaosRun {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
  readonly n: number;
  readonly at: Micros;
  readonly hash: string;
}

export function chaosRun(seed: number, seconds: number): ChaosRun {
  const end = Math.floor(seconds * SECOND);
  const chaos = new Chaos(seed, end);
  const hash = new TraceHash();
  const world = new World(worldConfig(chaos.spec), (event) => hash.add(event));
  const host = new InlineHost(build);
  const commands: Recorded[] = [];
  while (chaos.nextAt < end) {
    world.runHere(host, chaos.nextAt);
    for (const command of chaos.act(world).commands) {
      const { n, now: at } = world;
      if (world.command(command, host) === null) commands.push({ n, at, command });
    }
  }
  world.runHere(host, end);
  return { spec: chaos.spec, commands, n: world.n, at: world.now, hash: hash.digits() };
}

// ── drawing ──

const SIZES = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7, 9] as const;
const PROFILES: readonly TimingProfile[] = ["paper", "paper", "wide", "wide", "etcd"];

function drawConfig(rng: Rng): RunConfig {
  const timing = pick(rng, PROFILES);
  const { tick, electionTicks } = TIMINGS[timing];
  const latencyMax = pick(rng, [1 * MS, 16 * MS, Math.floor((electionTicks * tick) / 8)]);
  return {
    members: pick(rng, SIZES),
    timing,
    preVote: rng.below(2) === 0,
    checkQuorum: rng.below(4) > 0,
    network: {
      latencyMin: Math.ceil(latencyMax / 4),
      latencyMax,
      lossPerMillion: pick(rng, [0, 0, 5_000, 20_000]),
      duplicatePerMillion: pick(rng, [0, 0, 10_000]),
      reorderPerMillion: pick(rng, [0, 0, 50_000]),
    },
    disk: { fsyncMin: 500, fsyncMax: pick(rng, [1 * MS, 3 * MS, 8 * MS]), tornWrites: rng.below(2) === 0 },
    clients: 1 + rng.below(3),
    snapshotEntries: pick(rng, [10, 30, 100, 1_000]),
  };
}
