/** From one picture of the fold after the other to the tracks of a film. */
import type { Micros } from "../base/units.ts";
import type { MessageId, ProcessId } from "../sim/command.ts";
import type { LabClientView, LabView, ResourceWrite } from "../trace/lab-view.ts";
import type { Delta, Flight, LogCell, MemberView } from "../trace/view.ts";
import type { Film, LineEntry, ProgramShot, ServerShot, Trip } from "./film.ts";

type Reel<Value> = (readonly [Micros, Value])[];

interface ServerReels {
  readonly id: ProcessId;
  readonly shots: Reel<ServerShot>;
  readonly log: Reel<readonly LogCell[]>;
  readonly timer: Reel<Micros | null>;
}

export class Camera {
  readonly #startsAt: Micros;
  readonly #servers = new Map<ProcessId, ServerReels>();
  readonly #programs = new Map<ProcessId, Reel<ProgramShot>>();
  readonly #trips = new Map<MessageId, Trip>();
  readonly #writes = new Map<number, ResourceWrite>();
  readonly #cuts: Reel<readonly string[]> = [];
  readonly #fenced: Reel<boolean> = [];
  readonly #line: LineEntry[] = [];
  readonly #refusals: Film["refusals"][number][] = [];
  #now: Micros = 0;

  constructor(startsAt: Micros) {
    this.#startsAt = startsAt;
  }

  look(picture: Delta): void {
    const { members = [], logs = {}, flights = [], notes = [], cuts = [] } = picture;
    const lab = picture.parts?.lab?.fields as LabView | undefined;
    this.#now = picture.at - this.#startsAt;
    for (const member of members) this.#server(member, logs[member.id]?.cells ?? []);
    for (const flight of flights) if (this.#isShown(flight, lab?.resource?.id)) this.#trip(flight);
    for (const { what, at, process: by, figures } of notes)
      if (at === picture.at && what === "vote-refused" && by !== null)
        this.#refusals.push({ at: this.#now, by, rule: String(figures["rule"]) });
    this.#keep(this.#cuts, cuts);
    this.#keep(this.#fenced, lab?.resource?.fenced ?? false);
    if (lab === undefined) return;
    for (const client of lab.clients) this.#program(client, lab, members);
    for (const write of lab.resource?.writes ?? [])
      this.#writes.set(write.event, { ...write, at: write.at - this.#startsAt });
  }

  film(): Omit<Film, "endsAt" | "own" | "leftOut"> {
    return {
      servers: [...this.#servers.values()],
      programs: Array.from(this.#programs, ([id, shots]) => ({ id, shots })),
      trips: [...this.#trips.values()],
      writes: [...this.#writes.values()],
      cuts: this.#cuts,
      fenced: this.#fenced,
      line: this.#line,
      refusals: this.#refusals,
    };
  }

  /** If it is another than the last. */
  #keep<Value>(reel: Reel<Value>, value: Value): void {
    if (JSON.stringify(reel.at(-1)?.[1]) !== JSON.stringify(value)) reel.push([this.#now, value]);
  }

  #server({ id, liveness, role, term, ballots, commit, value, timer }: MemberView, log: readonly LogCell[]): void {
    const reels = this.#servers.get(id) ?? { id, shots: [], log: [], timer: [] };
    this.#servers.set(id, reels);
    const votes = Object.values(ballots ?? {}).filter((ballot) => ballot === "granted").length;
    this.#keep(reels.shots, { liveness, role, term, votes, commit, value });
    this.#keep(reels.log, log);
    if (timer?.kind !== "election" || liveness !== "running") return this.#keep(reels.timer, null);
    const setAt = timer.setAt - this.#startsAt;
    if (setAt > (reels.timer.at(-1)?.[0] ?? setAt - 1)) reels.timer.push([setAt, timer.firesAt - timer.setAt]);
  }

  #isShown({ kind, from, to }: Flight, file: ProcessId | undefined): boolean {
    if (from === file || to === file) return kind === "request" || kind === "response";
    return kind !== "heartbeat-ok" && this.#servers.has(from) && this.#servers.has(to);
  }

  #trip({ id, kind, from, to, sentAt, arrivesAt, lost, entryCount, figures }: Flight): void {
    if (arrivesAt === null) return;
    const first = Number(figures["prevIndex"]);
    const log = kind === "append" ? this.#servers.get(from)?.log.at(-1)?.[1] : undefined;
    const carries =
      log
        ?.slice(first, first + entryCount)
        .map(({ label }) => label || "·")
        .join(" ") ?? "";
    const trip = this.#trips.get(id) ?? {
      kind,
      from,
      to,
      at: sentAt - this.#startsAt,
      ...(carries !== "" && { carries }),
    };
    this.#trips.set(id, { ...trip, takes: arrivesAt - sentAt, ...(lost !== null && { lost: true }) });
  }

  #program(
    { id, liveness, state, believes, token, threads }: LabClientView,
    { queue }: LabView,
    members: readonly MemberView[],
  ): void {
    const reel = this.#programs.get(id) ?? [];
    this.#programs.set(id, reel);
    const before = reel.at(-1)?.[1];
    const found = queue.findIndex(({ client }) => client === id);
    const place = found < 0 ? null : found;
    const { expiresAt = null, span = null } = queue[found] ?? {};
    const lease = expiresAt === null || span === null ? null : { endsAt: expiresAt - this.#startsAt, span };
    const step = threads.find(({ name }) => name === "main")?.step ?? null;
    this.#keep(reel, { liveness, state, believes, token, step, place, lease });
    if (before === undefined || (before.place === null) === (place === null)) return;
    const isOver = before.lease !== null && before.lease.endsAt <= this.#now;
    this.#lineChanged(id, place !== null ? "joins" : isOver ? "expires" : "leaves", members);
  }

  /** The line is as the server has it that has applied most, so it was changed by that one's last entry. */
  #lineChanged(who: ProcessId, what: LineEntry["what"], members: readonly MemberView[]): void {
    const { id, applied: index } = members.reduce((most, member) => (member.applied > most.applied ? member : most));
    const term = this.#servers.get(id)?.log.at(-1)?.[1][index - 1]?.term ?? 0;
    this.#line.push({ at: this.#now, index, term, who, what });
  }
}
