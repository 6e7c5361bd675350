/** The hard states of the whole stack's picture, as links that open paused. */
import type { Annotation } from "../../engine/annotate.ts";
import { assert } from "../../engine/index.ts";
import { encodeLink } from "../../app/shared/link/link.ts";
import type { StackFocus } from "../../app/shared/link/stack-focus.ts";
import { ScriptedRun } from "../../app/views/stage/stack/testing.ts";

const FIVE = "run servers=5 clients=5";
const REDIS = "run program=redis-token-published";
const ZOOKEEPER = "run program=zookeeper-mended";
const TIMESTAMP = "run program=redis-timestamp-mended";

export const STATES = {
  rest: "run; at 0.9",
  handover: "run; at 6; until wakes",
  election: "run; at 2; crash n1; until votes",
  expiry: "run; at 2; pause A; at 8; until wakes",
  update: "run; at 6.077",
  keyless: "run; at 0.145",
  "all-down": "run; at 2; crash n1 n2 n3; at 2.5",
  believers: "run; at 2; pause A; at 9.2",
  partition: "run; at 5.5; split n1 A; at 6.75",
  "partition-middle": "run; at 5.5; split n2; at 6.65",
  stuck: "run servers=5; at 1; split n1 n2; at 6.3",
  orphan: "run; at 0.5; crash n1 n2; at 12.5; restart n1; at 15",
  "three-believers": "run; at 2; pause A; at 10; pause B; at 20; crash n1",
  "cut-wire": "run; at 0.9; cut C n3; at 1",
  "one-way": "run; at 0.9; cut-one-way n1 n3; at 1.3",
  five: `${FIVE}; at 1; crash n5; slow n1 n3 8; at 1.99; time-out n1 n4; at 2.016`,
  "five-partition": `${FIVE}; at 1; split n2 n5; at 2.08`,
  nine: "run servers=9 clients=12; at 1.5",
  fifty: "run clients=50; at 5.8",
  one: "run servers=1 clients=2; at 0.9",
  txn: "run program=etcd-txn-watch; at 0.165",
  "txn-lost": "run program=etcd-txn-watch deadline=off; at 2; pause A; at 15; resume A; at 15.5",
  "txn-refused": "run program=etcd-txn-watch deadline=off fenced=on; at 2; pause A; at 15; resume A; at 15.5",
  "paused-member": "run; at 0.9; pause n2; slow-disk n3; at 6.3",
  learner: "run; at 0.9; snapshot n1; add-learner n3; at 1.5",
  removed: "run; at 0.9; remove n3; at 1.5",
  discovery: "run program=etcd-uses-published; at 2",
  optimistic: "run program=optimistic-published; at 0.5",
  kubernetes: "run program=kube-lease-published; at 3",
  redis: `${REDIS}; at 6.103`,
  "redis-uncopied": `${REDIS}; at 6.1; cut n1 n2; at 6.12`,
  "redis-failover": `${REDIS}; at 2; crash n1; at 2.6`,
  "redis-lost": `${REDIS}; at 6.1; cut n1 n2; at 6.14; crash n1; until inherits`,
  "redis-believers": `${REDIS}; at 6.1; cut n1 n2; at 6.14; crash n1; at 7`,
  "redis-split": `${REDIS} servers=3; at 2; split n1; at 5`,
  "redis-five": `${REDIS} servers=5; at 2; crash n1; at 4`,
  "redis-alone": `${REDIS} servers=1; at 2; crash n1; at 11`,
  "redis-timestamp": `${TIMESTAMP}; at 123`,
  "redis-getset": `${TIMESTAMP}; at 2; jump B 10; until answers`,
  zookeeper: `${ZOOKEEPER}; at 6; until wakes`,
  "zookeeper-election": `${ZOOKEEPER}; at 1; crash n1; until leads`,
  "zookeeper-reconnected": `${ZOOKEEPER}; at 1; crash n1; at 5`,
  "zookeeper-believers": `${ZOOKEEPER}; at 1; pause A; at 11`,
  "zookeeper-no-quorum": `${ZOOKEEPER}; at 1; crash n1 n2; at 7`,
  "zookeeper-nine": `${ZOOKEEPER} servers=9; at 0.15`,
  "typed-put": "run etcd; at 2; type put greeting hello; at 2.3",
  "typed-lease": "run etcd; at 2; type lease grant 60; at 3; type lock door; at 4",
  "typed-stuck": "run etcd; at 2; crash n1 n2; type put greeting hello; at 4",
} as const;

const FIGURE_7_LOGS = "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"
  .split(" ")
  .map((log) => Array.from(log, Number));
const FIGURE_7_RUN = `run raft members=7 initialLogs=${JSON.stringify(FIGURE_7_LOGS)}; at 0`;

/** The logs of the Raft paper's Figure 7, as an exercise on the Raft page. */
export const FIGURE_7 = {
  script: FIGURE_7_RUN,
  election: `${FIGURE_7_RUN}; crash n1; time-out n2; at 0.1`,
  labels: ["n1", "(a)", "(b)", "(c)", "(d)", "(e)", "(f)"],
} as const;

export type StateName = keyof typeof STATES;

/** @returns the link's fragment, without its `#` */
export const linkTo = (name: StateName, focus?: StackFocus): Promise<string> => linkAfter(STATES[name], focus);

/** @param script the commands of a transcript, between semicolons */
export async function linkAfter(script: string, focus?: StackFocus, story?: Annotation): Promise<string> {
  const { run, spec } = await ScriptedRun.of(script);
  const { at, n } = run.position;
  const view = { stack: true, speed: "auto", ...(focus && { focus }) } as const;
  const link = await encodeLink({ spec, commands: run.commands, at, n, hash: run.hash, view, ...(story && { story }) });
  assert(link.ok, script);
  return link.value.replace(/^#/, "");
}
