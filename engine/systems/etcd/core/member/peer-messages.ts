/** Messages between members that bypass Raft: requests that a follower forwards to the leader, and their replies. */
import type { EtcdError } from "../api/errors.ts";
import type { LeaseId, MemberId } from "../api/ids.ts";
import type { LeaseTimeToLiveRequest, LeaseTimeToLiveResponse } from "../api/messages.ts";
import type { ClientFrame, GrpcMetadata } from "../api/methods.ts";
import type { Of } from "../api/proto.ts";

type TimeToLive = Of<typeof LeaseTimeToLiveRequest>;
type TimeToLiveAnswer = Of<typeof LeaseTimeToLiveResponse>;

/** What a member asks of the leader for a client. */
export type LeaseQuestion =
  | { readonly type: "renew"; readonly lease: LeaseId }
  | { readonly type: "time-to-live"; readonly request: TimeToLive };

/** The new time to live, 0 for a lease that is none; or what `LeaseTimeToLive` answers; or an error. */
export type LeaseReply =
  | { readonly type: "renewed"; readonly lease: LeaseId; readonly ttl: number }
  | { readonly type: "time-to-live"; readonly response: TimeToLiveAnswer }
  | { readonly type: "failed"; readonly error: EtcdError };

/** Between the leases of two members. */
export type LeaseMessage =
  | { readonly type: "lease-ask"; readonly serial: number; readonly question: LeaseQuestion }
  | { readonly type: "lease-reply"; readonly serial: number; readonly reply: LeaseReply | null };

/** Between two members: only the leader knows how far a learner is. */
export type MembersMessage =
  | { readonly type: "promote-ask"; readonly serial: number; readonly id: MemberId; readonly metadata: GrpcMetadata }
  | { readonly type: "promote-reply"; readonly serial: number; readonly response: object };

export type EtcdPeerMessage = LeaseMessage | MembersMessage;

export function isPeerMessage(frame: ClientFrame | EtcdPeerMessage): frame is EtcdPeerMessage {
  return "serial" in frame;
}
