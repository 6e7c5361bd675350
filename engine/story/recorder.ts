/**
 * Records the tracks of a replay. Most data is sampled from the view. Lists that the view truncates, such as logs, keys
 * and client calls, come from the simulation state and the trace, because claims are checked against the replay.
 */
import type { Micros } from "../base/units.ts";
import type { EntryShown } from "../replica/events.ts";
import { cellOf } from "../scenario/fold/logs.ts";
import type { MessageId, ProcessId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LabView } from "../trace/lab-view.ts";
import type { Delta, Flight, LogCell, MemberView } from "../trace/view.ts";
import type { TracedLog } from "../verify/raft-log.ts";
import type { State } from "../verify/state.ts";
import { CallsRecorder } from "./recorders/calls.ts";
import { isCrowded } from "./recorders/program-sample.ts";
import { ProgramsRecorder } from "./recorders/programs.ts";
import { StoreRecorder } from "./recorders/store.ts";
import { appendIfChanged, type TrackWriter } from "./recorders/track-writer.ts";
import type { ClusterSample, Replay, ReplayMessage, ServerSample } from "./replay.ts";

interface ServerTracks {
  readonly id: ProcessId;
  readonly samples: TrackWriter<ServerSample>;
  readonly log: TrackWriter<readonly LogCell[]>;
  readonly timer: TrackWriter<Micros | null>;
}

export class ReplayRecorder {
  readonly #startsAt: Micros;
  readonly #servers = new Map<ProcessId, ServerTracks>();
  readonly #programs: ProgramsRecorder;
  readonly #calls = new CallsRecorder();
  readonly #store = new StoreRecorder();
  readonly #messages = new Map<MessageId, ReplayMessage>();
  readonly #cluster: TrackWriter<ClusterSample> = [];
  readonly #cuts: TrackWriter<readonly string[]> = [];
  readonly #refusals: Replay["refusals"][number][] = [];
  readonly #logVersions = new Map<ProcessId, number>();
  /** Every recorded state of a log shares its cells with the others. */
  readonly #cells = new WeakMap<EntryShown, LogCell>();
  readonly #beginsAt: Micros;
  #now: Micros = 0;

  /** @param beginsAt the replay's first instant, on the story's clock. Earlier events are recorded at that instant. */
  constructor(startsAt: Micros, beginsAt: Micros = 0) {
    this.#beginsAt = beginsAt;
    this.#startsAt = startsAt;
    this.#programs = new ProgramsRecorder(startsAt);
  }

  /** Call this with every event, after `state` has seen it. */
  add(traced: TraceEvent, state: State): void {
    const at = Math.max(this.#beginsAt, traced.at - this.#startsAt);
    this.#calls.add(traced, at);
    this.#store.add(traced, at, state);
  }

  sample(frame: Delta, { leader, hasQuorum, logs }: State): void {
    const { members = [], flights = [], notes = [], cuts = [] } = frame;
    const lab = frame.parts?.lab?.fields as LabView | undefined;
    this.#now = frame.at - this.#startsAt;
    for (const member of members) this.#recordServer(member, isCrowded(lab) ? undefined : logs.get(member.id));
    for (const flight of flights) if (this.#isShown(flight, lab)) this.#recordMessage(flight);
    for (const { what, at, process: by, figures } of notes)
      if (at === frame.at && what === "vote-refused" && by !== null)
        this.#refusals.push({ at: this.#now, by, rule: String(figures["rule"]) });
    appendIfChanged(this.#cluster, this.#now, { leader, hasQuorum });
    appendIfChanged(this.#cuts, this.#now, cuts);
    this.#programs.sample(frame, logs);
    if (lab === undefined) this.#store.sample(frame, this.#now);
  }

  replay(): Omit<Replay, "endsAt" | "userActions" | "leftOut"> {
    return {
      servers: [...this.#servers.values()],
      ...this.#programs.replay(),
      ...this.#calls.replay(this.#now),
      ...this.#store.replay(),
      messages: [...this.#messages.values()],
      cluster: this.#cluster,
      cuts: this.#cuts,
      refusals: this.#refusals,
    };
  }

  #recordServer(
    { id, liveness, role, term, ballots, commit, value, timer }: MemberView,
    log: TracedLog | undefined,
  ): void {
    const tracks = this.#servers.get(id) ?? { id, samples: [], log: [], timer: [] };
    this.#servers.set(id, tracks);
    const votes = Object.values(ballots ?? {}).filter((ballot) => ballot === "granted").length;
    appendIfChanged(tracks.samples, this.#now, { liveness, role, term, votes, commit, value });
    const version = log?.version ?? 0;
    if (version !== this.#logVersions.get(id))
      appendIfChanged(tracks.log, this.#now, log === undefined ? [] : this.#cellsOf(log));
    this.#logVersions.set(id, version);
    if (timer?.kind !== "election" || liveness !== "running") return appendIfChanged(tracks.timer, this.#now, null);
    const setAt = timer.setAt - this.#startsAt;
    if (setAt > (tracks.timer.at(-1)?.[0] ?? setAt - 1)) tracks.timer.push([setAt, timer.firesAt - timer.setAt]);
  }

  #cellsOf(log: TracedLog): LogCell[] {
    const cells = log.entries().map((entry) => {
      const cell = this.#cells.get(entry) ?? cellOf(entry);
      this.#cells.set(entry, cell);
      return cell;
    });
    return [...Array.from({ length: log.firstIndex - 1 }, () => IN_SNAPSHOT), ...cells];
  }

  #isShown({ kind, from, to }: Flight, lab: LabView | undefined): boolean {
    if (isCrowded(lab) && kind !== "heartbeat" && !kind.includes("vote")) return false;
    if (kind === "request" || kind === "response")
      return lab === undefined || from === lab.resource?.id || to === lab.resource?.id;
    return kind !== "heartbeat-ok" && this.#servers.has(from) && this.#servers.has(to);
  }

  #recordMessage({ id, kind, from, to, sentAt, arrivesAt, lost, entryCount, figures }: Flight): void {
    if (arrivesAt === null) return;
    const first = Number(figures["prevIndex"]);
    const log = kind === "append" ? this.#servers.get(from)?.log.at(-1)?.[1] : undefined;
    const carries =
      log
        ?.slice(first, first + entryCount)
        .map(({ label }) => label || "·")
        .join(" ") ?? "";
    const message = this.#messages.get(id) ?? {
      kind,
      from,
      to,
      at: sentAt - this.#startsAt,
      ...(carries !== "" && { carries }),
    };
    this.#messages.set(id, {
      ...message,
      duration: arrivesAt - this.#startsAt - message.at,
      ...(lost !== null && { lost: true }),
    });
  }
}

const IN_SNAPSHOT: LogCell = { term: 0, kind: "no-op", label: "" };
