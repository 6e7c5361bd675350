/** The incidents that need no patched server, written once for Lockstep and for a real etcd. */

/** Three members under the steady writer. */
export interface OperatedCluster<Member> {
  /** As the incident begins. */
  readonly leader: Member;
  readonly followers: readonly [Member, Member];
  wait(seconds: number): Promise<void>;
  /** The members fall silent, without closing their connections. */
  lose(site: readonly Member[]): Promise<void>;
  /** Their machines start again. */
  regain(site: readonly Member[]): Promise<void>;
  kill(member: Member): Promise<void>;
  /** Resolves when the member has exited. */
  stop(member: Member): Promise<void>;
  restart(member: Member): Promise<void>;
  /** Removes the member, adds a learner, starts it, and promotes it once it has caught up. */
  replace(member: Member): Promise<void>;
}

export type Operation = <Member>(cluster: OperatedCluster<Member>) => Promise<void>;

/** The site has the leader. */
const loseSite =
  (size: number): Operation =>
  async (cluster) => {
    const site = [cluster.leader, ...cluster.followers].slice(0, size);
    await cluster.lose(site);
    await cluster.wait(20);
    await cluster.regain(site);
    await cluster.wait(15);
  };

const restartAll =
  (how: "kill" | "stop"): Operation =>
  async (cluster) => {
    for (const member of [...cluster.followers, cluster.leader]) {
      await cluster[how](member);
      await cluster.wait(3);
      await cluster.restart(member);
      await cluster.wait(7);
    }
  };

const replaceFollower: Operation = async (cluster) => {
  const [dead] = cluster.followers;
  await cluster.kill(dead);
  await cluster.wait(8);
  await cluster.replace(dead);
  await cluster.wait(5);
};

export const OPERATIONS = {
  "A lost site with two members": loseSite(2),
  "A lost site with one member": loseSite(1),
  "A rolling restart with SIGKILL": restartAll("kill"),
  "A rolling restart with SIGTERM": restartAll("stop"),
  "A replacement that removes first": replaceFollower,
} as const;

/** Few enough that a new member needs a snapshot. */
export const SNAPSHOT_ENTRIES = 50;
