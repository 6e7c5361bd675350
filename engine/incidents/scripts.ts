/** What happens in each incident, without its cure and with it. A cure that changes the cluster keeps the script. */
import { present } from "../base/assert.ts";
import type { Both } from "../base/both.ts";
import { MS, SECOND } from "../base/units.ts";
import type { MembershipStep, ProcessId } from "../bus/command.ts";
import type { RunConfig } from "../run/config.ts";
import { MEMBER_IDS } from "../systems/contract/cluster.ts";
import type { Director } from "./director.ts";
import { FAULT_FIGURES, type IncidentId } from "./incident.ts";

export type Script = (run: Director) => void;

const { lasts, fsync, noticedAfter, spike, spikeLasts, spikes, downFor } = FAULT_FIGURES;
/** The calm between two faults. It is shorter than `INCIDENT_PAUSE`, so the page counts them as one incident. */
const CALM = 7 * SECOND;

function followersOf(run: Director): ProcessId[] {
  const leader = run.leader();
  return run.members.filter((id) => id !== leader);
}

const aFollowerOf = (run: Director): ProcessId => present(followersOf(run).at(-1), "a follower");

/** @param meanwhile takes the fault's whole time */
const slowDisk =
  (meanwhile: (run: Director, process: ProcessId) => void): Script =>
  (run) => {
    const process = run.leader();
    const { disk } = run.config;
    run.send({ type: "disk", process, quality: { ...disk, fsyncMin: fsync, fsyncMax: fsync } });
    meanwhile(run, process);
    run.send({ type: "disk", process, quality: disk });
    if (run.isDown(process)) run.send({ type: "restart", process });
  };

function takeOut(run: Director, process: ProcessId): void {
  run.wait(noticedAfter);
  run.send({ type: "crash", process });
  run.wait(lasts - noticedAfter);
}

/** Of two equal sites the later is lost, because the lock's first holder stands in the first. */
function largestSite({ topology }: RunConfig): number {
  const sizes = topology?.sites.map(({ members }) => members) ?? [];
  return sizes.lastIndexOf(Math.max(...sizes));
}

const loseSite =
  (site: number): Script =>
  (run) => {
    run.send({ type: "lose-site", site });
    run.wait(lasts);
    run.send({ type: "restore-site", site });
  };

function latencySpikes(run: Director): void {
  const { network } = run.config;
  for (let i = 0; i < spikes; i += 1) {
    if (i > 0) run.wait(CALM);
    run.send({ type: "network", quality: { ...network, latencyMin: spike, latencyMax: spike + 10 * MS } });
    run.wait(spikeLasts);
    run.send({ type: "network", quality: network });
  }
}

function deafFollower(run: Director): void {
  const to = aFollowerOf(run);
  const links = run.members.filter((id) => id !== to).map((from) => ({ from, to }));
  run.send({ type: "cut", links });
  run.wait(lasts);
  run.send({ type: "mend", links });
}

const rollingRestart =
  (type: "crash" | "stop"): Script =>
  (run) => {
    for (const [i, process] of [...followersOf(run), run.leader()].entries()) {
      if (i > 0) run.wait(CALM);
      run.send({ type, process });
      run.waitUntil(() => run.isDown(process));
      run.wait(downFor);
      run.send({ type: "restart", process });
    }
  };

/** The `membership` command skips etcd's check of the cluster's health, as `--strict-reconfig-check=false` does. */
const replacement =
  (stepsFor: (dead: ProcessId, newcomer: ProcessId) => MembershipStep[]): Script =>
  (run) => {
    const dead = aFollowerOf(run);
    const newcomer = present(MEMBER_IDS[run.members.length], "a spare machine");
    run.send({ type: "crash", process: dead });
    for (const step of stepsFor(dead, newcomer)) {
      run.wait(noticedAfter);
      run.send({ type: "membership", member: run.leader(), transition: "auto", steps: [step] });
    }
    run.wait(lasts);
    run.send({ type: "spawn", process: newcomer });
  };

/** @param config the cluster without the cure */
export function scriptsOf(id: IncidentId, config: RunConfig): Both<Script> {
  switch (id) {
    case "slow-disk":
      return [slowDisk((run) => run.wait(lasts)), slowDisk(takeOut)];
    case "lost-site":
      return [loseSite(largestSite(config)), loseSite(largestSite(config))];
    case "spikes":
      return [latencySpikes, latencySpikes];
    case "deaf-member":
      return [deafFollower, deafFollower];
    case "rolling-restart":
      return [rollingRestart("crash"), rollingRestart("stop")];
    case "replacement":
      return [
        replacement((_, id) => [{ operation: "add-voter", id }]),
        replacement((dead, id) => [
          { operation: "remove", id: dead },
          { operation: "add-voter", id },
        ]),
      ];
  }
}
