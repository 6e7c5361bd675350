/** Each rule of etcd's members and clients that has changed, with the first engine that has it. The console has its own. */
import { engineRules } from "../../../bus/engine-rules.ts";

export const RULES = engineRules({
  /** A member serves once it has published its attributes, and holds the frames that arrive earlier. */
  servesAfterPublishing: 9,
  /** A member that serves sends the first frame of a connection, and a client waits for that frame. */
  sendsFirstFrame: 9,
  /** A member publishes at every start, once it has applied an entry, and is never refused for being behind. */
  publishesAtEveryStart: 9,
  /** Health probes pass a learner's interceptor and need no token. */
  probesBypassInterceptors: 9,
  /** Lease requests and promotions reach the leader through the `Forwarder`, with etcd's timeouts. */
  usesForwarder: 9,
  /** A leader that resumes from a pause learns of the new term before it sees forwarded proposals. */
  proposesAside: 9,
  /** `MoveLeader` waits for as long as its caller does. */
  movesLeaderWithoutTimeout: 9,
  /** A member asks which of its peers are reachable before it adds or removes one. */
  checksPeers: 9,
  /** An invalid change of the membership is proposed, and rejected when it is applied. */
  rejectsChangeOnApply: 9,
  /** Releases that do not convert an alarm's error give it the code `Unknown`. */
  hasRawAlarmErrors: 9,
  /** Only the member that won the election blames a timeout on the previous leader. */
  blamesOnlyAsWinner: 9,
  /** A new leader also fails a round of reads that began without one. */
  failsLeaderlessReads: 9,
  /** `Observe` ends without an error, and other calls of the lock and election services keep `DeadlineExceeded`. */
  endsRoutinesLikeEtcd: 9,
  /** A stream that ends for lack of a leader takes its pending calls with it. */
  dropsCallsOfEndedStream: 9,

  takesQuotaFlag: 10,
  takesForceNewCluster: 11,

  /** The keep-alive stream requires a leader, and is reopened after every error. */
  keepsAliveLikeClientv3: 14,
  /** A leader whose Raft loop has stalled confirms its leadership before it renews or expires a lease. */
  confirmsWhenStalled: 14,
  /** The leader revokes an expired lease as root, so that leases also expire once authentication is on. */
  expiresAsRoot: 14,
  /** The refusal of a timer's flag says where the timers are set. */
  explainsTimerFlags: 14,
});
