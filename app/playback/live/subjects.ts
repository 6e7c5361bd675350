/** The run that each subject begins with. */
import { DEFAULT_CONFIG, type RunSpec } from "../../../engine/index.ts";
import { DEFAULT_SPEED } from "../../shared/speed.ts";
import type { Subject } from "../store/subject.ts";
import { FIRST_SPEC } from "./first-spec.ts";

const ETCD: RunSpec = {
  seed: FIRST_SPEC.seed,
  config: {
    ...DEFAULT_CONFIG,
    system: "etcd",
    members: 3,
    timing: "etcd",
    preVote: true,
    clients: 1,
    etcd: { console: true },
  },
};

/** The labs begin with a story, not with a run of their own. */
export const SUBJECT_SPECS: Readonly<Record<Exclude<Subject, "labs">, RunSpec>> = { raft: FIRST_SPEC, etcd: ETCD };
/** etcd's timing is in seconds, the paper's in milliseconds. */
export const SUBJECT_SPEEDS = { raft: DEFAULT_SPEED, etcd: 1 } as const;
export const FIRST_LOCK_STORY = "three-clients-mended";
