/** Reads the whole stack's English as a user would, and decides whether it is true. Unknown words count as false. */
import { CLUSTER_RULES } from "./cluster-rules.ts";
import { COST_RULES } from "./incidents/cost-rules.ts";
import { INCIDENT_RULES } from "./incidents/fault-rules.ts";
import { LOCK_RULES } from "./lock-rules.ts";
import type { Rule } from "./rule.ts";
import { STORE_RULES } from "./store-rules.ts";

/** These say how etcd works, and nothing about the run. */
const EXPLANATIONS: readonly string[] = [
  "A write takes effect once a majority has it in the log",
  "A read is not in the log",
  "The leader first checks that it still leads",
  "The member answers from what it has, which may be out of date",
  "No lock: a write succeeds if its version is current",
  "No lock: these clients register, publish and watch",
];

export const RULES: readonly Rule[] = [
  ...CLUSTER_RULES,
  ...LOCK_RULES,
  ...STORE_RULES,
  ...INCIDENT_RULES,
  ...COST_RULES,
];

export const ETCD_SENTENCES: readonly Rule[] = [
  ...EXPLANATIONS.map((text): Rule => [new RegExp(text), () => true]),
  ...RULES,
];
