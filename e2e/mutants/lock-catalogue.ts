/** Bugs planted in lock programs. The lock fuzzer must find each within 200 seeds and shrink it to at most two faults. */
import type { LockTrialRequest } from "./lock-trial.ts";
import type { SourceMutation } from "./mutation.ts";

export interface LockMutant extends SourceMutation {
  /** The property that must be violated. */
  readonly meant: string;
  readonly request: LockTrialRequest;
}

function bug(name: string, meant: string, lock: string, file: string, find: string, replace: string): LockMutant {
  return {
    name: `${lock}: ${name}`,
    meant,
    request: { lock, rule: meant },
    file: `labs/locks/${lock}/${file}`,
    find,
    replace,
  };
}

export const LOCK_MUTANTS: readonly LockMutant[] = [
  bug(
    "tokens go backwards",
    "token-order",
    "etcd-fair",
    "mended.ts",
    "String(mine.createRevision)) }",
    "String(1e6 - mine.createRevision)) }",
  ),
  bug(
    "every owner has the same token",
    "token-order",
    "kube-lease",
    "programs.ts",
    "params, String(leaseTransitions))",
    'params, "1")',
  ),
  bug(
    "throws when it gets the lock",
    "no-exception",
    "zookeeper",
    "common.ts",
    '  return { to: "work", set: believing(',
    '  if (node !== null) throw new Error("planted");\n  return { to: "work", set: believing(',
  ),
  bug(
    "throws when it finds that it lost the lock",
    "no-exception",
    "redis-token",
    "published.ts",
    "if (!wasRenewed(valueOf(got.body))) return {",
    'if (!wasRenewed(valueOf(got.body))) throw new Error("planted");\n        if (!got.body) return {',
  ),
  bug("never acquires", "progress", "etcd-txn", "retry.ts", "key, createRevision: 0 }", "key, createRevision: -1 }"),
  bug(
    "misses a release between its read and its watch",
    "progress",
    "etcd-txn",
    "watch.ts",
    "startRevision: readAt + 1,",
    "startRevision: readAt + 2,",
  ),
  bug(
    "deletes the key without comparing its value",
    "safe-release",
    "redis-token",
    "published.ts",
    "releaseCommand(params.lock, ownLockValue, release)",
    '["DEL", params.lock]',
  ),
  bug(
    "deletes the key without comparing its lease",
    "safe-release",
    "etcd-txn",
    "retry.ts",
    "act: ({ lease }) => revokeAction(lease),",
    'act: ({ params }) => callAction("KV/DeleteRange", { key: params.lock }),',
  ),
];
