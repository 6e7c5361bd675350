/** Grammar rules for the target in a fault line: members and clients. */
import type { ProcessId } from "../../bus/command.ts";
import type { FaultTarget } from "../../verify/target.ts";
import type { Forms } from "./parser.ts";

export const MEMBER_FORMS: Forms<FaultTarget> = {
  "the leader | current leader | etcd/raft/cluster leader | leader node": () => "leader",
  "a follower | one/any follower | one of the followers": () => "follower",
  "the followers | all/both followers | every follower": () => "followers",
  "every member | every node | all members/nodes/servers | [whole/entire] cluster": () => "members",
  ID: (process: ProcessId) => ({ process }),
};

export const CLIENT_FORMS: Forms<FaultTarget> = {
  "the holder | lock/current holder | lock owner": () => "holder",
  "a waiter | one/any/first/next waiter | one of the waiters | waiting client": () => "waiter",
  "the waiters | all waiters | every waiter | waiting clients": () => "waiters",
  "the caller": () => "caller",
  "every client | [all] clients | the client": () => "clients",
  "client NAME": (client: string) => ({ client }),
};

/** As in "the holder's lease". */
export const POSSESSIVE_FORMS: Forms<FaultTarget> = {
  "holder's": () => "holder",
  "waiter's": () => "waiter",
  "caller's": () => "caller",
};
