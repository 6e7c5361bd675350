/** Records each server's state, log and election timer. */
import { byLengthThenCodeUnits } from "../../base/compare.ts";
import type { Micros } from "../../base/units.ts";
import type { EntryShown } from "../../replica/events.ts";
import { cellOf } from "../../run/fold/logs.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LogCell, MemberView } from "../../trace/view.ts";
import type { TracedLog } from "../../verify/raft-log.ts";
import type { LogTail, ServerReplay, ServerSample } from "../replay.ts";
import { appendIfChanged, type TrackWriter } from "./track-writer.ts";

interface ServerTracks {
  readonly id: ProcessId;
  readonly samples: TrackWriter<ServerSample>;
  readonly log: TrackWriter<LogTail>;
  readonly timer: TrackWriter<Micros | null>;
}

export class ServersRecorder {
  readonly #startsAt: Micros;
  readonly #entriesMax: number;
  readonly #isDetailed: boolean;
  readonly #servers = new Map<ProcessId, ServerTracks>();
  readonly #logVersions = new Map<ProcessId, number>();
  /** Every recorded state of a log shares its cells with the others. */
  readonly #cells = new WeakMap<EntryShown, LogCell>();
  #firstAt: Micros | undefined;

  /** @param entriesMax the number of entries to record, from the end of each log */
  constructor(startsAt: Micros, entriesMax: number, isDetailed: boolean) {
    this.#isDetailed = isDetailed;
    this.#startsAt = startsAt;
    this.#entriesMax = entriesMax;
  }

  has(id: ProcessId): boolean {
    return this.#servers.has(id);
  }

  /** @param logs without them, the logs are recorded as empty */
  sample(now: Micros, members: readonly MemberView[], logs?: ReadonlyMap<ProcessId, TracedLog>): void {
    this.#firstAt ??= now;
    for (const member of members) this.#record(now, member, logs?.get(member.id));
    for (const { id, samples } of this.#servers.values()) {
      const last = samples.at(-1)?.[1];
      if (last !== undefined && !members.some((member) => member.id === id))
        appendIfChanged(samples, now, { ...last, isAbsent: true });
    }
  }

  replay(): ServerReplay[] {
    return [...this.#servers.values()].toSorted((a, b) => byLengthThenCodeUnits(a.id, b.id));
  }

  #record(now: Micros, member: MemberView, log?: TracedLog): void {
    const { id, liveness, role, term, ballots, commit, value, timer, votedFor, progress } = member;
    const tracks = this.#servers.get(id) ?? { id, samples: [], log: [], timer: [] };
    this.#servers.set(id, tracks);
    const votes = Object.values(ballots ?? {}).filter((ballot) => ballot === "granted").length;
    const details = this.#isDetailed && progress && { progress: { ...progress } };
    const sample = { liveness, role, term, votes, votedFor, commit, value, ...details };
    const firstAt = this.#firstAt ?? now;
    if (tracks.samples.length === 0 && now > firstAt) tracks.samples.push([firstAt, { ...sample, isAbsent: true }]);
    appendIfChanged(tracks.samples, now, sample);
    const version = log?.version ?? 0;
    if (version !== this.#logVersions.get(id))
      appendIfChanged(tracks.log, now, log === undefined ? { first: 1, cells: [] } : this.#tailOf(log));
    this.#logVersions.set(id, version);
    if (timer?.kind !== "election" || liveness !== "running") return appendIfChanged(tracks.timer, now, null);
    const setAt = timer.setAt - this.#startsAt;
    if (setAt > (tracks.timer.at(-1)?.[0] ?? setAt - 1)) tracks.timer.push([setAt, timer.firesAt - timer.setAt]);
  }

  #tailOf(log: TracedLog): LogTail {
    const first = Math.max(log.firstIndex, log.lastIndex - this.#entriesMax + 1);
    const cells = log.entries(first).map((entry) => {
      const cell = this.#cells.get(entry) ?? cellOf(entry);
      this.#cells.set(entry, cell);
      return cell;
    });
    return { first, cells };
  }
}
