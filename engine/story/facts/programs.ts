/** What can be said of a lab's programs, their lock and their file. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import { type Film, type ProgramShot, valueAt } from "../film.ts";
import type { Judges } from "./judges.ts";

export type ProgramFact =
  /** Of a program: what it thinks; what the servers say; what became of its last write. */
  | { readonly is: "believes" | "holds" | "next" | "expired" | "wrote" | "refused"; readonly who: ProcessId }
  | { readonly is: "before"; readonly who: ProcessId; readonly step: string }
  | { readonly is: "lease"; readonly who: ProcessId; readonly seconds: number }
  | { readonly is: "token"; readonly who: ProcessId; readonly token: string }
  /** Two believe at once; a write took the place of the holder's. */
  | { readonly is: "overlap" | "lost-update" }
  /** So many servers have the entry that changes the line so. */
  | { readonly is: "listed"; readonly count: number; readonly who: ProcessId; readonly what: "joins" | "expires" };

export const PROGRAM_JUDGES: Judges<ProgramFact> = {
  believes: ({ who }, film, at) => programAt(film, who, at)?.believes === true,
  holds: ({ who }, film, at) => programAt(film, who, at)?.place === 0,
  next: ({ who }, film, at) => programAt(film, who, at)?.place === 1,
  expired: ({ who }, film, at) => expiredAt(film, who, at) !== null,
  wrote: ({ who }, { writes }, at) => writes.findLast((write) => write.at <= at && write.taken)?.client === who,
  refused: ({ who }, { writes }, at) =>
    writes.findLast((write) => write.at <= at && write.client === who)?.taken === false,
  before: ({ who, step }, film, at) => programAt(film, who, at)?.step === step,
  lease: ({ who, seconds }, film, at) => programAt(film, who, at)?.lease?.span === seconds * SECOND,
  token: ({ who, token }, film, at) => programAt(film, who, at)?.token === token,
  overlap: (_, film, at) => programsAt(film, at).filter(({ believes }) => believes).length > 1,
  "lost-update": (_, { writes }, at) => writes.some((write) => write.at <= at && write.lostUpdate),
  listed({ who, what, count }, { line, servers }, at) {
    const entry = line.find((one) => one.who === who && one.what === what);
    return (
      entry !== undefined &&
      servers.filter(({ log }) => valueAt(log, at)[entry.index - 1]?.term === entry.term).length >= count
    );
  },
};

/** All at which one of these facts can change. */
export function programInstants({ programs, writes }: Film): Micros[] {
  return [...programs.flatMap(({ shots }) => shots.map(([at]) => at)), ...writes.map(({ at }) => at)];
}

export type Program = ProgramShot & { readonly id: ProcessId };

export function programsAt(film: Film, at: Micros): Program[] {
  return film.programs.map(({ id, shots }) => ({ ...valueAt(shots, at), id }));
}

export function programAt({ programs }: Film, who: ProcessId, at: Micros): ProgramShot | undefined {
  const program = programs.find(({ id }) => id === who);
  return program && valueAt(program.shots, at);
}

/** When the servers took it out of the line because its time was over; null when they have not. */
export function expiredAt({ line }: Film, who: ProcessId, at: Micros): Micros | null {
  const last = line.findLast((entry) => entry.who === who && entry.at <= at);
  return last?.what === "expires" ? last.at : null;
}
