/** The steps that are the same for any store on a Raft log: an election, an entry's copies, and a follower's repair. */
import type { Leg } from "../../../../engine/index.ts";
import type { EntryShown } from "../../../../engine/replica/events.ts";
import { campaignAt } from "./incidents/cause-oracle.ts";
import { CAUSE, isCauseOfCampaign, isCauseOfVacancy } from "./incidents/cause-words.ts";
import type { Sent } from "./raft-record.ts";
import { listed } from "./rule.ts";
import { given, type StepRules } from "./steps.ts";
import type { Truth } from "./truth.ts";

export interface RaftProgress<Known extends Truth = Truth> {
  readonly truth: Known;
  /** The two ends of the chain's first leg. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  readonly start: number;
  readonly entry: EntryShown | undefined;
  /** The messages that have left since the chain began. */
  readonly since: readonly Sent[];
  readonly hasArrived: (test: (body: Sent["body"], sent: Sent) => boolean) => boolean;
  readonly isCopied: boolean;
  readonly isCommitted: boolean;
  /** The rest describes a campaign. */
  readonly candidates: readonly string[];
  readonly timedOut: number;
  readonly isTransfer: boolean;
  readonly hasPassedPreVote: boolean;
  readonly hasAsked: boolean;
  readonly hasWon: boolean;
}

/** @param own the entry of a chain that is not a campaign */
export function raftProgress<Known extends Truth>(
  truth: Known,
  first: Leg | undefined,
  own: EntryShown | undefined,
): RaftProgress<Known> {
  const { from, to, cause, start = Infinity } = first ?? {};
  const term = cause?.is === "campaign" ? cause.term : null;
  const since = truth.messages(({ at, releasedAt = at }) => releasedAt >= start);
  const hasWon = truth.traced.some(
    ({ at, process, event }) =>
      at >= start &&
      process === from &&
      event.type === "role-changed" &&
      event.role === "leader" &&
      event.term === term,
  );
  const entry = hasWon ? truth.entries.find((one) => one.term === term) : own;
  const hasArrived: RaftProgress["hasArrived"] = (test) => since.some((one) => one.deliveredAt && test(one.body, one));
  const isCommitted = truth.isCommitted(entry);
  const candidates = truth.traced.flatMap(({ process, event }) =>
    event.type === "role-changed" && event.role === "candidate" && event.term === term ? String(process) : [],
  );
  const asks = truth.messages(({ body }) => body.type === "RequestVote" && body.term === term);
  const successors = new Set(asks.flatMap((one) => ("transfer" in one.body && one.body.transfer ? one.from : [])));
  return {
    truth,
    from,
    to,
    start,
    entry,
    since,
    hasArrived,
    isCommitted,
    isCopied:
      isCommitted ||
      hasArrived((body) => body.type === "AppendEntries" && body.entries.some((one) => truth.entry(one) === entry)),
    candidates,
    timedOut: candidates.length - successors.size,
    isTransfer: successors.has(from ?? "") && first?.kind === "vote-request",
    // A candidate asks for votes only once its own vote is on disk.
    hasPassedPreVote: asks.some((one) => one.from === from && one.at >= start && "pre" in one.body && !one.body.pre),
    hasAsked: hasArrived(
      (body, sent) => body.type === "RequestVote" && !body.pre && body.term === term && sent.from === from,
    ),
    hasWon,
  };
}

const isAck = ({ body, from }: Sent, id: string): boolean =>
  from === id && body.type === "AppendEntriesReply" && !body.rejected;

export const CAUSE_STEP = new RegExp(`(${CAUSE})`);

export function isTrueCause({ truth: { faults, at }, from, start }: RaftProgress, text: string): boolean {
  // These words state a condition, so they must change to the past once it is over.
  const [, ids = "", state] = /(n\d(?:(?:,|,? and) n\d)*) (?:is|are) (down|paused)/.exec(text) ?? [];
  const lasts = (id: string): boolean =>
    state === "down" ? faults.has(id, at, "crash", "stop") : faults.has(id, at, "pause");
  if (state !== undefined && !listed(ids).every(lasts)) return false;
  return from === undefined ? isCauseOfVacancy(faults, at, text) : isCauseOfCampaign(faults, from, start, text);
}

const beganFor = ({ truth, from, start }: RaftProgress, id: string | undefined, rule: string): boolean | null =>
  given(id === from && campaignAt(truth.faults, id ?? "", start)?.why.rule === rule, true);

const RAFT_STEPS: StepRules<RaftProgress> = {
  exact: [
    [
      /(?:a|(n\d)’s) timer runs out/,
      ({ from, isTransfer }, id) => given(id === from && !isTransfer, from !== undefined),
    ],
    [/(\d) timers run out/, ({ timedOut }, count) => given(timedOut >= Number(count), true)],
    [/(?:it|(n\d)) asks for pre-votes/, ({ from, hasPassedPreVote }, id) => given(id === from, hasPassedPreVote)],
    [/(?:a candidate asks|then) for votes/, ({ hasAsked }) => hasAsked],
    [
      /(n\d.*) asks? for votes/,
      ({ from = "", candidates, hasAsked }, ids) =>
        given(
          listed(ids).includes(from) &&
            new Set(listed(ids).filter((id) => candidates.includes(id))).size === listed(ids).length,
          hasAsked,
        ),
    ],
    [/a majority votes/, ({ hasWon }) => hasWon],
    [
      /(?:it|(n\d)) leads, and (?:commits|sends) a no-op/,
      ({ truth, from, hasWon, isCommitted }, id) =>
        given(hasWon ? id === from && truth.member(id)?.role === "leader" : !id, isCommitted),
    ],
    [/waiting for votes/, ({ hasWon }) => given(!hasWon, false)],
    [/the leader copies/, ({ isCopied }) => isCopied],
    [/a majority commits/, ({ isCommitted }) => isCommitted],
    [/waiting for a majority/, ({ isCommitted }) => given(!isCommitted, false)],
  ],
  early: [
    // The first step of an election is over once a member campaigns.
    [CAUSE_STEP, (progress, text) => given(isTrueCause(progress, text), progress.from !== undefined)],
    [/no leader has a quorum/, ({ truth }) => given(truth.leader === undefined, false)],
    [/(n\d) hears no leader/, (progress, id) => beganFor(progress, id, "election-timeout")],
    [/(n\d) is told to time out/, (progress, id) => beganFor(progress, id, "campaign-asked")],
    // A follower may need several copies.
    [
      /the leader sends (n\d) (?:what it missed|a (snapshot))/,
      ({ since, to: follower }, id, snapshot) =>
        given(
          id === follower &&
            since.some(({ to, body }) => to === id && body.type === (snapshot ? "InstallSnapshot" : "AppendEntries")),
          since.some((one) => isAck(one, id)),
        ),
    ],
    [
      /(n\d) confirms it/,
      ({ to, hasArrived }, id) =>
        given(
          id === to,
          hasArrived((_, sent) => isAck(sent, id)),
        ),
    ],
  ],
  setbacks: [
    [/(n\d)’s pre-vote finds no majority/, ({ from, hasPassedPreVote }, id) => id === from && !hasPassedPreVote],
    [/no majority(?:: they will try again| votes for it)/, ({ hasWon }) => !hasWon],
    [/no copy gets through/, ({ isCopied }) => !isCopied],
    [/no majority has confirmed it/, ({ isCommitted }) => !isCommitted],
    [
      /a newer leader’s log lacks it/,
      ({ truth, entry, isCommitted }) => !!entry && !isCommitted && (truth.committed.at(-1)?.term ?? 0) > entry.term,
    ],
  ],
};

/** A store's own rules come first. */
export function withRaftSteps<Progress extends RaftProgress>(own: StepRules<Progress>): StepRules<Progress> {
  return {
    exact: [...own.exact, ...RAFT_STEPS.exact],
    early: [...own.early, ...RAFT_STEPS.early],
    setbacks: [...own.setbacks, ...RAFT_STEPS.setbacks],
  };
}
