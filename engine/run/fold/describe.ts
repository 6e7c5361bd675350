/** Labels Raft messages and TCP segments for display. Each system labels its own payloads. */
import { unreachable } from "../../base/assert.ts";
import type { Message } from "../../raft/types.ts";
import type { ServiceMessage } from "../../replica/replica.ts";
import type { TcpSegment } from "../../bus/events.ts";
import { type Described, type DescribeData, plain } from "../../systems/contract/describe.ts";

const SHOWN_ENTRIES = 8;

export function describeMessage(message: Message | ServiceMessage, describeData: DescribeData): Described {
  if (message.type === "service") return describeData(message.data);

  const { term } = message;
  switch (message.type) {
    case "RequestVote":
      return plain(message.pre ? "pre-vote-request" : "vote-request", term, {
        term,
        lastTerm: message.last.term,
        lastIndex: message.last.index,
      });
    case "RequestVoteReply":
      return plain(message.granted ? "vote-granted" : "vote-refused", term, { term });
    case "AppendEntries":
      return {
        kind: "append",
        term,
        entryTerms: message.entries.slice(0, SHOWN_ENTRIES).map((entry) => entry.term),
        entryCount: message.entries.length,
        figures: {
          term,
          prevTerm: message.prev.term,
          prevIndex: message.prev.index,
          count: message.entries.length,
          commit: message.leaderCommit,
        },
      };
    case "AppendEntriesReply":
      return message.rejected
        ? plain("append-refused", term, {
            term,
            index: message.index,
            hintTerm: message.hint.term,
            hintIndex: message.hint.index,
          })
        : plain("append-ok", term, { term, index: message.index });
    case "Heartbeat":
      return plain("heartbeat", term, { term, commit: message.leaderCommit });
    case "HeartbeatReply":
      return plain("heartbeat-ok", term, { term });
    case "InstallSnapshot":
      return plain("snapshot", term, {
        term,
        lastTerm: message.snapshot.last.term,
        lastIndex: message.snapshot.last.index,
      });
    case "TimeoutNow":
      return plain("timeout-now", term, { term });
    case "ForwardProposal":
      return { ...plain("forward", term, { count: message.entries.length }), entryCount: message.entries.length };
    case "ForwardTransfer":
      return plain("forward", term, { count: 0 });
    case "ReadIndex":
      return plain("read-index", term, {});
    case "ReadIndexReply":
      return plain("read-index-ok", term, { index: message.index });
    default:
      return unreachable(message);
  }
}

export function describeSegment(segment: TcpSegment, describeData: DescribeData): Described {
  switch (segment.part) {
    case "open":
    case "accept":
    case "keep-alive":
    case "ack":
      return plain("connect", 0, { part: segment.part });
    case "close":
    case "reset":
    case "refuse":
      return plain("close", 0, { part: segment.part });
    case "data":
      return describeData(segment.data);
    default:
      return unreachable(segment);
  }
}
