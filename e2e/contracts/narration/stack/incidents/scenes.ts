/** Runs with one or two seeded faults, which are played without a picture and then compared with the trace. */
import { slowDiskCommand, slowLinkCommands } from "../../../../../app/playback/store/slowing.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../../../app/shared/view/mirror.ts";
import { linksOf } from "../../../../../app/views/stage/faults.ts";
import type { Rng } from "../../../../../engine/base/rng.ts";
import { type Command, type ProcessId, type RunSpec, SECOND } from "../../../../../engine/index.ts";
import { Run } from "../../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../../engine/run/systems.ts";
import { causeAt, type ElectionCause } from "../../../../../engine/trace/election-cause.ts";
import { pick } from "../faults.ts";
import { areTrueObstacles, hasLateVotes, leadershipAt } from "./cause-oracle.ts";
import { FaultRecord } from "./fault-record.ts";

interface Cast {
  readonly scene: Scene;
  readonly rng: Rng;
  readonly leader: ProcessId;
  readonly follower: ProcessId;
  readonly followers: readonly ProcessId[];
}

const isolate = (id: ProcessId, { view }: Scene): Command => ({
  type: "partition",
  groups: [[id], view.memberIds.filter((other) => other !== id)],
});

const slowDisk = (id: ProcessId, { record, run }: Scene): Command =>
  slowDiskCommand(4 * record.timeout, id, run.spec.config.disk);

const lossy = ({ view }: Scene, lossPerMillion: number) => ({ ...view.network, lossPerMillion });

/** Enough followers to take the leader's quorum away. */
const most = ({ followers }: Cast): ProcessId[] => followers.slice(0, followers.length / 2 + 1);

export const FAULTS = {
  crash: ({ leader }) => [{ type: "crash", process: leader }],
  stop: ({ leader }) => [{ type: "stop", process: leader }],
  pause: ({ leader }) => [{ type: "pause", process: leader }],
  "slow disk": ({ leader, scene }) => [slowDisk(leader, scene), scene.write(leader)],
  "isolated leader": ({ leader, scene }) => [isolate(leader, scene)],
  "isolated follower": ({ follower, scene }) => [isolate(follower, scene)],
  cut: ({ leader, follower }) => [{ type: "cut", links: linksOf(leader, [follower]) }],
  "one-way cut": ({ leader, follower }) => [{ type: "cut", links: [{ from: leader, to: follower }] }],
  "deaf leader": ({ leader, followers }) => [{ type: "cut", links: followers.map((from) => ({ from, to: leader })) }],
  "lossy link": ({ leader, follower, scene }) => [
    { type: "link", link: { from: leader, to: follower }, quality: lossy(scene, 950_000) },
  ],
  "lossy network": ({ scene, rng }) => [{ type: "network", quality: lossy(scene, pick(rng, [700_000, 900_000])) }],
  "slow link": ({ leader, follower, scene }) =>
    slowLinkCommands(3 * scene.record.timeout, { from: leader, to: follower }, scene.view.network),
  "slow network": ({ scene: { view, record }, rng }) => {
    const latencyMin = pick(rng, [1, 2, 3]) * record.timeout;
    return [{ type: "network", quality: { ...view.network, latencyMin, latencyMax: latencyMin + record.heartbeat } }];
  },
  transfer: ({ follower }) => [{ type: "transfer", to: follower }],
  "crashed followers": (cast) => most(cast).map((process) => ({ type: "crash", process })),
  "followers’ slow disks": (cast) => [
    ...most(cast).map((id) => slowDisk(id, cast.scene)),
    cast.scene.write(cast.leader),
  ],
  // These cause no election, so they must not be named beside a fault that does.
  "idle slow disk": ({ leader, scene }) => [slowDisk(leader, scene)],
  "crashed bystander": ({ follower }) => [{ type: "crash", process: follower }],
  "paused bystander": ({ follower }) => [{ type: "pause", process: follower }],
  "cut between bystanders": ({ followers }) => [{ type: "cut", links: linksOf(followers[0]!, [followers[1]!]) }],
} satisfies Record<string, (cast: Cast) => Command[]>;

export type FaultName = keyof typeof FAULTS;

export class Scene {
  readonly run: Run;
  readonly record: FaultRecord;
  view: Mirror = EMPTY_MIRROR;

  constructor(spec: RunSpec, checkpointEvents?: number) {
    this.run = new Run(spec, [], checkpointEvents, ALL_SYSTEMS);
    this.record = new FaultRecord(spec.config);
    this.run.listener = (traced) => this.record.add(traced);
  }

  get causes(): ElectionCause[] {
    return [...this.view.cost.causes.values()];
  }

  look(): void {
    this.view = applyDelta(EMPTY_MIRROR, this.run.keyframe());
  }

  async pass(timeouts: number): Promise<void> {
    const until = this.run.position.at + Math.round(timeouts * this.record.timeout);
    do await this.run.advance(until);
    while (this.run.position.at < until);
    this.look();
  }

  write(member: ProcessId): Command {
    const { etcd, clientIds } = this.view;
    if (etcd === null) return { type: "write", client: clientIds[0]!, member, value: "x=1", immediate: true };
    return { type: "console", client: etcd.console!.id, input: { do: "submit", text: "put a 1" } };
  }

  /** All faults aim at the first leader, and follow each other within an election timeout. */
  async suffer(names: readonly FaultName[], rng: Rng): Promise<void> {
    do await this.pass(rng.between(50, 100) / 100);
    while (this.view.status.leader === null);
    await this.pass(0.5);
    const { leader } = this.view.status;
    const followers = this.view.memberIds.filter((id) => id !== leader);
    for (const name of names) {
      for (const command of FAULTS[name]({ scene: this, rng, leader, followers, follower: pick(rng, followers) }))
        this.run.command(command);
      await this.pass(rng.between(0, 100) / 100);
    }
    await this.pass(3);
    this.run.command({ type: "heal" });
    await this.pass(2);
  }

  isTrue({ is, at, leader, candidate, obstacles, ...cause }: ElectionCause): boolean {
    const occasion = { record: this.record, candidate, at };
    const rule = { silence: "election-timeout", handover: "leadership-transfer", asked: "campaign-asked" }[is];
    const hasBegun = this.record
      .all("election-started")
      .some((one) => one.who === candidate && one.at === at && one.why.rule === rule);
    return (
      (candidate === null || hasBegun) &&
      leader === (leadershipAt(occasion)?.leader ?? null) &&
      (!cause.hasLateVotes || hasLateVotes(occasion)) &&
      (obstacles.length === 0 || areTrueObstacles(occasion, obstacles))
    );
  }

  /** The cause that the fold gives for each campaign that followed a leader's silence, as of that campaign. */
  timedOut(): ElectionCause[] {
    const since = this.record.wins[0]?.at ?? Infinity;
    return this.record
      .all("election-started")
      .filter(({ at, why }) => at > since && why.rule === "election-timeout")
      .map(({ who, at }) => ({ ...causeAt(this.causes, at, who as ProcessId)!, at }));
  }

  /** The false causes, and the commands that led to them. */
  failures(): string[] {
    const lies = [...this.causes, ...this.timedOut()].filter((cause) => !this.isTrue(cause));
    const commands = this.run.commands.map(({ at, command }) => `${at / SECOND} ${JSON.stringify(command)}`);
    return lies.slice(0, 1).map((lie) => `${JSON.stringify(lie)} after ${commands.join(" ")}`.replaceAll('"', ""));
  }
}
