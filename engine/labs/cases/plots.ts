/** Story templates that several locks share, each with its own program and parameters. */
import { MS, SECOND } from "../../base/units.ts";
import { NO_LEASE } from "../../systems/etcd/core/api/ids.ts";
import type { LabClientSpec, LabConfig } from "../config.ts";
import type { LockParams } from "../program.ts";
import type { LabCase, StoryStep } from "../case.ts";
import { A, A_WITH_N1_ALONE, at, B, before, C, doing, labOf, LEADER_IS_N1, LONG, SERVERS, who } from "./parts.ts";
import { call, etcdctlClient } from "./terminal.ts";

export const lostAnswer = (request: string) => doing(0, { do: "drop", message: { from: A, request, answer: true } });

/** A program and its parameters. `name` is the suffix of its story ids. */
interface ProgramPreset {
  readonly name: string;
  readonly lab: (clients: readonly LabClientSpec[], more?: Partial<LabConfig>) => LabConfig;
  /** The name of its renewal request, for `MessageMatch.request`. */
  readonly renewal: string;
}

export function presetOf(
  name: string,
  renewal: string,
  [kind, variant]: readonly [LabConfig["system"], string],
  params: Partial<LockParams>,
): ProgramPreset {
  return { name, renewal, lab: (clients, more = {}) => labOf(kind, variant, clients, params, more) };
}

/** The fault has no visible effect: B gets the lock when A is done. */
const NO_EFFECT: LabCase["expect"] = [
  { type: "stops", client: A, within: [40, 40.3] },
  { type: "believes", client: B, within: [40, 41.4] },
  { type: "holders", clients: [A, B] },
  { type: "no-overlap" },
];

function noEffectCase(
  { name, lab }: ProgramPreset,
  what: string,
  steps: readonly StoryStep[],
  expect = NO_EFFECT,
): LabCase {
  return { id: `${what}-${name}`, lab: lab([who(0, LONG), who(1)]), seed: 2, steps, endsAt: 48, expect };
}

/** A checks its deadline, then is paused just before its write until 20 s. */
export function holderPauses({ name, lab }: ProgramPreset, taken: readonly [number, number]): LabCase {
  const clients = [who(0, { ...LONG, writes: [1_900 * MS], ownDeadline: true }), who(1, LONG)];
  return {
    id: `pause-${name}`,
    lab: lab(clients, { fenced: true }),
    seed: 1,
    steps: [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
    endsAt: 25,
    expect: [
      { type: "believes", client: B, within: taken },
      { type: "overlap", clients: [A, B], from: taken, to: [20, 20.3], why: "lease-ended" },
      { type: "refused", client: A, count: 1 },
      { type: "lost-updates", count: 0 },
      { type: "last-writer", client: B },
    ],
  };
}

/** From 2 s to 45 s, A reaches only n1, the old leader. Its deadline runs from its last renewal there. */
export function holderCutOff(
  { name, lab }: ProgramPreset,
  stops: readonly [number, number],
  taken: readonly [number, number],
): LabCase {
  const clients = [who(0, { ...LONG, ownDeadline: true }, { server: 0 }), who(1, LONG, { server: 1 })];
  return {
    id: `cut-off-${name}`,
    lab: lab(clients),
    seed: LEADER_IS_N1,
    steps: A_WITH_N1_ALONE,
    endsAt: 50,
    expect: [
      { type: "stops", client: A, within: stops },
      { type: "believes", client: B, within: taken },
      { type: "no-overlap" },
    ],
  };
}

export const leaderDies = (one: ProgramPreset): LabCase =>
  noEffectCase(
    one,
    "leader-dies",
    [doing(9, { do: "to-leader", type: "crash" })],
    [{ type: "new-leader", within: [10, 13] }, ...NO_EFFECT],
  );

export const renewalLost = (one: ProgramPreset): LabCase =>
  noEffectCase(one, "lost-heartbeat", [doing(8, { do: "drop", message: { from: A, request: one.renewal } })]);

export const clockJumps = (one: ProgramPreset): LabCase =>
  noEffectCase(one, "clock-jumps", [doing(2, { do: "leader-clock", driftPpm: 0, jumpUs: 3_600 * SECOND })]);

interface HolderEndsOptions {
  readonly name: string;
  readonly system: LabConfig["system"];
  readonly variant: string;
  readonly servers: number;
  readonly params: Partial<LockParams>;
  /** The extra seconds that a polling waiter may need to notice the release. */
  readonly poll: number;
}

/** A clean release frees the lock at once. */
export function holderEnds({ name, system, variant, servers, params, poll }: HolderEndsOptions): LabCase {
  return {
    id: `holder-ends-${name}`,
    lab: labOf(system, variant, [who(0, { work: 2_900 * MS }), who(1)], params, { servers }),
    seed: 1,
    steps: [],
    endsAt: 10,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      { type: "believes", client: B, within: [2.9, 3.3 + poll] },
      { type: "no-overlap" },
      { type: "without-holder", within: [0, 0.4 + poll] },
    ],
  };
}

/** All servers are down from 9 s to 10 s. */
export function powerCut({ servers }: LabConfig): readonly StoryStep[] {
  const all = SERVERS.slice(0, servers);
  return [
    ...all.map((process) => at(9, { type: "crash", process })),
    ...all.map((process) => at(10, { type: "restart", process })),
  ];
}

/** The lock survives the outage. Clients notice only a slow call. */
export function outlivesPowerCut(id: string, lab: LabConfig): LabCase {
  return {
    id,
    lab,
    seed: 1,
    steps: powerCut(lab),
    endsAt: 50,
    expect: [
      { type: "stops", client: A, within: [40, 40.4] },
      { type: "believes", client: B, within: [40, 41] },
      { type: "holders", clients: [A, B] },
      { type: "notifications", client: B, count: 1 },
      { type: "no-overlap" },
    ],
  };
}

export function foreignKey(id: string, lab: LabConfig): LabCase {
  const put = call(0, "KV/Put", { key: `${lab.lock}/foreign`, value: "by hand", lease: NO_LEASE });
  return {
    id,
    lab: { ...lab, clients: [etcdctlClient([put]), ...lab.clients] },
    seed: 1,
    steps: [],
    endsAt: 60,
    expect: [
      { type: "never-believes", client: B },
      { type: "never-believes", client: C },
      { type: "holders", clients: [A] },
    ],
  };
}
