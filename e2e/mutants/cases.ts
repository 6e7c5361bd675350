/** Short Raft scenarios, each designed to make certain mutants violate an invariant. All invariant checks are on. */
import { assert } from "../../engine/base/assert.ts";
import { rngFor } from "../../engine/base/rng.ts";
import { type Micros, MS, SECOND } from "../../engine/base/units.ts";
import { Checks } from "../../engine/invariants/checks.ts";
import type { Violation } from "../../engine/invariants/violation.ts";
import type { Message } from "../../engine/raft/types.ts";
import { build, simulatorConfig } from "../../engine/run/build.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../../engine/run/config.ts";
import type { Command, MembershipStep, MessageId, ProcessId } from "../../engine/bus/command.ts";
import type { TraceEvent } from "../../engine/bus/events.ts";
import { InlineHost } from "../../engine/bus/host.ts";
import { Simulator } from "../../engine/bus/simulator.ts";

const id = (name: string): ProcessId => name as ProcessId;

class RaftScenario {
  readonly checks = new Checks();
  readonly #host = new InlineHost(build);
  readonly #sim: Simulator;
  readonly members: readonly ProcessId[];
  readonly #leaders = new Set<ProcessId>();
  #values = 0;
  /** The message type being waited for, and the first such message since the wait began. */
  #watched = "";
  #seen: MessageId = 0;

  constructor(seed: number, config: Partial<RunConfig>) {
    const spec = { seed, config: { ...DEFAULT_CONFIG, members: 3, clients: 2, checkQuorum: false, ...config } };
    this.members = Array.from({ length: spec.config.members }, (_, i) => id(`n${i + 1}`));
    this.#sim = new Simulator(simulatorConfig(spec), (event) => {
      this.checks.add(event);
      this.#watch(event);
    });
  }

  #watch({ process, event }: TraceEvent): void {
    if (process === null) return;
    if (event.type === "role-changed" && event.role === "leader") this.#leaders.add(process);
    else if (event.type === "role-changed" || event.type === "crashed" || event.type === "panicked")
      this.#leaders.delete(process);
    if (event.type === "sent" && this.#seen === 0 && (event.body as Message | null)?.type === this.#watched)
      this.#seen = event.message;
  }

  get hasViolation(): boolean {
    return this.checks.violation !== null;
  }

  run(span: Micros): this {
    const end = this.#sim.now + span;
    while (!this.hasViolation && this.#sim.nextAt <= end) this.#sim.runRoundInline(this.#host);
    if (!this.hasViolation) this.#sim.idleUntil(end);
    return this;
  }

  do(...commands: readonly Command[]): this {
    if (!this.hasViolation) for (const command of commands) this.#sim.command(command, this.#host);
    return this;
  }

  /** Runs until there is a leader other than those in `not`. */
  leader(not: readonly ProcessId[] = []): ProcessId {
    for (let i = 0; i < 1_000 && !this.hasViolation; i += 1) {
      const found = [...this.#leaders].find((member) => !not.includes(member));
      if (found !== undefined) return found;
      this.run(10 * MS);
    }
    return this.members[0] as ProcessId;
  }

  others(...not: readonly ProcessId[]): readonly ProcessId[] {
    return this.members.filter((member) => !not.includes(member));
  }

  /** Runs until a message of this type is in flight, and holds back a copy of it. */
  holdCopyOf(type: string): MessageId {
    this.#watched = type;
    while (this.#seen === 0 && this.#sim.now < 60 * SECOND && !this.hasViolation) this.run(MS);
    this.do({ type: "duplicate", message: this.#seen });
    const copy = this.#sim.messages;
    this.do({ type: "hold", message: copy });
    return copy;
  }

  write(member: ProcessId | null, client = "c1"): this {
    this.#values += 1;
    return this.do({ type: "write", client: id(client), member, value: `v${this.#values}` });
  }

  read(member: ProcessId, client = "c1"): this {
    return this.do({ type: "read", client: id(client), member, serializable: false });
  }

  partition(...groups: readonly (readonly ProcessId[])[]): this {
    return this.do({ type: "partition", groups });
  }

  membership(
    member: ProcessId,
    transition: "auto" | "implicit" | "explicit",
    ...steps: readonly MembershipStep[]
  ): this {
    return this.do({ type: "membership", member, transition, steps });
  }
}

const add = (member: string): MembershipStep => ({ operation: "add-voter", id: id(member) });
const learn = (member: string): MembershipStep => ({ operation: "add-learner", id: id(member) });
const remove = (member: ProcessId): MembershipStep => ({ operation: "remove", id: member });
const spawn = (member: string): Command => ({ type: "spawn", process: id(member) });
const [C1, C2] = [id("c1"), id("c2")];

const CASES = {
  /** Members repeatedly crash and restart during elections. */
  restarts: (seed) => {
    const scenario = new RaftScenario(seed, { members: 5, preVote: false });
    const rng = rngFor(seed, "restarts");
    for (let i = 0; i < 300 && !scenario.hasViolation; i += 1) {
      const process = scenario.members[rng.below(5)] as ProcessId;
      scenario
        .run(rng.between(1, 60) * MS)
        .do({ type: "crash", process })
        .run(rng.between(1, 5) * MS);
      scenario.do({ type: "restart", process });
    }
    return scenario;
  },
  /** Two of four members are half of the cluster, but not a quorum. */
  even: (seed) => {
    const scenario = new RaftScenario(seed, { members: 4, preVote: false });
    const [a, b, c, d] = scenario.members as [ProcessId, ProcessId, ProcessId, ProcessId];
    return scenario.partition([a, b], [c, d]).run(3 * SECOND);
  },
  /** An isolated leader appends entries, a new leader appends others, and then the partition heals. */
  conflict: (seed) => {
    const scenario = new RaftScenario(seed, { members: 3 });
    const old = scenario.leader();
    const rest = scenario.others(old);
    scenario
      .write(null)
      .run(SECOND)
      .partition([old, C1], [...rest, C2]);
    for (let i = 0; i < 5; i += 1) scenario.write(old).run(100 * MS);
    scenario.leader([old]);
    scenario
      .write(rest[0] ?? old, "c2")
      .run(300 * MS)
      .write(rest[0] ?? old, "c2")
      .run(2 * SECOND);
    scenario.do({ type: "heal" }).run(2 * SECOND);
    for (const process of scenario.members)
      scenario.do({ type: "crash", process }, { type: "restart", process }).run(500 * MS);
    return scenario.write(null, "c2").run(3 * SECOND);
  },
  /** An isolated leader appends two entries. A new leader's entry replaces both, and the old leader restarts. */
  replaced: (seed) => {
    const scenario = new RaftScenario(seed, { clients: 3 });
    const old = scenario.leader();
    scenario
      .write(null)
      .run(SECOND)
      .partition([old, C1, id("c3")], [...scenario.others(old), C2]);
    scenario.write(old).write(old, "c3").leader([old]);
    scenario
      .run(200 * MS)
      .do({ type: "heal" })
      .run(300 * MS)
      .do({ type: "crash", process: old });
    return scenario.do({ type: "restart", process: old }).run(SECOND);
  },
  /** A delayed snapshot arrives when the follower's log is far past it. */
  "late-snapshot": (seed) => {
    const scenario = new RaftScenario(seed, { snapshotEntries: 10 });
    const leader = scenario.leader();
    const away = scenario.others(leader)[0] ?? leader;
    scenario.do({ type: "crash", process: away });
    for (let i = 0; i < 30; i += 1) scenario.write(leader).run(60 * MS);
    scenario.do({ type: "restart", process: away });
    const copy = scenario.holdCopyOf("InstallSnapshot");
    for (let i = 0; i < 60; i += 1) scenario.write(leader).run(60 * MS);
    return scenario.do({ type: "release", message: copy }).run(SECOND);
  },
  /** Members crash during writes, on disks with torn writes. */
  torn: (seed) => {
    const scenario = new RaftScenario(seed, { disk: { fsyncMin: 5 * MS, fsyncMax: 20 * MS, tornWrites: true } });
    const rng = rngFor(seed, "torn");
    for (let i = 0; i < 60 && !scenario.hasViolation; i += 1) {
      const process = scenario.members[rng.below(3)] as ProcessId;
      for (let k = 0; k < 4; k += 1)
        scenario
          .write(null)
          .write(null, "c2")
          .run(rng.between(5, 60) * MS);
      scenario.do({ type: "crash", process }, { type: "restart", process });
    }
    return scenario;
  },
  /** One of two voters is isolated. The learner must not count towards the quorum. */
  learner: (seed) => {
    const scenario = new RaftScenario(seed, { members: 2 });
    const leader = scenario.leader();
    scenario.do(spawn("n3")).membership(leader, "auto", learn("n3")).run(SECOND);
    return scenario
      .partition([leader, id("n3"), C1], scenario.others(leader))
      .write(leader)
      .run(SECOND);
  },
  /** An isolated learner. */
  "learner-alone": (seed) => {
    const scenario = new RaftScenario(seed, { members: 2 });
    scenario.do(spawn("n3")).membership(scenario.leader(), "auto", learn("n3")).run(SECOND);
    return scenario.partition([id("n3")], [...scenario.members, C1, C2]).run(3 * SECOND);
  },
  /** The outgoing voters of a joint configuration are isolated. */
  joint: (seed) => {
    const scenario = new RaftScenario(seed, {});
    const leader = scenario.leader();
    const old = scenario.others(leader);
    scenario
      .do(spawn("n4"), spawn("n5"))
      .membership(leader, "explicit", add("n4"), add("n5"), ...old.map(remove))
      .run(SECOND);
    return scenario
      .partition([leader, id("n4"), id("n5"), C1], old)
      .write(leader)
      .run(SECOND);
  },
  /** The incoming voters of a joint configuration are isolated, and must not elect a leader by themselves. */
  "joint-election": (seed) => {
    const scenario = new RaftScenario(seed, { preVote: false });
    const leader = scenario.leader();
    const old = scenario.others(leader);
    scenario
      .do(spawn("n4"), spawn("n5"))
      .membership(leader, "explicit", add("n4"), add("n5"), ...old.map(remove))
      .run(SECOND);
    return scenario.partition([leader, ...old], [id("n4"), id("n5")]).run(3 * SECOND);
  },
  "two-changes": (seed) => {
    const scenario = new RaftScenario(seed, {});
    const leader = scenario.leader();
    scenario.run(SECOND).do(spawn("n4"), spawn("n5"));
    return scenario.membership(leader, "auto", add("n4")).membership(leader, "auto", add("n5")).run(SECOND);
  },
  /** A member is down during a membership change and log compaction. It receives a snapshot and then restarts. */
  "snapshot-conf": (seed) => {
    const scenario = new RaftScenario(seed, { snapshotEntries: 10 });
    const leader = scenario.leader();
    const away = scenario.others(leader)[0] ?? leader;
    scenario.do({ type: "crash", process: away }, spawn("n4")).membership(leader, "auto", add("n4")).run(SECOND);
    for (let i = 0; i < 40; i += 1) scenario.write(leader).run(100 * MS);
    scenario
      .do({ type: "snapshot", process: leader })
      .run(SECOND)
      .do({ type: "restart", process: away })
      .run(2 * SECOND);
    return scenario.do({ type: "crash", process: leader }, { type: "restart", process: leader }).run(2 * SECOND);
  },
  /** An isolated leader serves reads, unaware of newer writes. */
  "old-leader-reads": (seed) => {
    const scenario = new RaftScenario(seed, {});
    const old = scenario.leader();
    scenario
      .write(null)
      .run(SECOND)
      .partition([old, C1], [...scenario.others(old), C2]);
    const next = scenario.leader([old]);
    return scenario
      .write(next, "c2")
      .run(2 * SECOND)
      .read(old)
      .run(2 * SECOND);
  },
  /** A leader is paused while others write, and resumes with a read waiting. */
  "lease-after-pause": (seed) => {
    const scenario = new RaftScenario(seed, { checkQuorum: true });
    const old = scenario.leader();
    scenario.write(null).run(SECOND).do({ type: "pause", process: old });
    const next = scenario.leader([old]);
    scenario
      .partition([old, C1], [...scenario.others(old), C2])
      .write(next, "c2")
      .run(2 * SECOND)
      .read(old)
      .run(100 * MS);
    return scenario.do({ type: "resume", process: old }).run(SECOND);
  },
  /** A new leader receives a read before it knows what its predecessor committed. */
  "early-read": (seed) => {
    const scenario = new RaftScenario(seed, { disk: { fsyncMin: 30 * MS, fsyncMax: 60 * MS, tornWrites: false } });
    for (let i = 0; i < 20 && !scenario.hasViolation; i += 1) {
      const old = scenario.leader();
      scenario
        .write(old)
        .run(150 * MS)
        .do({ type: "crash", process: old });
      const next = scenario.leader([old]);
      scenario
        .read(next, "c2")
        .run(200 * MS)
        .do({ type: "restart", process: old })
        .run(SECOND);
    }
    return scenario;
  },
  /** Leadership is transferred to a member that the leader cannot reach. */
  "transfer-lagging": (seed) => {
    const scenario = new RaftScenario(seed, {});
    const leader = scenario.leader();
    const to = scenario.others(leader)[0] ?? leader;
    scenario
      .run(SECOND)
      .do({ type: "cut", links: [{ from: leader, to }] })
      .write(leader)
      .run(50 * MS);
    return scenario.do({ type: "transfer", to }).run(500 * MS);
  },
} as const satisfies Readonly<Record<string, (seed: number) => RaftScenario>>;

export type CaseName = keyof typeof CASES;
export const CASE_NAMES = Object.keys(CASES) as readonly CaseName[];

export function runRaftCase(name: CaseName, seed: number): Violation | null {
  assert(name in CASES, `there is a case ${name}`);
  return CASES[name](seed).checks.violation;
}
