/**
 * Runs one condition of the fault matrix against a fresh cluster, and reports the outcome of every cell. A condition is
 * a cluster state, such as a paused leader. A cell is one call to one member in that state.
 */
import { present } from "../../../engine/base/assert.ts";
import type { Member } from "../../../engine/systems/etcd/core/api/messages.ts";
import { API_CALLS, FIRST_READ, populate, RECOVERY_CALLS } from "./api-calls.ts";
import type { MatrixCall, CallTarget } from "./call.ts";
import { CallFailed, MemberClient } from "./client.ts";
import { type MatrixCluster, type MemberFault, MEMBERS } from "./cluster.ts";
import type { MatrixCondition, InitialRole } from "./conditions.ts";
import { OPEN_CALLS, releaseOpenCalls, SESSION_KEY } from "./open-calls.ts";

/** Maps each cell's name (`ROLE: CALL`) to its outcome: how long the call blocked, and its result. */
export type Outcomes = ReadonlyMap<string, string>;

/** etcd refuses membership changes until its peers have been connected for 5 s. */
const WARM_UP_MS = 6_000;
const DURATION_MS = 17_000;
/** An election and one request timeout, with a margin. */
const RECOVERY_MS = 12_000;
/** Long enough for a request to arrive, and much shorter than an election timeout. */
const HEAD_START_MS = 80;
/** How long a healthy cluster may take for a call. */
const PATIENCE_MS = 2_000;
/** Duration buckets around etcd's own waits: none, an election (1 to 5 s), one request timeout (7 s) and two. */
const DURATIONS = [
  [500, "at once"],
  [6_000, "within 6 s"],
  [10_500, "after 7 s"],
  [Number.POSITIVE_INFINITY, "after 14 s"],
] as const;

/** No wait in etcd ends this soon, so a call that takes this long shows that the machine is overloaded. */
const [STALL_MS_MIN, STALL_MS_MAX] = [300, 600];

interface Started {
  readonly index: number;
  readonly name: string;
  outcome: string;
}

export async function runCondition(cluster: MatrixCluster, condition: MatrixCondition): Promise<Outcomes> {
  const observation = new Observation(cluster, condition);
  try {
    return await observation.run();
  } finally {
    observation.close();
  }
}

class Observation {
  readonly #cluster: MatrixCluster;
  readonly #condition: MatrixCondition;
  readonly #clients: readonly MemberClient[];
  readonly #started: Started[] = [];
  /** The member numbers, starting with the initial leader. */
  #order: readonly number[] = MEMBERS;
  #faultAtMs = 0;
  #faultEndedAtMs = Number.POSITIVE_INFINITY;
  #isRecovered = false;
  #counter = 0;
  #hasStalled = false;

  constructor(cluster: MatrixCluster, condition: MatrixCondition) {
    this.#cluster = cluster;
    this.#condition = condition;
    this.#clients = MEMBERS.map((member) => new MemberClient(cluster, member));
  }

  async run(): Promise<Outcomes> {
    const cluster = this.#cluster;
    const { calls, openCalls, pause = [], kill = [], restart = [] } = this.#condition;
    const { delayMs = 0, durationMs = DURATION_MS } = this.#condition;
    const targets = await this.#prepare();
    if (openCalls) void this.#startAll(OPEN_CALLS, targets);
    await cluster.sleep(PATIENCE_MS / 2);

    await Promise.all([this.#inject("pause", pause), this.#inject("kill", kill)]);
    await this.#inject("restart", restart);
    this.#faultAtMs = cluster.nowMs();
    await cluster.sleep(delayMs + HEAD_START_MS / 2);
    const roles = delayMs > 0 ? await this.#roles(targets) : null;
    if (calls === API_CALLS || kill.length > 0) void this.#startAll([FIRST_READ], targets);
    await cluster.sleep(HEAD_START_MS);
    void this.#startAll(calls, targets);
    void this.#watchForStall(targets);
    await cluster.sleep(durationMs);
    const roleOf = roles ?? (await this.#roles(targets));

    this.#faultEndedAtMs = cluster.nowMs();
    const down = kill.filter((position) => !restart.includes(position));
    await Promise.all([this.#inject("resume", pause), this.#inject("restart", down)]);
    if (pause.length + kill.length > 0) await cluster.sleep(RECOVERY_MS);
    if (calls === API_CALLS) await this.#checkRecovery(targets);
    if (this.#hasStalled) throw new Error("the machine was too slow to tell how long calls block");
    return new Map(this.#started.map(({ index, name, outcome }) => [`${roleOf.get(index)}: ${name}`, outcome]));
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }

  async #prepare(): Promise<readonly CallTarget[]> {
    const { auth, alarm, targets } = this.#condition;
    const client = this.#client(0);
    await this.#cluster.sleep(WARM_UP_MS);
    await populate(client);
    const statuses = await Promise.all(this.#clients.map((each) => each.call("Maintenance/Status", {})));
    const ids = statuses.map(({ header }) => header?.memberId);
    const leader = ids.indexOf(statuses[0]?.leader);
    this.#order = [leader, ...MEMBERS.filter((member) => member !== leader)];
    const { members } = await client.call("Cluster/MemberList", {});
    const memberAt = (index: number): Member =>
      present(
        members.find(({ id }) => id === ids[index]),
        "a listed member",
      );
    if (alarm) await client.call("Maintenance/Alarm", { action: "ACTIVATE", alarm, memberId: memberAt(leader).id });
    const token = auth ? await enableAuth(client) : "";
    return this.#indexes(targets).map((index) => ({
      cluster: this.#cluster,
      client: this.#client(index),
      index,
      member: memberAt(index),
      token,
      nextNumber: () => (this.#counter += 1),
      isRecovered: () => this.#isRecovered,
    }));
  }

  async #checkRecovery(targets: readonly CallTarget[]): Promise<void> {
    const { openCalls } = this.#condition;
    this.#isRecovered = true;
    await releaseOpenCalls(present(targets[0], "a target").client);
    void this.#startAll([...RECOVERY_CALLS, ...(openCalls ? [SESSION_KEY] : [])], targets);
    await this.#cluster.sleep(PATIENCE_MS);
  }

  /**
   * Names each target's role. The election's winner is random and responds differently, so cells are named by the role
   * after the election.
   */
  async #roles(targets: readonly CallTarget[]): Promise<ReadonlyMap<number, string>> {
    const [leader] = this.#order;
    const hasElection = targets.filter(({ index }) => index !== leader).length === 2;
    const roleOf = async ({ index, client, member }: CallTarget): Promise<string> => {
      if (index === leader) return "leader";
      const hasWon = hasElection && (await client.call("Maintenance/Status", {})).leader === member.id;
      return hasWon ? "next leader" : "follower";
    };
    const roles = await Promise.all(targets.map(roleOf));
    if (new Set(roles).size < roles.length) throw new Error("the followers have not elected a leader");
    return new Map(targets.map(({ index }, i) => [index, roles[i] ?? ""]));
  }

  async #startAll(calls: readonly MatrixCall[], targets: readonly CallTarget[]): Promise<void> {
    const { pause = [], kill = [], delayMs = 0 } = this.#condition;
    // Just after a fault, queued calls must all start before the election does.
    const turnMs = pause.length + kill.length > 0 && delayMs === 0 ? HEAD_START_MS / 2 : PATIENCE_MS / 8;
    const queues = new Map<string, Promise<unknown>>();
    for (const target of targets.toReversed())
      for (const call of calls) {
        const start = (): Promise<unknown> => Promise.race([this.#start(call, target), this.#cluster.sleep(turnMs)]);
        if (call.queue === undefined) void this.#start(call, target);
        else queues.set(call.queue, queues.get(call.queue)?.then(start) ?? start());
      }
    await Promise.all(queues.values());
  }

  async #start(call: MatrixCall, target: CallTarget): Promise<void> {
    const started: Started = { index: target.index, name: call.name, outcome: "never returns" };
    const startMs = this.#cluster.nowMs();
    this.#started.push(started);
    const result = await call
      .run(target)
      .catch((error: Error) => (error instanceof CallFailed ? error.message : error));
    started.outcome = `${this.#durationSince(startMs)}: ${result}`;
    // A queued call starts late, so a short wait for the election does not indicate a stall.
    const tookMs = this.#cluster.nowMs() - startMs;
    this.#hasStalled ||= call.queue === undefined && tookMs > STALL_MS_MIN && tookMs < STALL_MS_MAX;
  }

  /** Follows the burst of calls with one that every serving member answers at once. */
  async #watchForStall(targets: readonly CallTarget[]): Promise<void> {
    const { pause = [], restart = [] } = this.#condition;
    const silent = this.#indexes([...pause, ...restart]);
    const startMs = this.#cluster.nowMs();
    const serving = targets.filter(({ index }) => !silent.includes(index));
    await Promise.allSettled(serving.map(({ client }) => client.http("/version", null)));
    this.#hasStalled ||= this.#cluster.nowMs() - startMs > STALL_MS_MIN;
  }

  #durationSince(startMs: number): string {
    const nowMs = this.#cluster.nowMs();
    if (startMs < this.#faultEndedAtMs && this.#faultEndedAtMs <= nowMs) return "after the fault";
    const blockedMs = nowMs - Math.max(startMs, this.#faultAtMs);
    return DURATIONS.find(([limitMs]) => blockedMs < limitMs)?.[1] ?? "";
  }

  async #inject(fault: MemberFault, positions: readonly InitialRole[]): Promise<void> {
    await Promise.all(this.#indexes(positions).map((member) => this.#cluster.inject(fault, member)));
  }

  #indexes(positions: readonly InitialRole[]): number[] {
    const order: readonly InitialRole[] = ["leader", "follower", "other follower"];
    return positions.map((position) => present(this.#order[order.indexOf(position)], position));
  }

  #client(member: number): MemberClient {
    return present(this.#clients[member], "a member's client");
  }
}

/** @returns root's token */
async function enableAuth(client: MemberClient): Promise<string> {
  const root = { name: "root", password: "secret" };
  await client.call("Auth/UserAdd", root);
  await client.call("Auth/RoleAdd", { name: "root" });
  await client.call("Auth/UserGrantRole", { user: "root", role: "root" });
  await client.call("Auth/AuthEnable", {});
  return (await client.call("Auth/Authenticate", root)).token;
}
