/** Grammar rules for the condition in a fault line, such as "a client holds the lock". */
import { fromText } from "../../systems/etcd/core/api/bytes.ts";
import type { ProcessId } from "../../bus/command.ts";
import { keyText } from "../../systems/etcd/key-text.ts";
import { not, type Predicate } from "../../verify/predicate.ts";
import type { LockClaim, ProcessStatus } from "../../verify/state.ts";
import type { Forms } from "./parser.ts";

const anyLock = (state: LockClaim["state"]) => (): Predicate => ({ is: "lock", state });
const namedLock =
  (state: LockClaim["state"]) =>
  (lock: string): Predicate => ({ is: "lock", state, lock: keyText(fromText(lock)) });
const hasStatus =
  (status: ProcessStatus) =>
  (process: ProcessId): Predicate => ({ is: "status", process, status });
const exists = (key: string): Predicate => ({ is: "key", key: fromText(key) });

export const CONDITION_FORMS: Forms<Predicate> = {
  "a client holds the lock | someone/somebody/anyone/client holds/has/gets/takes/acquires the lock | the lock is held/taken/acquired":
    anyLock("holds"),
  "a client holds LOCK | someone/somebody/anyone/client holds/acquires [lock] LOCK | lock LOCK is held":
    namedLock("holds"),
  "a client waits for the lock | someone/somebody/anyone/client waits [for] [lock] | someone/somebody/anyone/client is waiting [for] [lock]":
    anyLock("waits"),
  "a client waits for LOCK | client waits for lock LOCK | client is waiting for [lock] LOCK": namedLock("waits"),
  "a client has lost the lock | client/holder loses/lost [its] lock | the lock is lost": anyLock("lost"),
  "nobody holds the lock | no one/client holds the lock | the lock is free": () => not(anyLock("holds")()),
  "key KEY exists": exists,
  "key KEY is missing | key KEY does not exist | key KEY doesn't exist": (key: string) => not(exists(key)),
  "key KEY is VALUE | key KEY equals/=/== VALUE": (key: string, value: string) => ({
    is: "key",
    key: fromText(key),
    value: fromText(value),
  }),
  "there is a leader | there's a leader | a leader is elected | a leader exists": () => ({ is: "leader" }),
  "there is no leader | [there's] no leader": () => not({ is: "leader" }),
  "there is no quorum | there is no majority | [there's] no quorum | quorum is lost": () => not({ is: "quorum" }),
  "an election is running | an election starts | a member asks for votes": () => ({ is: "election" }),
  "ID is the leader | ID becomes leader | ID leads": (process: ProcessId) => ({ is: "role", process, role: "leader" }),
  "ID is a follower | ID follows": (process: ProcessId) => ({ is: "role", process, role: "follower" }),
  "ID is running | ID is up | ID runs": hasStatus("running"),
  "ID is paused": hasStatus("paused"),
  "ID is down | ID is/has crashed": hasStatus("down"),
};

export function atomsOf(predicate: Predicate): readonly Predicate[] {
  return predicate.is === "all" ? predicate.predicates : [predicate];
}
