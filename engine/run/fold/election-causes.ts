/**
 * Decides why each election began, from what happened to the heartbeats that its candidate missed.
 *
 * The settings never decide: a slow disk that is not syncing causes nothing. A candidate's silence begins when the last
 * message that it got from the leader was sent. A cause is named only if one or two obstacles cover that silence.
 */
import { isEqual } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";
import { linkKey, type ProcessId } from "../../bus/command.ts";
import type { AnyEvent, LossReason, TraceEvent } from "../../bus/events.ts";
import type { Reason } from "../../raft/events.ts";
import type { Message } from "../../raft/types.ts";
import { causeAt, type ElectionCause, type Obstacle, type ObstacleKind } from "../../trace/election-cause.ts";
import { linked } from "../../trace/quorum.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";
import type { MemberView } from "../../trace/view.ts";
import type { Candidacies } from "./candidacies.ts";
import type { Conditions } from "./conditions.ts";
import type { FlightState } from "./flights.ts";
import { type Gap, Gaps, type GapsState } from "./gaps.ts";
import type { MemberViews } from "./members.ts";
import type { StallTimes } from "./stalls.ts";
import type { Statuses } from "./statuses.ts";

/** The latest leadership. */
interface Leadership {
  readonly leader: ProcessId;
  readonly term: number;
  readonly from: Micros;
  /** Why the leader has stopped leading. No heartbeat is due after that. */
  readonly end: Obstacle | null;
}

export interface ElectionCausesState {
  readonly all: readonly ElectionCause[];
  readonly gaps: GapsState;
  readonly leadership: Leadership | null;
  /** When each member's silence began: the leader's last message to reach it was sent then, or the member started. */
  readonly silentSince: Readonly<Record<string, Micros>>;
  readonly hasLateVotes: boolean;
}

export const NO_CAUSES: ElectionCausesState = {
  all: [],
  gaps: {},
  leadership: null,
  silentSince: {},
  hasLateVotes: false,
};

export interface CauseSources {
  readonly conditions: Conditions;
  readonly members: MemberViews;
  readonly statuses: Statuses;
  readonly candidacies: Candidacies;
}

/** In heartbeat intervals. The next heartbeat was not due for one, and the last may still be on its way. */
const UNCOVERED_MAX = 2.5;
const LOSSES: Readonly<Partial<Record<LossReason, ObstacleKind>>> = { cut: "cut", loss: "loss", dropped: "loss" };
const CARRIES_HEARTBEATS: ReadonlySet<string> = new Set([
  "Heartbeat",
  "HeartbeatReply",
  "AppendEntries",
  "AppendEntriesReply",
]);

export class ElectionCauses {
  readonly kept: TrackedMap<number, ElectionCause>;
  readonly #sources: CauseSources;
  readonly #times: StallTimes;
  readonly #limit: number;
  readonly #gaps: Gaps;
  readonly #silentSince: Record<string, Micros>;
  #leadership: Leadership | null;
  #hasLateVotes: boolean;

  constructor(state: ElectionCausesState, sources: CauseSources, times: StallTimes, limit: number) {
    this.kept = new TrackedMap(state.all);
    this.#sources = sources;
    this.#times = times;
    this.#limit = limit;
    this.#gaps = new Gaps(state.gaps, times.heartbeat);
    this.#silentSince = { ...state.silentSince };
    this.#leadership = state.leadership;
    this.#hasLateVotes = state.hasLateVotes;
  }

  state(): ElectionCausesState {
    return {
      all: this.kept.all(),
      gaps: this.#gaps.state(),
      leadership: this.#leadership,
      silentSince: { ...this.#silentSince },
      hasLateVotes: this.#hasLateVotes,
    };
  }

  onSend({ process, at }: TraceEvent, sent: FlightState["event"]): void {
    const from = process as ProcessId;
    const { lost, arrivesAt } = sent;
    if (lost !== null) this.onLoss({ from, sentAt: at, heldAt: null, event: sent }, lost);
    else if (arrivesAt !== null && 2 * (arrivesAt - at) >= this.#times.electionTimeout && carriesHeartbeat(sent))
      this.#gaps.addMessage(from, sent.to, "latency", { sentAt: at, takes: arrivesAt - at });
  }

  onLoss(flight: FlightState | undefined, why: LossReason): void {
    const kind = LOSSES[why];
    if (kind !== undefined && flight !== undefined && carriesHeartbeat(flight.event))
      this.#gaps.addMessage(flight.from, flight.event.to, kind, { sentAt: flight.sentAt, takes: 0 });
  }

  onArrival(flight: FlightState | undefined, at: Micros): void {
    if (flight?.event.segment !== null) return;
    const { from, sentAt, event } = flight;
    const { to } = event;
    const message = event.body as Message;
    if (message.type === "RequestVoteReply") return this.#onVote(message, to, at);
    if (from !== this.#leadership?.leader || (message.type !== "Heartbeat" && message.type !== "AppendEntries")) return;
    // A member with a higher term does not restart its timer for this message.
    if (sentAt > (this.#silentSince[to] ?? 0) && message.term >= (this.#sources.members.draft(to)?.term ?? 0))
      this.#silentSince[to] = sentAt;
  }

  /** Call whenever the running fsyncs may have changed. */
  updateDisks(at: Micros): void {
    const { conditions, members } = this.#sources;
    const { syncs } = conditions.view.slow;
    for (const { id } of members.all())
      this.#gaps.set(id, "disk", syncs.some((sync) => sync.id === id && sync.isSilent) ? "disk" : null, at);
  }

  /** Call after an event of a member or of the network has updated the status. */
  add(traced: TraceEvent): void {
    const { process, event } = traced;
    if (event.type === "founded") this.#leadership = null;
    if (process === null) return event.type === "cut" ? this.#noteVacancy(traced) : undefined;
    if (event.type === "election-started") return this.#onCampaign(traced, process, event.why);
    this.#addLeadership(traced, process);
    // A leader that had lost its quorum before it stepped down has left the cluster without one since then.
    const hasSteppedDown =
      event.type === "role-changed" && event.from === "leader" && this.#sources.statuses.view.since === traced.at;
    if (this.#addLife(traced, process) || hasSteppedDown) this.#noteVacancy(traced);
  }

  /** @returns whether the member has fallen silent */
  #addLife({ event, at }: TraceEvent, member: ProcessId): boolean {
    if (event.type === "booted") this.#silentSince[member] = at;
    const kind = lifeAfter(event);
    if (kind === undefined) return false;
    this.#gaps.set(member, "life", kind, at);
    if (kind !== null && kind !== "pause") this.#end(member, { kind, at, others: [], ...this.#siteOf([member]) });
    return kind !== null;
  }

  #addLeadership({ event, at }: TraceEvent, member: ProcessId): void {
    if (event.type === "role-changed" && event.role === "leader") {
      this.#leadership = { leader: member, term: event.term, from: at, end: null };
      this.#hasLateVotes = false;
    }
    if (member !== this.#leadership?.leader || this.#leadership.end !== null) return;
    if (event.type === "step-down") {
      const silent = event.why.voters.filter((id) => id !== (member as string) && !event.why.active.includes(id));
      this.#end(member, this.#lostQuorum(member, silent as string[] as ProcessId[], at));
    } else if (event.type === "higher-term-seen") this.#end(member, this.#higherTerm(event.message, at));
    else if (event.type === "conf-switched" && isOutside(member, event.conf))
      this.#end(member, { kind: "removed", at, others: [] });
  }

  #end(member: ProcessId, end: Obstacle): void {
    if (member === this.#leadership?.leader && this.#leadership.end === null)
      this.#leadership = { ...this.#leadership, end };
  }

  /** An answer is missing if the voter was silent, or if a link failed in either direction. */
  #lostQuorum(leader: ProcessId, silent: readonly ProcessId[], at: Micros): Obstacle {
    const since = at - this.#times.electionTimeout;
    const reasons = silent.flatMap((id): (Gap | undefined)[] => {
      const own = this.#gaps.openIn(id, "life");
      const gaps = own
        ? [own]
        : [...this.#gaps.between(id, leader, since, at), ...this.#gaps.onLink(leader, id, since)];
      return gaps.length === 0 ? [undefined] : gaps;
    });
    const [first] = reasons;
    const isOne = first !== undefined && reasons.every((gap) => gap?.kind === first.kind);
    return {
      kind: "lost-quorum",
      at,
      others: silent,
      ...(isOne && { because: kindOf(first) }),
      ...this.#siteOf(silent),
    };
  }

  /** A site is a cause only if all these members went down in its loss. */
  #siteOf(members: readonly ProcessId[]): Pick<Obstacle, "site"> {
    const sites = new Set(members.map((id) => this.#sources.statuses.faultOf(id)?.site));
    const [site] = sites;
    return site !== undefined && sites.size === 1 ? { site } : {};
  }

  /** The term may come with a voter's answer, so the member that raised it is its first candidate. */
  #higherTerm({ term, from }: Message, at: Micros): Obstacle {
    const { candidacies, conditions } = this.#sources;
    const raiser =
      candidacies.all.find((one) => one.term === term && !one.pre)?.candidate ?? (from as string as ProcessId);
    const cause = causeAt(this.kept.values(), at, raiser);
    const [first] = cause === undefined || cause.at < (this.#leadership?.from ?? 0) ? [] : cause.obstacles;
    const isBack = first?.kind === "cut" && linked(new Set(conditions.view.cuts), raiser, cause?.leader ?? raiser);
    if (isBack) return { kind: "return", at, others: [raiser] };
    return { kind: "higher-term", at, others: [raiser], ...(first && { because: kindAndTime(first) }) };
  }

  #onVote({ granted, pre, term }: Message & { type: "RequestVoteReply" }, candidate: ProcessId, at: Micros): void {
    if (!granted || pre || term <= (this.#leadership?.term ?? 0)) return;
    const own = this.#sources.candidacies.all.findLast(
      (one) => one.candidate === candidate && one.term === term && !one.pre,
    );
    this.#hasLateVotes ||= own?.outcome === "lost" && at - own.from >= this.#times.electionTimeout;
  }

  #onCampaign(traced: TraceEvent, candidate: ProcessId, { rule }: Reason): void {
    if (rule === "pre-votes-won") return;
    if (rule === "election-timeout") this.#put(traced, candidate, "silence", this.#obstacles(candidate, traced.at));
    else this.#put(traced, candidate, rule === "leadership-transfer" ? "handover" : "asked", []);
  }

  #obstacles(candidate: ProcessId, at: Micros): readonly Obstacle[] {
    if (this.#leadership === null) return [];
    const { leader, from, end } = this.#leadership;
    // A member that returns with a higher term had long been silent, but the others had a leader until then.
    if (end !== null && (candidate === leader || end.kind === "return")) return [end];
    const since = Math.max(from - 1, this.#silentSince[candidate] ?? 0);
    const until = end?.at ?? at;
    const gaps = this.#gaps.between(leader, candidate, since, until).filter((gap) => gap.from < until);
    if (uncovered(gaps, since, until) > UNCOVERED_MAX * this.#times.heartbeat) return [];
    const found = gaps
      .filter(({ kind }, i) => gaps.findIndex((gap) => gap.kind === kind) === i)
      .map(
        (gap): Obstacle => ({
          ...kindOf(gap),
          at: gap.from,
          others: gap.kind === "cut" ? this.#cutFrom(leader, candidate) : [],
        }),
      );
    // A leader that steps down because of the silence itself is no second cause.
    const isEffect =
      found.length > 0 && (end?.kind === "higher-term" || found.some(({ kind }) => kind === end?.because?.kind));
    const all = end === null || isEffect ? found : [...found, end];
    return all.length > 2 ? [] : all;
  }

  /** The voters that cannot hear the leader, or none if that is true of all. */
  #cutFrom(leader: ProcessId, candidate: ProcessId): ProcessId[] {
    const { members, conditions } = this.#sources;
    const voters = (members.draft(candidate)?.conf?.voters ?? []).filter((id) => id !== leader);
    const deaf = voters.filter(
      (to) => to === candidate || conditions.view.cuts.includes(linkKey({ from: leader, to })),
    );
    return deaf.length === voters.length && voters.length > 1 ? [] : deaf;
  }

  /** Until a timer runs out, only the faults that take a leader away at once are certain. */
  #noteVacancy(traced: TraceEvent): void {
    const { statuses, members } = this.#sources;
    const leader = members.all().find(({ id }) => id === this.#leadership?.leader);
    if (statuses.view.leader !== null || leader === undefined) return;
    const obstacle = this.#leadership?.end ?? this.#standingObstacle(leader, traced.at);
    this.#put(traced, null, "silence", obstacle ? [obstacle] : []);
  }

  #standingObstacle({ id: leader, conf }: MemberView, at: Micros): Obstacle | undefined {
    const pause = this.#gaps.openIn(leader, "life");
    if (pause !== undefined) return { kind: pause.kind, at: pause.from, others: [] };
    const cuts = new Set(this.#sources.conditions.view.cuts);
    const voters = (conf?.voters ?? []).filter((id) => id !== leader);
    if (voters.every((to) => cuts.has(linkKey({ from: leader, to })))) return { kind: "cut", at, others: [] };
    const kindOfVoter = (id: ProcessId): ObstacleKind | undefined =>
      this.#gaps.openIn(id, "life")?.kind ?? (linked(cuts, leader, id) ? undefined : "cut");
    const others = voters.filter(kindOfVoter);
    if (2 * others.length <= voters.length) return undefined;
    const [kind, other] = new Set(others.map(kindOfVoter));
    return { kind: "lost-quorum", at, others, ...(kind && !other && { because: { kind } }), ...this.#siteOf(others) };
  }

  #put(
    { id, at }: TraceEvent,
    candidate: ProcessId | null,
    is: ElectionCause["is"],
    obstacles: readonly Obstacle[],
  ): void {
    const { leader = null, from = 0 } = this.#leadership ?? {};
    const cause = { candidate, leader, is, obstacles, hasLateVotes: this.#hasLateVotes };
    const last = this.kept.all().findLast((one) => one.candidate === candidate);
    if (last !== undefined && last.at > from && isEqual(last, { id: last.id, at: last.at, ...cause })) return;
    this.kept.put({ id, at, ...cause });
    this.kept.limit(this.#limit);
  }
}

const carriesHeartbeat = ({ segment, body }: FlightState["event"]): boolean =>
  segment === null && CARRIES_HEARTBEATS.has((body as Message).type);

/** What silences a member after this event. Null if nothing does any more, and undefined if the event changes nothing. */
function lifeAfter(event: AnyEvent): ObstacleKind | null | undefined {
  if (event.type === "crashed") return event.isExit ? "stop" : "crash";
  if (event.type === "panicked") return "crash";
  if (event.type === "retired") return "removed";
  if (event.type === "paused") return "pause";
  return event.type === "booted" || event.type === "resumed" ? null : undefined;
}

const isOutside = (
  member: string,
  { voters, votersOutgoing }: { voters: readonly string[]; votersOutgoing: readonly string[] },
): boolean => !voters.includes(member) && !votersOutgoing.includes(member);

const kindAndTime = ({ kind, takes }: Pick<Obstacle, "kind" | "takes">): Pick<Obstacle, "kind" | "takes"> =>
  kind === "latency" && takes !== undefined ? { kind, takes } : { kind };

const kindOf = ({ kind, last }: Gap): Pick<Obstacle, "kind" | "takes"> =>
  kindAndTime({ kind, takes: last?.takes ?? 0 });

/** The time between `since` and `until` that no gap explains. */
function uncovered(gaps: readonly Gap[], since: Micros, until: Micros): Micros {
  let [reached, sum] = [since, 0];
  for (const { from, to } of gaps) {
    sum += Math.max(0, from - reached);
    reached = Math.max(reached, to ?? until);
  }
  return sum + Math.max(0, until - reached);
}
