/** Records the lock-lab part of a replay: the client programs and the lock queue. */
import { isEqual } from "../../base/share.ts";
import { present } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import type { ViewSample } from "../../run/fold/fold.ts";
import { backingSystemOf, declarationOf, type LabSystem } from "../../labs/catalog.ts";
import type { LabConfig } from "../../labs/config.ts";
import type { MessageId, ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { SYSTEM_INFO } from "../../systems/all/about.ts";
import { checksTokens, type LabClientView, type LabView } from "../../trace/lab-view.ts";
import type { Flight } from "../../trace/view.ts";
import type { Checker } from "../../verify/checkers/checker.ts";
import { counterChecker } from "../../verify/checkers/counter.ts";
import type { State } from "../../verify/state.ts";
import type { ClientServerMessage, HostSample, ProgramSample, RowSample } from "../lab-replay.ts";
import type { QueueChange, Replay } from "../replay.ts";
import { LineTracker } from "./line-tracker.ts";
import { hostsOf, inCrowd, isCrowded, variablesOf } from "./lab-samples.ts";
import { sampleOf } from "./program-sample.ts";
import { appendIfChanged, type TrackWriter } from "./track-writer.ts";

interface ProgramTracks {
  readonly id: ProcessId;
  readonly observedVariable: string | null;
  readonly samples: TrackWriter<ProgramSample>;
  readonly lines?: TrackWriter<number | null>;
  readonly variables: TrackWriter<Readonly<Record<string, string>>>;
  readonly notifiedAt: Micros[];
  readonly wire: Map<MessageId, ClientServerMessage>;
}

/** Matches messages that only open or close a stream, such as `Watch/Watch` or `RST_STREAM`. They are not recorded. */
const FRAMING = /\/|^[A-Z]+_[A-Z]+$/;

const runsOwnProgram = ({ program }: LabClientView): boolean => declarationOf(program)?.lock.takesSource === true;

export class ProgramsRecorder {
  readonly #startsAt: Micros;
  readonly #programs = new Map<ProcessId, ProgramTracks>();
  readonly #fenced: TrackWriter<boolean> = [];
  readonly #greatestToken: TrackWriter<string | null> = [];
  readonly #hosts: TrackWriter<readonly HostSample[]> = [];
  readonly #row: TrackWriter<RowSample | null> = [];
  readonly #queueChanges: QueueChange[] = [];
  readonly #lineTracker = new LineTracker();
  readonly #counter: Checker | undefined;
  #lab: LabView | undefined;
  #seen: unknown = null;
  #now: Micros = 0;

  constructor(startsAt: Micros, config: LabConfig | undefined) {
    this.#startsAt = startsAt;
    this.#counter = config && counterChecker(() => present(this.#lab, "a sampled lab"), config);
  }

  add(traced: TraceEvent): void {
    this.#lineTracker.add(traced);
    this.#counter?.add?.(traced);
  }

  sample(frame: ViewSample, logs: State["logs"]): void {
    const lab = frame.parts?.lab?.fields as LabView | undefined;
    this.#now = frame.at - this.#startsAt;
    appendIfChanged(this.#fenced, this.#now, lab !== undefined && checksTokens(lab));
    appendIfChanged(this.#greatestToken, this.#now, lab?.resource?.greatest ?? null);
    if (lab === undefined) return;
    if (lab !== this.#lab) this.#recordLab(lab, frame, logs);
    if (isCrowded(lab)) return;
    for (const flight of frame.flights)
      if (flight.from !== lab.resource?.id && flight.to !== lab.resource?.id) this.#recordMessage(flight);
  }

  #recordLab(lab: LabView, frame: ViewSample, logs: State["logs"]): void {
    this.#lab = lab;
    appendIfChanged(this.#hosts, this.#now, hostsOf(lab));
    appendIfChanged(this.#row, this.#now, lab.row === undefined ? null : this.#judged(lab.row));
    const seen = [lab.clients, lab.queue, lab.row];
    if (!isEqual(seen, this.#seen)) for (const client of lab.clients) this.#recordProgram(client, lab, frame, logs);
    this.#seen = seen;
  }

  #judged(row: RowSample): RowSample {
    const result = this.#counter?.result(this.#now);
    return typeof result === "object" ? { ...row, expected: Number(result.figures?.["added"]) } : row;
  }

  replay(): Pick<Replay, "programs" | "fenced" | "greatestToken" | "queueChanges" | "lab"> {
    const lock = this.#lab?.lab as LabSystem | undefined;
    return {
      programs: Array.from(this.#programs.values(), (tracks) => ({ ...tracks, wire: [...tracks.wire.values()] })),
      fenced: this.#fenced,
      greatestToken: this.#greatestToken,
      queueChanges: this.#queueChanges,
      ...(lock !== undefined && {
        lab: {
          system: SYSTEM_INFO[backingSystemOf(lock)].name,
          hosts: this.#hosts,
          row: this.#row,
        },
      }),
    };
  }

  #recordProgram(client: LabClientView, lab: LabView, frame: ViewSample, logs: State["logs"]): void {
    const { id, samples, lines, variables, notifiedAt } = this.#programs.get(client.id) ?? this.#load(client);
    const before = samples.at(-1)?.[1];
    const whole = sampleOf(client, lab, this.#startsAt);
    const sample = isCrowded(lab) ? inCrowd(whole) : whole;
    appendIfChanged(samples, this.#now, sample);
    if (lines !== undefined) appendIfChanged(lines, this.#now, this.#lineTracker.lineOf(id));
    appendIfChanged(variables, this.#now, isCrowded(lab) ? {} : variablesOf(client));
    while (notifiedAt.length < client.notifications) notifiedAt.push(this.#now);
    if (before === undefined || lab.row !== undefined || (before.place === null) === (sample.place === null)) return;
    const isOver = before.lease !== null && before.lease.endsAt <= this.#now;
    this.#onQueueChange(id, sample.place !== null ? "joins" : isOver ? "expires" : "leaves", frame, logs);
  }

  #load(client: LabClientView): ProgramTracks {
    const { id, program } = client;
    const observedVariable = declarationOf(program)?.observedVariable ?? null;
    const tracks: ProgramTracks = {
      id,
      observedVariable,
      samples: [],
      variables: [],
      notifiedAt: [],
      wire: new Map(),
      ...(runsOwnProgram(client) && { lines: [] }),
    };
    this.#programs.set(id, tracks);
    return tracks;
  }

  #recordMessage({ id, kind, from, to, sentAt, arrivesAt, lost, figures }: Flight): void {
    if (arrivesAt === null || (kind !== "request" && kind !== "response")) return;
    const summary = String(figures["value"] ?? "");
    const [word = ""] = summary.split(" ");
    if (FRAMING.test(word)) return;
    (this.#programs.get(from) ?? this.#programs.get(to))?.wire.set(id, {
      at: sentAt - this.#startsAt,
      duration: arrivesAt - sentAt,
      requestName: this.#programs.has(from) ? word : null,
      server: this.#programs.has(from) ? to : from,
      summary,
      ...(lost !== null && { lost: true }),
    });
  }

  /**
   * The queue is read from the server with the highest applied index, so that server's last entry caused the change.
   */
  #onQueueChange(who: ProcessId, what: QueueChange["what"], { members }: ViewSample, logs: State["logs"]): void {
    const { id, applied: index } = members.reduce((most, member) => (member.applied > most.applied ? member : most));
    const term = logs.get(id)?.at(index)?.term ?? 0;
    this.#queueChanges.push({ at: this.#now, index, term, who, what });
  }
}
