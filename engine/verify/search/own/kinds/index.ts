import type { LabConfig } from "../../../../labs/config.ts";
import { ETCD_KEY_RULES, REDIS_KEY_RULES } from "./expiring/rules.ts";
import type { LockRules } from "./rules.ts";
import { SESSION_RULES } from "./session/rules.ts";

const RULES: Readonly<Partial<Record<LabConfig["system"], LockRules>>> = {
  "own-etcd": ETCD_KEY_RULES,
  "own-postgres": SESSION_RULES,
};

/** A built-in lock has no ledger or diagnosis. It gets the probes of a lock with a TTL. */
export const rulesOf = ({ system }: LabConfig): LockRules => RULES[system] ?? REDIS_KEY_RULES;
