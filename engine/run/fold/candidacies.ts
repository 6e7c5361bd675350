/** Tracks each candidacy and the answer of every voter. A candidacy outlives its election, so that it can be explained. */
import type { Micros } from "../../base/units.ts";
import type { VoteDetails } from "../../raft/events.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import type { Timing } from "../../systems/contract/config.ts";
import { CANDIDACIES_KEPT, type Candidacy, type MemberView, type VoteView } from "../../trace/view.ts";
import { reasonParams } from "./notes.ts";

type VoteRequest = Pick<VoteDetails, "candidate" | "pre" | "askedTerm">;

const NONE = Number.POSITIVE_INFINITY;

export class Candidacies {
  readonly #all: Candidacy[];
  readonly #timeout: Micros;
  /** The id of the earliest candidacy that changed since the last delta. */
  #changedFrom = NONE;
  /** The voters that may have a vote that is not on disk yet. This spares most fsyncs a search. */
  readonly #saving: Set<string>;

  constructor(candidacies: readonly Candidacy[], { tick, electionTicks }: Timing) {
    this.#timeout = tick * electionTicks;
    this.#all = [...candidacies];
    this.#saving = new Set(candidacies.flatMap(({ votes }) => Object.keys(votes)));
  }

  get all(): readonly Candidacy[] {
    return [...this.#all];
  }

  /** Returns the candidacies from the first one that changed since the last call. */
  takeChanges(): readonly Candidacy[] {
    const from = this.#changedFrom;
    this.#changedFrom = NONE;
    return from === NONE ? [] : this.#all.filter(({ id }) => id >= from);
  }

  add(traced: TraceEvent, member: MemberView, event: AnyEvent): void {
    const { at } = traced;
    switch (event.type) {
      case "role-changed": {
        const { rule } = event.why;
        this.#end(member, at, rule === "votes-won" || rule === "pre-votes-won" ? "won" : "lost");
        if (event.role === "candidate") this.#begin(traced, member, event.term, false);
        if (event.role === "pre-candidate") this.#begin(traced, member, event.term + 1, true);
        return;
      }
      case "crashed":
      case "panicked":
      case "retired":
        this.#endSaving(member, "lost");
        return this.#end(member, at, "lost");
      case "vote-cast": {
        const vote = { at, answer: "granted", counted: false, reason: null } as const;
        if (!event.pre) this.#saving.add(member.id);
        return this.#answer(event, member, event.pre ? vote : { ...vote, disk: "saving" });
      }
      case "vote-refused":
        return this.#answer(event, member, { at, answer: "denied", counted: false, reason: reasonParams(event.why) });
      case "vote-ignored": {
        const reason = { ...reasonParams(event.why), ...this.#lateTimer(member, at) };
        return this.#answer(event, member, { at, answer: "ignored", counted: false, reason });
      }
      case "message-ignored": {
        const { message, why } = event;
        if (message.type !== "RequestVote") return;
        const request = { candidate: message.from, pre: message.pre, askedTerm: message.term };
        return this.#answer(request, member, { at, answer: "ignored", counted: false, reason: reasonParams(why) });
      }
      case "votes-tallied":
        return this.#count(member, event.from, event.answer, at);
      default:
        return;
    }
  }

  onSynced(member: MemberView): void {
    this.#endSaving(member, "saved");
  }

  #endSaving({ id }: MemberView, disk: "saved" | "lost"): void {
    if (!this.#saving.delete(id)) return;
    for (const candidacy of this.#all) {
      const vote = candidacy.votes[id];
      if (vote?.disk === "saving")
        this.#update(
          (one) => one === candidacy,
          (one) => withVote(one, id, { ...vote, disk }),
        );
    }
  }

  /** A voter measures the leader's silence with its own timer. This says why that is behind, if it misled the voter. */
  #lateTimer({ timer, fsyncs }: MemberView, at: Micros): { readonly lateBy?: string } {
    if (timer?.kind !== "election" || at - (timer.stop?.restartedAt ?? timer.setAt) <= this.#timeout) return {};
    return { lateBy: timer.stop?.by ?? (fsyncs > 0 ? "disk" : "clock") };
  }

  /** Ends the member's open candidacy, if it has one. */
  #end(member: MemberView, at: Micros, outcome: "won" | "lost"): void {
    this.#update(isOpen(member), (candidacy) => ({ ...candidacy, to: at, outcome }));
  }

  #begin({ id, at }: TraceEvent, { id: candidate, conf }: MemberView, term: number, pre: boolean): void {
    const halves = conf === null ? [] : [conf.voters, conf.votersOutgoing].filter((half) => half.length > 0);
    const votes = { [candidate]: { at, answer: "granted", counted: false, reason: null } } as const;
    this.#all.push({ id, candidate, term, pre, from: at, to: null, outcome: "open", halves, votes });
    if (this.#all.length > CANDIDACIES_KEPT) this.#all.shift();
    this.#changedFrom = Math.min(this.#changedFrom, id);
  }

  /** A duplicated request does not change the voter's first answer. */
  #answer({ candidate, pre, askedTerm }: VoteRequest, voter: MemberView, vote: VoteView): void {
    const id: string = candidate;
    this.#update(
      (one) => one.candidate === id && one.pre === pre && one.term === askedTerm,
      (one) => ((one.votes[voter.id]?.answer ?? "ignored") === "ignored" ? withVote(one, voter.id, vote) : one),
    );
  }

  /** The reply may answer an earlier pre-vote round of the same term, so this round may have no record of it. */
  #count(candidate: MemberView, voter: string, granted: boolean, at: Micros): void {
    const answer = granted ? "granted" : "denied";
    this.#update(isOpen(candidate), (one) => {
      const known = one.votes[voter];
      if (known?.counted === true) return one;
      const vote = known?.answer === answer ? known : ({ at, answer, reason: null } as const);
      return withVote(one, voter, { ...vote, counted: true });
    });
  }

  #update(matches: (candidacy: Candidacy) => boolean, change: (candidacy: Candidacy) => Candidacy): void {
    const i = this.#all.findLastIndex(matches);
    const candidacy = this.#all[i];
    if (candidacy === undefined) return;
    this.#all[i] = change(candidacy);
    this.#changedFrom = Math.min(this.#changedFrom, candidacy.id);
  }
}

function isOpen({ id }: MemberView): (candidacy: Candidacy) => boolean {
  return ({ candidate, outcome }) => candidate === id && outcome === "open";
}

function withVote(candidacy: Candidacy, voter: string, vote: VoteView): Candidacy {
  return { ...candidacy, votes: { ...candidacy.votes, [voter]: vote } };
}
