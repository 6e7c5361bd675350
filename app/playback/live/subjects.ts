/** The initial run and speed of each sandbox. */
import { DEFAULT_CONFIG, type Micros, MS, type RunSpec } from "../../../engine/index.ts";
import type { SandboxKind } from "../store/selectors.ts";

/** The default run. Its seed is fixed, so that every new visitor sees a run that is known to be a good example. */
export const FIRST_SPEC: RunSpec = { seed: 7, config: DEFAULT_CONFIG };

const ETCD: RunSpec = {
  seed: FIRST_SPEC.seed,
  config: {
    ...DEFAULT_CONFIG,
    system: "etcd",
    members: 3,
    timing: "etcd",
    preVote: true,
    clients: 0,
    etcd: { console: true, services: true },
  },
};

/** The lock sandbox starts with a story instead. */
export const SUBJECT_SPECS: Readonly<Record<Exclude<SandboxKind, "labs">, RunSpec>> = { raft: FIRST_SPEC, etcd: ETCD };

export const SUBJECT_SPEEDS = { raft: "auto", etcd: 1 } as const;
export const FIRST_LOCK_STORY = "three-clients-counter";
/** By then there is a leader, and the example services have written their keys and are quiet. */
export const ETCD_STACK_OPENS_AT: Micros = 4_400 * MS;
