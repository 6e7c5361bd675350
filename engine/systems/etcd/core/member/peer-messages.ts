/** Messages between members that bypass Raft: requests that a follower forwards to the leader, and their replies. */
import type { EtcdError } from "../api/errors.ts";
import type { LeaseId, MemberId } from "../api/ids.ts";
import type { LeaseTimeToLiveRequest, LeaseTimeToLiveResponse } from "../api/messages.ts";
import type { ClientFrame, GrpcMetadata } from "../api/methods.ts";
import type { Of } from "../api/proto.ts";

type TimeToLive = Of<typeof LeaseTimeToLiveRequest>;
type TimeToLiveAnswer = Of<typeof LeaseTimeToLiveResponse>;

/** A client's lease request that only the leader can answer. */
export type LeaseQuestion =
  { readonly type: "renew"; readonly lease: LeaseId } | { readonly type: "time-to-live"; readonly request: TimeToLive };

/** The renewed TTL (0 for an unknown lease), a LeaseTimeToLive response, or an error. */
export type LeaseReply =
  | { readonly type: "renewed"; readonly lease: LeaseId; readonly ttl: number }
  | { readonly type: "time-to-live"; readonly response: TimeToLiveAnswer }
  | { readonly type: "failed"; readonly error: EtcdError };

/** A forwarded lease request, or its reply. */
export type LeaseMessage =
  | { readonly type: "lease-ask"; readonly serial: number; readonly question: LeaseQuestion }
  | { readonly type: "lease-reply"; readonly serial: number; readonly reply: LeaseReply | null };

/** A forwarded promotion, or its reply. Only the leader knows a learner's replication progress. */
export type MembersMessage =
  | { readonly type: "promote-ask"; readonly serial: number; readonly id: MemberId; readonly metadata: GrpcMetadata }
  | { readonly type: "promote-reply"; readonly serial: number; readonly response: object };

export type EtcdPeerMessage = LeaseMessage | MembersMessage;

export function isPeerMessage(frame: ClientFrame | EtcdPeerMessage): frame is EtcdPeerMessage {
  return "serial" in frame;
}
