/** Runs the transcripts that test majority and joint quorums (go.etcd.io/raft's `quorum` package). */
import { byLengthThenCodeUnits } from "../../../engine/base/compare.ts";
import { jointCommittedIndex, jointVoteResult } from "../../../engine/raft/quorum.ts";
import { type LogIndex, type NodeId, nodeId } from "../../../engine/raft/types.ts";
import { type Argument, integer, memberId, type TranscriptCommand, TranscriptError } from "./transcript.ts";

/** The distinct voters of one majority configuration. */
type MajorityConfig = readonly NodeId[];

export class QuorumTables {
  run({ name, args }: TranscriptCommand): string {
    const incoming = majorityConfigOf(args, "cfg");
    const outgoing = majorityConfigOf(args, "cfgj");
    const voters: MajorityConfig = [...new Set([...incoming, ...outgoing])];
    if (name === "vote") return this.#vote(incoming, outgoing, assignToVoters(voters, args, "votes", voteOf));
    if (name === "committed") return this.#committed(incoming, outgoing, assignToVoters(voters, args, "idx", indexOf));
    return "unknown command";
  }

  #vote(incoming: MajorityConfig, outgoing: MajorityConfig, votes: ReadonlyMap<NodeId, boolean> | string): string {
    if (typeof votes === "string") return votes;
    const resultNames = { won: "VoteWon", lost: "VoteLost", pending: "VotePending" };
    return `${resultNames[jointVoteResult(incoming, outgoing, votes)]}\n`;
  }

  #committed(incoming: MajorityConfig, outgoing: MajorityConfig, acks: ReadonlyMap<NodeId, LogIndex> | string): string {
    if (typeof acks === "string") return acks;
    const matches = (half: MajorityConfig): { readonly match: LogIndex }[] =>
      half.map((id) => ({ match: acks.get(id) ?? 0 }));
    const index = jointCommittedIndex(matches(incoming), matches(outgoing));
    const voters = [...new Set([...incoming, ...outgoing])].sort(byLengthThenCodeUnits);
    return `${table(voters, acks)}${index === Number.POSITIVE_INFINITY ? "∞" : index}\n`;
  }
}

/** Draws a bar for each voter, whose length is the number of voters that acknowledged a lower index. */
function table(voters: MajorityConfig, acks: ReadonlyMap<NodeId, LogIndex>): string {
  const n = voters.length;
  if (n === 0) return "<empty majority quorum>";
  const indexOfVoter = (id: NodeId): LogIndex => acks.get(id) ?? 0;
  const ranked = [...voters].sort((a, b) => indexOfVoter(a) - indexOfVoter(b) || byLengthThenCodeUnits(a, b));
  const bars = new Map<NodeId, number>();
  let bar = 0;
  let before = indexOfVoter(ranked[0] ?? nodeId("0"));
  ranked.forEach((id, position) => {
    if (indexOfVoter(id) > before) bar = position;
    before = indexOfVoter(id);
    bars.set(id, bar);
  });
  const rows = voters.map((id) => {
    const length = bars.get(id) ?? 0;
    const mark = acks.has(id) ? `${"x".repeat(length)}>${" ".repeat(n - length)}` : `?${" ".repeat(n)}`;
    return `${mark} ${String(indexOfVoter(id)).padStart(5)}    (id=${id})\n`;
  });
  return `${" ".repeat(n)}    idx\n${rows.join("")}`;
}

function majorityConfigOf(args: readonly Argument[], key: string): MajorityConfig {
  const values = args.find((arg) => arg.key === key)?.values ?? [];
  if (key === "cfgj" && values.length === 1 && values[0] === "zero") return [];
  return [...new Set(values.map((value) => memberId(value, key)))];
}

/** The numbers that etcd prints for these values. */
const PLACEHOLDERS: Readonly<Record<string, string>> = { _: "0", n: "1", y: "2" };

/** Assigns the values to the voters in order. `_` assigns none. */
function assignToVoters<T>(
  voters: MajorityConfig,
  args: readonly Argument[],
  key: string,
  read: (text: string) => T,
): ReadonlyMap<NodeId, T> | string {
  for (const arg of args)
    if (!["cfg", "cfgj", key].includes(arg.key)) throw new TranscriptError(`unknown option ${arg.raw}`);
  const values = args.find((arg) => arg.key === key)?.values ?? [];
  if (values.length !== voters.length) {
    const names = [...voters].sort(byLengthThenCodeUnits).map((id) => `${BigInt(`0x${id}`)}:{}`);
    const given = values.map((value) => PLACEHOLDERS[value] ?? value);
    return `error: mismatched input (explicit or _) for voters map[${names.join(" ")}]: [${given.join(" ")}]\n`;
  }
  const map = new Map<NodeId, T>();
  voters.forEach((id, i) => {
    const value = values[i];
    if (value !== undefined && value !== "_") map.set(id, read(value));
  });
  return map;
}

function voteOf(text: string): boolean {
  if (text === "y") return true;
  if (text === "n") return false;
  throw new TranscriptError(`a vote is y, n or _, not ${text}`);
}

function indexOf(text: string): LogIndex {
  return integer(text, "an index");
}
