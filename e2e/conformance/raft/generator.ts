/**
 * Generates random scripts in the test format of go.etcd.io/raft: cluster interactions, quorum tables and configuration
 * changes. Interactions use the commands and options of its `rafttest` package, in an order that usually lets the
 * cluster make progress.
 *
 * A script runs while it is generated, because its output shows which node is the leader and what can be compacted.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";

/** Runs one command and returns its output. */
export type RunCommand = (text: string, input?: string) => string;

interface Action {
  readonly share: number;
  readonly act: () => void;
}

const STEPS = 60;
const NODES_MAX = 7;
const ABSENT_NODE = 9;
/** Configuration changes may name ids up to this one, even though those members do not exist. */
const MEMBER_ID_MAX = 20;
const TYPES = [
  "MsgApp",
  "MsgAppResp",
  "MsgVote",
  "MsgVoteResp",
  "MsgPreVote",
  "MsgPreVoteResp",
  "MsgHeartbeat",
  "MsgHeartbeatResp",
  "MsgSnap",
  "MsgTimeoutNow",
  "MsgProp",
  "MsgTransferLeader",
  "MsgStorageAppendResp",
  "MsgStorageApplyResp",
];

export function randomScript(seed: number, runCommand: RunCommand): void {
  const rng = rngFor(seed, "raft script");
  const kind = rng.below(20);
  if (kind === 0) quorumTables(rng, runCommand);
  else if (kind === 1) confChanges(rng, runCommand);
  else new Interaction(rng, runCommand).run();
}

const TABLES = 100;

/** Majority and joint quorums. A voter may be in both configurations, and may not have responded. */
function quorumTables(rng: Rng, runCommand: RunCommand): void {
  for (let i = 0; i < TABLES; i += 1) {
    const [incoming, outgoing] = [someIds(rng), rng.below(2) === 0 ? someIds(rng) : []];
    const isVote = rng.below(2) === 0;
    const most = rng.below(2) === 0 ? 4 : 200;
    const values = [...new Set([...incoming, ...outgoing])].map(() => {
      if (rng.below(5) === 0) return "_";
      return isVote ? "yn"[rng.below(2)] : rng.below(most);
    });
    const command = [isVote ? "vote" : "committed"];
    if (incoming.length > 0) command.push(`cfg=(${incoming.join(",")})`);
    if (outgoing.length > 0) command.push(`cfgj=(${outgoing.join(",")})`);
    else if (rng.below(2) === 0) command.push("cfgj=zero");
    runCommand([...command, `${isVote ? "votes" : "idx"}=(${values.join(",")})`].join(" "));
  }
}

function someIds(rng: Rng): readonly number[] {
  const share = rng.below(8);
  return [1, 2, 3, 4, 5, 6, 7, 8, 9].filter(() => rng.below(9) < share);
}

/** Valid and invalid configuration changes, without a cluster. */
function confChanges(rng: Rng, runCommand: RunCommand): void {
  for (let i = 0; i < TABLES; i += 1) {
    const command = rng.below(4);
    if (command === 0) runCommand("leave-joint");
    else if (command === 1)
      runCommand(`enter-joint${rng.below(3) === 0 ? " autoleave=true" : ""}`, changes(rng, rng.below(5), 5));
    else runCommand("simple", changes(rng, rng.below(3), 5));
  }
}

function changes(rng: Rng, count: number, ids: number): string {
  return Array.from({ length: count }, () => `${"vvvllrru"[rng.below(8)]}${rng.between(1, ids)}`).join(" ");
}

/** Generates a script for a whole cluster. */
class Interaction {
  readonly #rng: Rng;
  readonly #runCommand: RunCommand;
  #nodes = 0;
  #async = false;
  #proposals = 0;
  /** Set when the test storage has rejected a write, after which that node is unusable. */
  #isBroken = false;

  constructor(rng: Rng, runCommand: RunCommand) {
    this.#rng = rng;
    this.#runCommand = (text, input) => {
      const answer = runCommand(text, input);
      this.#isBroken ||= answer.includes("can't apply snapshot and entries at the same time");
      return answer;
    };
  }

  run(): void {
    this.#start();
    const actions = this.#actions();
    for (let i = 0; i < STEPS && !this.#isBroken; i += 1) this.#step(actions);
    if (this.#isBroken) return;
    this.#runCommand("log-level debug");
    this.#runCommand("stabilize");
    this.#runCommand("raft-state");
    for (let id = 1; id <= this.#nodes; id += 1) this.#runCommand(`status ${id}`);
  }

  #one<T>(items: readonly T[]): T {
    return items[this.#rng.below(items.length)] as T;
  }

  #percent(rng: number): boolean {
    return this.#rng.withProbability(rng * 10_000);
  }

  #id(): number {
    return this.#rng.between(1, this.#nodes);
  }

  /** A non-empty subset of the nodes, in random order. */
  #ids(): string {
    const ids = new Set([this.#id()]);
    while (this.#percent(50)) ids.add(this.#id());
    return [...ids].join(" ");
  }

  #start(): void {
    const count = this.#one([1, 2, 3, 3, 3, 3, 4, 5, 5, 7]);
    const voters = this.#percent(70) ? count : this.#rng.between(1, count);
    const conf = [`voters=(${idRange(1, voters)})`];
    if (voters < count && this.#percent(60)) conf.push(`learners=(${idRange(voters + 1, count)})`);
    const index = this.#rng.between(2, 11);
    const options = this.#options();
    this.#async = options.includes("async-storage-writes=true");
    if (this.#percent(80)) this.#addNodes(count, [...conf, `index=${index}`, ...options]);
    else
      for (let id = 1; id <= count; id += 1)
        this.#addNodes(1, [...conf, `index=${index}`, ...(this.#percent(50) ? options : this.#options())]);
    if (this.#percent(85)) {
      this.#runCommand(`campaign ${this.#rng.between(1, voters)}`);
      this.#runCommand(this.#percent(70) ? "stabilize log-level=none" : "stabilize");
    }
  }

  #addNodes(count: number, options: readonly string[]): void {
    this.#runCommand(`add-nodes ${count} ${options.join(" ")}`.trimEnd());
    this.#nodes += count;
  }

  #options(): readonly string[] {
    const options: string[] = [];
    const maybe = (rng: number, option: string): void => {
      if (this.#percent(rng)) options.push(option);
    };
    maybe(30, "async-storage-writes=true");
    maybe(30, "prevote=true");
    maybe(30, "checkquorum=true");
    if (options.includes("checkquorum=true")) maybe(30, "read-only=lease-based");
    maybe(30, `inflight=${this.#rng.between(1, 4)}`);
    maybe(20, `max-committed-size-per-ready=${this.#one([1, 10, 20, 40])}`);
    maybe(15, "disable-conf-change-validation=true");
    maybe(30, "step-down-on-removal=true");
    return options;
  }

  /** The possible next actions, with weights. Each script has its own weights, and omits some actions. */
  #actions(): readonly Action[] {
    const id = (): number => this.#id();
    const leader = (): number => this.#leader();
    const often = (share: number, act: () => void): Action => ({ share: share * this.#one([0, 1, 1, 3]), act });
    return [
      { share: 20, act: () => this.#stabilize() },
      { share: 40, act: () => this.#propose() },
      often(80, () => this.#stabilize()),
      often(100, () => this.#runCommand(`process-ready ${this.#ids()}`)),
      often(this.#async ? 70 : 2, () => this.#runCommand(`process-append-thread ${this.#ids()}`)),
      often(this.#async ? 50 : 2, () => this.#runCommand(`process-apply-thread ${this.#ids()}`)),
      often(80, () => this.#deliver()),
      often(50, () => this.#drop()),
      often(70, () => this.#propose()),
      often(50, () => this.#proposeConfChange()),
      often(50, () => this.#runCommand(`campaign ${id()}`)),
      often(60, () => this.#tick("heartbeat", leader())),
      often(30, () => this.#divergeLogs()),
      often(40, () => this.#tick("election", this.#percent(30) ? leader() : id())),
      often(25, () => this.#runCommand(`transfer-leadership from=${this.#percent(70) ? leader() : id()} to=${id()}`)),
      often(15, () => this.#runCommand(`forget-leader ${id()}`)),
      often(20, () => this.#runCommand(`report-unreachable ${leader()} ${id()}`)),
      often(15, () => this.#sendSnapshot()),
      often(30, () => this.#compact(this.#percent(70) ? leader() : id())),
      often(10, () => this.#runCommand(`status ${leader()}`)),
      often(10, () => this.#runCommand(`raft-log ${id()}`)),
      often(4, () => this.#runCommand(`log-level ${this.#one(["debug", "INFO", "warn", "error", "none"])}`)),
      often(4, () => this.#addNodeMidRun()),
    ];
  }

  #step(actions: readonly Action[]): void {
    let dice = this.#rng.below(actions.reduce((sum, { share }) => sum + share, 0));
    for (const { share, act } of actions) {
      dice -= share;
      if (dice < 0) return act();
    }
  }

  /** A node that reports itself as leader, or a random node if there is none. */
  #leader(): number {
    const leaders = this.#leaders();
    return leaders.length === 0 ? this.#id() : this.#one(leaders);
  }

  #leaders(): readonly number[] {
    return [...this.#runCommand("raft-state").matchAll(/^(\d+): StateLeader/gm)].map((match) => Number(match[1]));
  }

  #stabilize(): void {
    const nodes = this.#percent(50) ? "" : ` ${this.#ids()}`;
    this.#runCommand(`stabilize${nodes}${this.#percent(10) ? " log-level=none" : ""}`);
  }

  /** Makes one node win some votes and append entries that the others may never see, so that logs diverge. */
  #divergeLogs(): void {
    const node = this.#id();
    const others = this.#ids();
    this.#runCommand(`campaign ${node}`);
    this.#runCommand(`deliver-msgs drop=(${this.#id()})`);
    if (this.#percent(50)) this.#runCommand(`stabilize ${node} ${others}`);
    else
      for (let i = 0; i < 3; i += 1) {
        this.#runCommand(`process-ready ${node} ${others}`);
        if (this.#async) this.#runCommand(`process-append-thread ${node} ${others}`);
        this.#runCommand(`deliver-msgs ${node} ${others}`);
      }
    for (let i = this.#rng.below(4); i > 0; i -= 1) this.#proposeTo(node);
    this.#runCommand(`process-ready ${node}`);
  }

  #deliver(): void {
    const drop = this.#percent(10) ? ` drop=(${ABSENT_NODE})` : "";
    this.#runCommand(`deliver-msgs ${this.#ids()}${drop}${this.#ofType()}`);
  }

  #drop(): void {
    this.#runCommand(`deliver-msgs drop=(${this.#ids().replaceAll(" ", ",")})${this.#ofType()}`);
  }

  #ofType(): string {
    return this.#percent(30) ? ` type=${this.#one(TYPES)}` : "";
  }

  #propose(): void {
    const node = this.#percent(80) ? this.#leader() : this.#id();
    const count = this.#percent(80) ? 1 : this.#rng.between(2, 5);
    for (let i = 0; i < count; i += 1) this.#proposeTo(node);
  }

  #proposeTo(node: number): void {
    this.#proposals += 1;
    this.#runCommand(`propose ${node} prop_${this.#proposals}`);
  }

  #proposeConfChange(): void {
    const node = this.#percent(85) ? this.#leader() : this.#id();
    if (this.#percent(25)) {
      this.#runCommand(`propose-conf-change ${node} v1=true`, this.#changes(1));
      return;
    }
    const transition = this.#one(["", "", " transition=auto", " transition=implicit", " transition=explicit"]);
    this.#runCommand(`propose-conf-change ${node}${transition}`, this.#changes(this.#one([0, 0, 1, 1, 1, 2, 3])));
  }

  #changes(count: number): string {
    return changes(this.#rng, count, this.#percent(10) ? MEMBER_ID_MAX : this.#nodes);
  }

  /** The library uses its own RNG for election timeouts, so each timeout is set before time advances. */
  #tick(timer: "heartbeat" | "election", node: number): void {
    this.#runCommand(`set-randomized-election-timeout ${node} timeout=${this.#rng.between(3, 5)}`);
    this.#runCommand(`tick-${timer} ${node}`);
  }

  /**
   * Only leaders send snapshots. Otherwise the receiver would follow a non-leader, and proposals would be forwarded in
   * a loop.
   */
  #sendSnapshot(): void {
    const [from] = this.#leaders();
    const to = this.#id();
    if (from !== undefined && from !== to) this.#runCommand(`send-snapshot ${from} ${to}`);
  }

  /** Compacts only applied entries. A snapshot sent to a nonexistent node reveals the applied index. */
  #compact(node: number): void {
    const applied = Number(/Index:(\d+)/.exec(this.#runCommand(`send-snapshot ${node} ${ABSENT_NODE}`))?.[1] ?? 0);
    const log = [...this.#runCommand(`raft-log ${node}`).matchAll(/^\d+\/(\d+) /gm)].map((match) => Number(match[1]));
    const indexes = log.filter((index) => index <= applied);
    if (indexes.length > 0) this.#runCommand(`compact ${node} ${this.#one(indexes)}`);
  }

  #addNodeMidRun(): void {
    if (this.#nodes >= NODES_MAX) return;
    this.#addNodes(1, this.#percent(50) ? this.#options() : []);
  }
}

function idRange(first: number, last: number): string {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i).join(",");
}
