/** Incidents whose outcomes were measured on etcd 3.7.4 with clientv3. Each fault lasts 20 s, and has ten seeds here. */
import { describe, expect, it } from "vitest";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { Cluster, MEMBERS, type Setup } from "./cluster.ts";
import { fsync } from "./faults.ts";

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** The share of the holders that lose their lock, among those that `incident` returns. */
function lostIn(setup: Setup, incident: (cluster: Cluster) => ProcessId[]): number {
  const fates = SEEDS.flatMap((seed) => {
    const cluster = new Cluster(seed, setup);
    return incident(cluster).map((holder) => cluster.hasLost(holder));
  });
  expect(fates.length).toBeGreaterThanOrEqual(5);
  return fates.filter(Boolean).length / fates.length;
}

describe("a leader whose fsync takes 4 s", () => {
  const slowDisk = (at: (cluster: Cluster) => ProcessId[]) => (cluster: Cluster) => {
    const [{ leader }, holders] = [cluster, cluster.holdersAt(...at(cluster))];
    cluster.send(fsync(leader, 4_000));
    cluster.wait(20);
    cluster.send(fsync(leader, 2));
    cluster.wait(10);
    return holders;
  };
  const atLeader = slowDisk(({ leader }) => [leader]);

  // The leader's first read fails when its fsync ends, which is in time. A renewal that arrives during a read waits for
  // the next one, which has further fsyncs ahead of it.
  it("costs about three of its four clients their lock, like 23 of 32 real holders", () => {
    expect(lostIn({ ttl: 10, holdersEach: 4 }, atLeader)).toSatisfy((lost: number) => lost >= 0.6 && lost <= 0.8);
  });

  it("costs its only client nothing, like 0 of 9 real holders", () => {
    expect(lostIn({ ttl: 10, holdersEach: 1 }, atLeader)).toBe(0);
  });

  it("costs its only client the lock if it also serves reads, like 8 of 8 real holders", () => {
    expect(lostIn({ ttl: 10, holdersEach: 1, reads: true }, atLeader)).toBeGreaterThanOrEqual(0.9);
  });

  it("costs the followers' clients none", () => {
    expect(
      lostIn(
        { ttl: 10, holdersEach: 4 },
        slowDisk(({ followers }) => followers),
      ),
    ).toBe(0);
  });

  it("costs nobody in 3.4, which renews without a check", () => {
    expect(lostIn({ ttl: 10, holdersEach: 4, etcd: { release: "3.4.23" } }, atLeader)).toBe(0);
  });
});

it("a follower that hears no member costs nobody the lock, like 0 of 24 real holders", () => {
  const deaf = (cluster: Cluster) => {
    const to = cluster.followers[0]!;
    const holders = cluster.holdersAt(...MEMBERS);
    cluster.send({ type: "cut", links: MEMBERS.filter((id) => id !== to).map((from) => ({ from, to })) });
    cluster.wait(20);
    cluster.send({ type: "heal" });
    cluster.wait(15);
    return holders;
  };
  expect(lostIn({ ttl: 10, engine: 13 }, deaf)).toBeGreaterThan(0);
  expect(lostIn({ ttl: 10 }, deaf)).toBe(0);
});

it("a lost majority costs no lock with a TTL of 60 s, like 0 of 12 real holders", () => {
  const lostSite = (cluster: Cluster) => {
    const [site, holders] = [[cluster.leader, cluster.followers[0]!], cluster.holdersAt(...MEMBERS)];
    cluster.send(...site.map((process) => ({ type: "crash", process }) as const));
    cluster.wait(20);
    cluster.send(...site.map((process) => ({ type: "restart", process }) as const));
    cluster.wait(60);
    return holders;
  };
  expect(lostIn({ ttl: 60 }, lostSite)).toBe(0);
  expect(lostIn({ ttl: 60, engine: 13 }, lostSite)).toBeGreaterThan(0);
  expect(lostIn({ ttl: 10 }, lostSite)).toBe(1);
});

describe("a graceful stop", () => {
  const stopLeader = (setup: Setup, seed = 1) => {
    const cluster = new Cluster(seed, setup);
    const { leader, now } = cluster;
    const hasStream = cluster.holdersAt(leader).length > 0;
    cluster.send({ type: "stop", process: leader });
    cluster.wait(20);
    const elected = cluster.timesOf("role-changed", cluster.leader).at(-1)! - now;
    return { cluster, hasStream, now, elected, exited: cluster.timesOf("crashed", leader)[0]! - now };
  };

  it.each(SEEDS)("of a leader stalls writes for at most 0.3 s, against 0.1 to 0.2 s in etcd (seed %i)", (seed) => {
    const { cluster, now, elected, exited } = stopLeader({}, seed);
    expect(cluster.figuresSince(now).gap).toBeLessThanOrEqual(0.3);
    expect(cluster.timesOf("call-failed").length).toBeLessThanOrEqual(2);
    expect(elected).toBeLessThan(exited);
    expect(exited).toBeLessThan(0.5);
  });

  it.each([
    [{}, 7],
    [{ timers: { heartbeatMs: 200, electionMs: 2_000 } }, 9],
  ])("waits one request timeout for an open stream with %j, and costs no lock", (setup, seconds) => {
    const stops = SEEDS.map((seed) => stopLeader({ ttl: 10, ...setup }, seed)).filter(({ hasStream }) => hasStream);
    expect(stops.length).toBeGreaterThan(2);
    for (const { cluster, elected, exited } of stops) {
      expect([Math.floor(elected), Math.floor(exited)]).toEqual([seconds, seconds]);
      expect(cluster.clients.filter((id) => cluster.hasLost(id))).toEqual([]);
    }
  });

  it("passes over a follower that is down, and exits without a successor if both are", () => {
    for (const down of [[0], [1], [0, 1]]) {
      const cluster = new Cluster(1);
      const { leader, followers } = cluster;
      cluster.send(...down.map((i) => ({ type: "crash", process: followers[i]! }) as const), {
        type: "stop",
        process: leader,
      });
      cluster.wait(down.length === 1 ? 0.6 : 8);
      expect(cluster.timesOf("crashed", leader)).toHaveLength(1);
      expect(cluster.leader).toBe(down.length === 1 ? followers[1 - down[0]!] : leader);
    }
  });
});

it("a rolling restart stalls writes only if it kills, as etcd did for 1.2 to 1.5 s", () => {
  const stallOf = (type: "crash" | "stop") => {
    const cluster = new Cluster(1, { ttl: 10 });
    const { now } = cluster;
    for (const process of [...cluster.followers, cluster.leader]) {
      cluster.send({ type, process });
      for (let i = 0; i < 150 && cluster.timesOf("crashed", process).length === 0; i++) cluster.wait(0.1);
      cluster.wait(3);
      cluster.send({ type: "restart", process });
      cluster.wait(7);
    }
    expect(cluster.clients.filter((id) => cluster.hasLost(id))).toEqual([]);
    return cluster.figuresSince(now).gap;
  };
  expect(stallOf("crash")).toBeGreaterThan(1);
  expect(stallOf("stop")).toBeLessThanOrEqual(0.3);
});
