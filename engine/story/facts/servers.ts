/** What can be said of Raft's servers and their logs. */
import type { Micros } from "../../base/units.ts";
import { linkKey, type ProcessId } from "../../sim/command.ts";
import type { LogCell } from "../../trace/view.ts";
import { type Film, type ServerShot, valueAt } from "../film.ts";
import type { Judges } from "./judges.ts";

export type ServerFact =
  /** No majority hears a leader; a majority is together. */
  | { readonly is: "leaderless" | "majority" }
  /** Of a server; of any, when none is named. */
  | { readonly is: "leads" | "asks"; readonly who?: ProcessId; readonly term?: number }
  | { readonly is: "refuses-vote"; readonly who: ProcessId; readonly rule: string }
  | { readonly is: "committed" | "applied"; readonly who: ProcessId; readonly entry: string }
  /** So many servers have an entry with these words in their logs. */
  | {
      readonly is: "copies";
      readonly count: number;
      readonly entry: string;
      readonly term?: number;
      readonly index?: number;
    };

export const SERVER_JUDGES: Judges<ServerFact> = {
  leaderless: (_, film, at) => heardLeader(film, at) === null,
  majority: (_, film, at) => mostTogether(film, at) >= majorityOf(film),
  leads: (fact, film, at) => meant(fact, film, at).some(({ role }) => role === "leader"),
  asks: (fact, film, at) => meant(fact, film, at).some(asks),
  "refuses-vote": ({ who, rule }, { refusals }, at) =>
    refusals.some((one) => one.at <= at && one.by === who && one.rule === rule),
  committed: (fact, film, at) =>
    meant(fact, film, at).some((server) =>
      logOf(server, film, at)
        .slice(0, server.commit)
        .some(({ label }) => label === fact.entry),
    ),
  applied: (fact, film, at) => meant(fact, film, at).some(({ value }) => value === fact.entry),
  copies({ count, entry, ...where }, { servers }, at) {
    const isIt = ({ label, term }: LogCell, i: number): boolean =>
      label === entry && term === (where.term ?? term) && i + 1 === (where.index ?? i + 1);
    return servers.filter(({ log }) => valueAt(log, at).some(isIt)).length === count;
  },
};

/** All at which one of these facts can change. */
export function serverInstants({ servers, cuts, refusals }: Film): Micros[] {
  const tracks = [cuts, ...servers.flatMap(({ shots, log }) => [shots, log])];
  return [...tracks.flat().map(([at]) => at), ...refusals.map(({ at }) => at)];
}

function meant(fact: { readonly who?: ProcessId; readonly term?: number }, film: Film, at: Micros): Server[] {
  return serversAt(film, at).filter(({ id, term }) => id === (fact.who ?? id) && term === (fact.term ?? term));
}

export function logOf({ place }: Server, { servers }: Film, at: Micros): readonly LogCell[] {
  const log = servers[place]?.log;
  return log === undefined ? [] : valueAt(log, at);
}

export type Server = ServerShot & { readonly id: ProcessId; readonly place: number };

export function serversAt(film: Film, at: Micros): Server[] {
  return film.servers.map(({ id, shots }, place) => ({ ...valueAt(shots, at), id, place }));
}

export function asks({ role, liveness }: ServerShot): boolean {
  return liveness === "running" && (role === "candidate" || role === "pre-candidate");
}

export function majorityOf({ servers }: Film): number {
  return Math.floor(servers.length / 2) + 1;
}

/** Those that run and get what this one sends, itself too. */
export function hearersOf({ id: from, liveness }: Server, film: Film, at: Micros): Server[] {
  const cuts = valueAt(film.cuts, at);
  if (liveness !== "running") return [];
  return serversAt(film, at).filter(
    (other) => other.liveness === "running" && !cuts.includes(linkKey({ from, to: other.id })),
  );
}

export function mostTogether(film: Film, at: Micros): number {
  return Math.max(...serversAt(film, at).map((server) => hearersOf(server, film, at).length));
}

/** The leader whom a majority hears and has not left behind. Any other only believes that it leads. */
export function heardLeader(film: Film, at: Micros): Server | null {
  const followers = (server: Server): number =>
    hearersOf(server, film, at).filter(({ term }) => term <= server.term).length;
  return (
    serversAt(film, at).find((server) => server.role === "leader" && followers(server) >= majorityOf(film)) ?? null
  );
}
