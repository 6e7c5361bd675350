/** What can be said of a lab's programs, their lock and their file. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import { linkKey, type ProcessId } from "../../sim/command.ts";
import type { VersionedRow } from "../../trace/lab-view.ts";
import type { Liveness } from "../../trace/liveness.ts";
import { type Film, spansOf, valueAt } from "../replay.ts";
import type { HostShot, ProgramShot } from "../lab-replay.ts";
import type { Judges } from "./judges.ts";

export type ProgramFact =
  /** Of a program: what it thinks; what the servers say; what became of its last write. */
  | { readonly is: "believes" | "holds" | "next" | "expired" | "wrote" | "refused"; readonly who: ProcessId }
  | { readonly is: "before"; readonly who: ProcessId; readonly step: string }
  | { readonly is: "lease"; readonly who: ProcessId; readonly seconds: number }
  | { readonly is: "token"; readonly who: ProcessId; readonly token: string }
  /** Two believe at once; a write took the place of the holder's. */
  | { readonly is: "overlap" | "lost-update" }
  /** Nobody has it; two have believed at once, at any time so far. */
  | { readonly is: "free" | "overlapped" }
  /** Just these have believed so far, in this order; so many stand in line. */
  | { readonly is: "served"; readonly order: readonly ProcessId[] }
  | { readonly is: "in-line"; readonly count: number }
  /** Before the latest program began to believe, nobody had believed for so many seconds, rounded. */
  | { readonly is: "idled"; readonly seconds: number }
  /** Its lease has been renewed; its write is on the way to the file. */
  | { readonly is: "renewed" | "writing"; readonly who: ProcessId }
  | { readonly is: "state"; readonly who: ProcessId; readonly state: ProgramShot["state"] }
  | { readonly is: "knows"; readonly who: ProcessId; readonly name: string; readonly value: string }
  /** Of its place in line: the number that orders it, and whose it watches. */
  | { readonly is: "numbered"; readonly who: ProcessId; readonly order: number }
  | { readonly is: "watches"; readonly who: ProcessId; readonly whom: ProcessId | "all" }
  /** Just so often so far; all together, when none is named. */
  | { readonly is: "woken"; readonly who?: ProcessId; readonly count: number }
  /** It has sent the servers at least so many messages that begin with this word. */
  | {
      readonly is: "called";
      readonly who: ProcessId;
      readonly word: string;
      readonly count?: number;
      readonly lost?: true;
    }
  /** Its last two such messages were so far apart, to a tenth of a second. */
  | { readonly is: "repeats"; readonly who: ProcessId; readonly word: string; readonly seconds: number }
  /** Its lease has so many seconds left, rounded. */
  | { readonly is: "left"; readonly who: ProcessId; readonly seconds: number }
  /** Of an onlooker. */
  | { readonly is: "sees"; readonly who: ProcessId; readonly whom: readonly ProcessId[] }
  /** Cut off from this process; from every server, when none is named. */
  | { readonly is: "unreachable"; readonly who: ProcessId; readonly from?: ProcessId }
  /** Where no leader is elected: this server, or any, runs as the primary; just these have a program's lock. */
  | { readonly is: "primary"; readonly who?: ProcessId }
  /** So many running servers act as a primary. */
  | { readonly is: "primaries"; readonly count: number }
  | { readonly is: "kept"; readonly who: ProcessId; readonly on: readonly ProcessId[] }
  /** This program has a session now (null: nobody has it), which holds the lock for just these. */
  | { readonly is: "session"; readonly client: ProcessId | null; readonly takenBy: readonly ProcessId[] }
  | { readonly is: "row"; readonly value: string; readonly version?: number }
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
  lease: ({ who, seconds }, film, at) => Math.abs((programAt(film, who, at)?.lease?.span ?? 0) - seconds * SECOND) < MS,
  token: ({ who, token }, film, at) => programAt(film, who, at)?.token === token,
  overlap: (_, film, at) => overlaps(film, at),
  overlapped: (_, film, at) =>
    film.programs.some(({ shots }) =>
      shots.some(([from, { believes }]) => believes && from <= at && overlaps(film, from)),
    ),
  free: (_, film, at) => programsAt(film, at).every(({ place }) => place !== 0),
  served: ({ order }, { programs }, at) =>
    programs
      .map(({ id, shots }) => ({ id, from: shots.find(([, { believes }]) => believes)?.[0] ?? at + 1 }))
      .filter(({ from }) => from <= at)
      .sort((a, b) => a.from - b.from)
      .map(({ id }) => id)
      .join() === order.join(),
  idled({ seconds }, { programs }, at) {
    const [before, last] = programs
      .flatMap(({ shots }) => spansOf(shots, at, ({ believes }) => believes))
      .filter(({ from }) => from <= at)
      .sort((a, b) => a.from - b.from)
      .slice(-2);
    return before !== undefined && last !== undefined && Math.round((last.from - before.to) / SECOND) === seconds;
  },
  "in-line": ({ count }, film, at) => programsAt(film, at).filter(({ place }) => place !== null).length === count,
  renewed: ({ who }, film, at) => renewedAt(film, who, at) !== null,
  writing: ({ who }, { trips }, at) =>
    trips.some((trip) => trip.from === who && trip.at <= at && at < trip.at + trip.takes),
  state: ({ who, state }, film, at) => programAt(film, who, at)?.state === state,
  knows: ({ who, name, value }, film, at) => knownAt(film, who, at)[name] === value,
  numbered: ({ who, order }, film, at) => programAt(film, who, at)?.order === order,
  watches: ({ who, whom }, film, at) => programAt(film, who, at)?.watches === whom,
  woken: ({ who, count }, film, at) => wakeUpsAt(film, at, who) === count,
  called: ({ who, word, count = 1, lost }, film, at) =>
    (filmOf(film, who)?.wire ?? []).filter((one) => one.at <= at && one.asks === word && one.lost === lost).length >=
    count,
  repeats({ who, word, seconds }, film, at) {
    const [one, next] = (filmOf(film, who)?.wire ?? []).filter((sent) => sent.at <= at && sent.asks === word).slice(-2);
    return one !== undefined && next !== undefined && Math.abs(next.at - one.at - seconds * SECOND) < 100 * MS;
  },
  left: ({ who, seconds }, film, at) => secondsLeft(programAt(film, who, at)?.lease ?? null, at) === seconds,
  sees: ({ who, whom }, film, at) => sightOf(film, who, at).whom.join() === whom.join(),
  unreachable: ({ who, from }, { servers, cuts }, at) =>
    (from === undefined ? servers.map(({ id }) => id) : [from]).every(
      (to) => to === who || valueAt(cuts, at).includes(linkKey({ from: who, to })),
    ),
  primary: ({ who }, film, at) => (who === undefined ? primaryAt(film, at) !== null : primaryAt(film, at) === who),
  primaries: ({ count }, film, at) => primariesAt(film, at).length === count,
  kept: ({ who, on }, film, at) =>
    hostsAt(film, at)
      .flatMap(({ id, keeps }) => (keeps === who ? id : []))
      .join() === on.join(),
  session: ({ client, takenBy }, film, at) =>
    hostsAt(film, at)[0]?.sessions?.some((one) => one.client === client && one.takenBy.join() === takenBy.join()) ===
    true,
  row: ({ value, version }, film, at) =>
    rowAt(film, at)?.value === value && (version === undefined || rowAt(film, at)?.version === version),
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
export function programInstants({ programs, writes, trips, lab }: Film): Micros[] {
  if (lab === undefined) return [];
  const tracks = [lab.hosts, lab.row, ...programs.flatMap(({ shots, knows }) => [shots, knows])];
  const sent = [...programs.flatMap(({ wire }) => wire), ...trips.filter(({ kind }) => kind === "request")];
  return [
    ...tracks.flat().map(([at]) => at),
    ...[...writes, ...sent].map(({ at }) => at),
    ...programs.flatMap(({ woken }) => woken),
  ];
}

const filmOf = ({ programs }: Film, who: ProcessId) => programs.find(({ id }) => id === who);

/** Its programs take turns, for the sake of a file. */
export const hasFile = ({ lab }: Film): boolean => lab?.prize === "lock" || lab?.prize === "lead";

function overlaps(film: Film, at: Micros): boolean {
  return hasFile(film) && film.programs.filter(({ shots }) => valueAt(shots, at).believes).length > 1;
}

export type Program = ProgramShot & { readonly id: ProcessId };

export function programsAt(film: Film, at: Micros): Program[] {
  return film.programs.map(({ id, shots }) => ({ ...valueAt(shots, at), id }));
}

export function programAt(film: Film, who: ProcessId, at: Micros): ProgramShot | undefined {
  const program = filmOf(film, who);
  return program && valueAt(program.shots, at);
}

export function holderAt(film: Film, at: Micros): ProcessId | null {
  return film.programs.find(({ shots }) => valueAt(shots, at).place === 0)?.id ?? null;
}

/** Rounded. Cards and claims share it, so that both name the same number. */
export function secondsLeft(lease: ProgramShot["lease"], at: Micros): number {
  return Math.round(((lease?.endsAt ?? at) - at) / SECOND);
}

/** When the servers took it out of the line because its time was over; null when they have not. */
export function expiredAt({ line }: Film, who: ProcessId, at: Micros): Micros | null {
  const last = line.findLast((entry) => entry.who === who && entry.at <= at);
  return last?.what === "expires" ? last.at : null;
}

/** A new leader counts from a little ahead, which is no renewal. */
export function renewedAt(film: Film, who: ProcessId, at: Micros): Micros | null {
  const lease = programAt(film, who, at)?.lease ?? null;
  if (lease === null) return null;
  const countedAt = lease.endsAt - lease.span;
  const joinedAt = film.line.findLast((entry) => entry.who === who && entry.at <= at)?.at ?? at;
  return countedAt > joinedAt && countedAt <= at ? countedAt : null;
}

export function hasBelieved(film: Film, who: ProcessId, at: Micros): boolean {
  return filmOf(film, who)?.shots.some(([from, { believes }]) => from <= at && believes) === true;
}

export function knownAt(film: Film, who: ProcessId, at: Micros): Readonly<Record<string, string>> {
  const program = filmOf(film, who);
  return program === undefined ? {} : valueAt(program.knows, at);
}

/** What an onlooker sees, and the programs that are named in it. */
export function sightOf(film: Film, who: ProcessId, at: Micros): { text: string; whom: ProcessId[] } {
  const text = knownAt(film, who, at)[filmOf(film, who)?.sees ?? ""] ?? "";
  return { text, whom: film.programs.map(({ id }) => id).filter((id) => text.split(/\W/).includes(id)) };
}

export function wakeUpsAt({ programs }: Film, at: Micros, who?: ProcessId): number {
  return programs
    .filter(({ id }) => id === (who ?? id))
    .reduce((sum, { woken }) => sum + woken.findLastIndex((one) => one <= at) + 1, 0);
}

export function rowAt({ lab }: Film, at: Micros): VersionedRow | null {
  return lab === undefined ? null : valueAt(lab.row, at);
}

export function hostsAt({ lab, servers }: Film, at: Micros): (HostShot & { readonly liveness: Liveness })[] {
  const hosts = lab === undefined ? [] : valueAt(lab.hosts, at);
  return servers.flatMap(({ id, shots }) =>
    hosts.filter((host) => host.id === id).map((host) => ({ ...host, liveness: valueAt(shots, at).liveness })),
  );
}

/** An old primary that restarts acts as one until it is told otherwise. */
export function primariesAt(film: Film, at: Micros): ProcessId[] {
  return hostsAt(film, at).flatMap(({ id, role, liveness }) =>
    role === "primary" && liveness === "running" ? id : [],
  );
}

export function primaryAt(film: Film, at: Micros): ProcessId | null {
  return primariesAt(film, at).at(-1) ?? null;
}
