/**
 * Records the tracks of a replay. Most data is sampled from the view. Lists that the view truncates, such as logs and
 * keys, come from the simulation state and the trace, because claims are checked against the replay.
 */
import type { Micros } from "../base/units.ts";
import { accountIn } from "../systems/all/account.ts";
import type { Fold, ViewSample } from "../run/fold/fold.ts";
import { cellOf } from "../run/fold/logs.ts";
import type { Parts } from "../run/fold/parts.ts";
import type { MessageId, ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { onClock } from "../trace/account.ts";
import type { LabView } from "../trace/lab-view.ts";
import { newestConf } from "../trace/quorum.ts";
import type { Flight, MemberView } from "../trace/view.ts";
import type { TracedLog } from "../verify/raft-log.ts";
import type { State } from "../verify/state.ts";
import { CloseUpRecorder } from "./recorders/close-up.ts";
import { isCrowded } from "./recorders/lab-samples.ts";
import type { LabConfig } from "../labs/config.ts";
import { ProgramsRecorder } from "./recorders/programs.ts";
import { ServersRecorder } from "./recorders/servers.ts";
import { StoreRecorder } from "./recorders/store.ts";
import { appendIfChanged, type TrackWriter } from "./recorders/track-writer.ts";
import type { Plot } from "./story.ts";
import { type ClusterSample, LOG_COLUMNS_MAX, type Replay, type ReplayMessage, type TimeSpan } from "./replay.ts";

/** In a user's own run, a message names this many of its entries. */
const CARRIED_MAX = 3;
/**
 * In a user's own run, this many replication messages are recorded. The first half are recorded as they come, and the
 * rest are spread over the run. A run with more is so long that it plays too fast for them to be drawn.
 */
const ROUTINE_MESSAGES_MAX = 8_000;

export class ReplayRecorder {
  readonly #isDetailed: boolean;
  readonly #isSampled: boolean;
  readonly #startsAt: Micros;
  readonly #servers: ServersRecorder;
  readonly #programs: ProgramsRecorder;
  readonly #closeUp: CloseUpRecorder | undefined;
  readonly #store: StoreRecorder;
  readonly #messages = new Map<MessageId, ReplayMessage>();
  readonly #cluster: TrackWriter<ClusterSample> = [];
  readonly #refusals: Replay["refusals"][number][] = [];
  readonly #own: TimeSpan | undefined;
  #file: ProcessId | undefined;
  #routineMessages = 0;
  #now: Micros = 0;

  /**
   * @param own for a user's own run, the span to record on the story's clock. Earlier events are recorded at its start.
   *   Such a run can be of any length and has no claims to check, so only what the stage can show is recorded.
   */
  constructor(
    parts: Parts,
    lab: LabConfig | undefined,
    startsAt: Micros,
    own?: TimeSpan,
    detail: Pick<Plot, "isDetailed" | "sampling"> = {},
  ) {
    const { isDetailed = false, sampling } = detail;
    this.#isSampled = sampling !== undefined;
    this.#isDetailed = isDetailed;
    this.#own = own;
    this.#startsAt = startsAt;
    this.#servers = new ServersRecorder(
      startsAt,
      sampling ? 0 : own === undefined ? Number.POSITIVE_INFINITY : LOG_COLUMNS_MAX,
      isDetailed,
    );
    this.#programs = new ProgramsRecorder(startsAt, lab);
    const closeUp = parts.closeUp?.();
    this.#closeUp = closeUp && new CloseUpRecorder(closeUp, parts, startsAt);
    this.#store = new StoreRecorder(own !== undefined);
  }

  /** Call this with every event, after `state` has seen it. */
  add(traced: TraceEvent, state: State): void {
    const at = Math.max(this.#own?.from ?? 0, traced.at - this.#startsAt);
    this.#store.add(traced, at, state);
    this.#programs.add(traced);
    this.#closeUp?.add(traced);
  }

  sample(frame: ViewSample, { logs }: State): void {
    const { members, flights, notes } = frame;
    const lab = frame.parts?.lab?.fields as LabView | undefined;
    this.#now = frame.at - this.#startsAt;
    this.#file = lab?.resource?.id;
    const shownLogs = isCrowded(lab) ? undefined : logs;
    this.#servers.sample(this.#now, members, shownLogs);
    for (const flight of flights) if (this.#isShown(flight, lab)) this.#recordMessage(flight, shownLogs, lab);
    for (const { what, at, process: by, figures } of notes)
      if (at === frame.at && what.startsWith("vote-") && by !== null)
        this.#refusals.push({ at: this.#now, by, rule: String(figures["rule"]) });
    appendIfChanged(this.#cluster, this.#now, { hasQuorum: frame.status.hasQuorum, ...unusualConf(members) });
    this.#programs.sample(frame, logs);
    this.#closeUp?.sample(frame.at);
    if (lab === undefined) this.#store.sample(frame, this.#now);
  }

  /** @param fold the fold that was sampled, which has kept the complete account */
  replay(fold: Fold): Omit<Replay, "endsAt" | "userActions" | "leftOut"> {
    return {
      account: onClock(accountIn(fold.keyframe()).account, this.#startsAt, this.#own?.from ?? 0),
      servers: this.#servers.replay(),
      ...this.#programs.replay(),
      ...(this.#closeUp && { closeUp: this.#closeUp.replay() }),
      ...this.#store.replay(),
      messages: [...this.#messages.values()],
      cluster: this.#cluster,
      refusals: this.#refusals,
      ...(this.#isDetailed && { isDetailed: true }),
    };
  }

  #isShown({ kind, from, to }: Flight, lab: LabView | undefined): boolean {
    if (this.#isSampled) return kind.includes("vote");
    if (isCrowded(lab) && kind !== "heartbeat" && !kind.includes("vote")) return false;
    if (kind === "request" || kind === "response")
      return lab === undefined || from === lab.resource?.id || to === lab.resource?.id;
    return kind !== "heartbeat-ok" && this.#servers.has(from) && this.#servers.has(to);
  }

  #recordMessage(flight: Flight, logs: State["logs"] | undefined, lab: LabView | undefined): void {
    const { id, kind, from, to, sentAt, arrivesAt, lost } = flight;
    if (arrivesAt === null) return;
    let message = this.#messages.get(id);
    if (message === undefined) {
      if (!kind.includes("vote") && kind !== "snapshot" && !this.#isWithinBudget(flight)) return;
      const carries = kind === "append" ? this.#labelsIn(flight, logs?.get(from)) : "";
      // The picture of a lock never marks where an append begins.
      const place = kind === "append" && lab === undefined && { after: Number(flight.figures["prevIndex"]) };
      const at = sentAt - this.#startsAt;
      message = { kind, from, to, at, ...(carries !== "" && { carries }), ...place, duration: 0 };
    }
    this.#messages.set(id, {
      ...message,
      ...(to === this.#file && String(flight.figures["value"]).startsWith("read") && { isRead: true }),
      duration: arrivesAt - this.#startsAt - message.at,
      ...(lost !== null && { lost: true }),
    });
  }

  #isWithinBudget({ from, to }: Flight): boolean {
    // The stage of a lock run needs every message to and from the file.
    if (this.#own === undefined || from === this.#file || to === this.#file) return true;
    const progress = Math.min(1, (this.#now - this.#own.from) / Math.max(1, this.#own.to - this.#own.from));
    if (this.#routineMessages >= (ROUTINE_MESSAGES_MAX * (1 + progress)) / 2) return false;
    this.#routineMessages += 1;
    return true;
  }

  #labelsIn({ figures, entryCount }: Flight, log: TracedLog | undefined): string {
    if (log === undefined) return "";
    const named = this.#own === undefined ? entryCount : Math.min(entryCount, CARRIED_MAX);
    const labels = Array.from({ length: named }, (_, i) => {
      const entry = log.at(Number(figures["prevIndex"]) + 1 + i);
      return entry === undefined ? "…" : cellOf(entry).label || "·";
    });
    return [...labels, ...(named < entryCount ? [`+${entryCount - named}`] : [])].join(" ");
  }
}

function unusualConf(members: readonly MemberView[]): Pick<ClusterSample, "conf"> {
  const conf = newestConf(members);
  const isUsual =
    conf.votersOutgoing.length + conf.learners.length === 0 &&
    conf.voters.length === members.length &&
    members.every(({ id }) => conf.voters.includes(id));
  return isUsual ? {} : { conf };
}
