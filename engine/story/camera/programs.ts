/** Films a lab: its programs, their line for the lock, and their file. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { LabClientView, LabView, ResourceWrite } from "../../trace/lab-view.ts";
import type { Delta } from "../../trace/view.ts";
import type { Film, LineEntry, ProgramShot } from "../film.ts";
import { keep, type Reel } from "./reel.ts";

export class ProgramsCamera {
  readonly #startsAt: Micros;
  readonly #programs = new Map<ProcessId, Reel<ProgramShot>>();
  readonly #writes = new Map<number, ResourceWrite>();
  readonly #fenced: Reel<boolean> = [];
  readonly #line: LineEntry[] = [];
  #now: Micros = 0;

  constructor(startsAt: Micros) {
    this.#startsAt = startsAt;
  }

  look(picture: Delta): void {
    const lab = picture.parts?.lab?.fields as LabView | undefined;
    this.#now = picture.at - this.#startsAt;
    keep(this.#fenced, this.#now, lab?.resource?.fenced ?? false);
    if (lab === undefined) return;
    for (const client of lab.clients) this.#program(client, lab, picture);
    for (const write of lab.resource?.writes ?? [])
      this.#writes.set(write.event, { ...write, at: write.at - this.#startsAt });
  }

  film(): Pick<Film, "programs" | "writes" | "fenced" | "line"> {
    return {
      programs: Array.from(this.#programs, ([id, shots]) => ({ id, shots })),
      writes: [...this.#writes.values()],
      fenced: this.#fenced,
      line: this.#line,
    };
  }

  #program({ id, liveness, state, believes, token, threads }: LabClientView, { queue }: LabView, picture: Delta): void {
    const reel = this.#programs.get(id) ?? [];
    this.#programs.set(id, reel);
    const before = reel.at(-1)?.[1];
    const found = queue.findIndex(({ client }) => client === id);
    const place = found < 0 ? null : found;
    const { expiresAt = null, span = null } = queue[found] ?? {};
    const lease = expiresAt === null || span === null ? null : { endsAt: expiresAt - this.#startsAt, span };
    const step = threads.find(({ name }) => name === "main")?.step ?? null;
    keep(reel, this.#now, { liveness, state, believes, token, step, place, lease });
    if (before === undefined || (before.place === null) === (place === null)) return;
    const isOver = before.lease !== null && before.lease.endsAt <= this.#now;
    this.#lineChanged(id, place !== null ? "joins" : isOver ? "expires" : "leaves", picture);
  }

  /** The line is as the server has it that has applied most, so it was changed by that one's last entry. */
  #lineChanged(who: ProcessId, what: LineEntry["what"], { members = [], logs = {} }: Delta): void {
    const { id, applied: index } = members.reduce((most, member) => (member.applied > most.applied ? member : most));
    const term = logs[id]?.cells[index - 1]?.term ?? 0;
    this.#line.push({ at: this.#now, index, term, who, what });
  }
}
