/** From one picture of the fold after the other to the tracks of a film. */
import type { Micros } from "../base/units.ts";
import type { MessageId, ProcessId } from "../sim/command.ts";
import type { LabView } from "../trace/lab-view.ts";
import type { Delta, Flight, LogCell, LogView, MemberView } from "../trace/view.ts";
import { CallsCamera } from "./camera/calls.ts";
import { isCrowded } from "./camera/program-shot.ts";
import { ProgramsCamera } from "./camera/programs.ts";
import { keep, type Reel } from "./camera/reel.ts";
import { StoreCamera } from "./camera/store.ts";
import type { ClusterState, Film, ServerShot, Trip } from "./film.ts";

interface ServerReels {
  readonly id: ProcessId;
  readonly shots: Reel<ServerShot>;
  readonly log: Reel<readonly LogCell[]>;
  readonly timer: Reel<Micros | null>;
}

export class Camera {
  readonly #startsAt: Micros;
  readonly #servers = new Map<ProcessId, ServerReels>();
  readonly #programs: ProgramsCamera;
  readonly #calls = new CallsCamera();
  readonly #store = new StoreCamera();
  readonly #trips = new Map<MessageId, Trip>();
  readonly #cluster: Reel<ClusterState> = [];
  readonly #cuts: Reel<readonly string[]> = [];
  readonly #refusals: Film["refusals"][number][] = [];
  #now: Micros = 0;

  constructor(startsAt: Micros) {
    this.#startsAt = startsAt;
    this.#programs = new ProgramsCamera(startsAt);
  }

  look(picture: Delta, { leader, hasQuorum }: ClusterState): void {
    const { members = [], logs = {}, flights = [], notes = [], cuts = [] } = picture;
    const lab = picture.parts?.lab?.fields as LabView | undefined;
    this.#now = picture.at - this.#startsAt;
    for (const member of members) this.#server(member, isCrowded(lab) ? [] : fromFirst(logs[member.id]));
    for (const flight of flights) if (this.#isShown(flight, lab)) this.#trip(flight);
    for (const { what, at, process: by, figures } of notes)
      if (at === picture.at && what === "vote-refused" && by !== null)
        this.#refusals.push({ at: this.#now, by, rule: String(figures["rule"]) });
    keep(this.#cluster, this.#now, { leader, hasQuorum });
    keep(this.#cuts, this.#now, cuts);
    this.#programs.look(picture);
    if (lab !== undefined) return;
    this.#calls.look(picture, this.#now);
    this.#store.look(picture, this.#now);
  }

  film(): Omit<Film, "endsAt" | "own" | "leftOut"> {
    return {
      servers: [...this.#servers.values()],
      ...this.#programs.film(),
      ...this.#calls.film(),
      ...this.#store.film(),
      trips: [...this.#trips.values()],
      cluster: this.#cluster,
      cuts: this.#cuts,
      refusals: this.#refusals,
    };
  }

  #server({ id, liveness, role, term, ballots, commit, value, timer }: MemberView, log: readonly LogCell[]): void {
    const reels = this.#servers.get(id) ?? { id, shots: [], log: [], timer: [] };
    this.#servers.set(id, reels);
    const votes = Object.values(ballots ?? {}).filter((ballot) => ballot === "granted").length;
    keep(reels.shots, this.#now, { liveness, role, term, votes, commit, value });
    keep(reels.log, this.#now, log);
    if (timer?.kind !== "election" || liveness !== "running") return keep(reels.timer, this.#now, null);
    const setAt = timer.setAt - this.#startsAt;
    if (setAt > (reels.timer.at(-1)?.[0] ?? setAt - 1)) reels.timer.push([setAt, timer.firesAt - timer.setAt]);
  }

  #isShown({ kind, from, to }: Flight, lab: LabView | undefined): boolean {
    if (isCrowded(lab) && kind !== "heartbeat" && !kind.includes("vote")) return false;
    if (kind === "request" || kind === "response")
      return lab === undefined || from === lab.resource?.id || to === lab.resource?.id;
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
    this.#trips.set(id, { ...trip, takes: arrivesAt - this.#startsAt - trip.at, ...(lost !== null && { lost: true }) });
  }
}

const IN_SNAPSHOT: LogCell = { term: 0, kind: "no-op", label: "" };

function fromFirst({ firstIndex, cells }: LogView = { firstIndex: 1, cells: [] }): readonly LogCell[] {
  return [...Array.from({ length: firstIndex - 1 }, () => IN_SNAPSHOT), ...cells];
}
