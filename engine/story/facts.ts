/** The closed list of what can be said of a run: scenes begin by these, are held to them, and end a reader's turn by them. */
import { type Micros, SECOND } from "../base/units.ts";
import { isDown } from "../sim/cell.ts";
import { linkKey, type ProcessId } from "../sim/command.ts";
import { type Film, type ProgramShot, type ServerShot, valueAt } from "./film.ts";

export type Fact =
  /** Of any process. */
  | { readonly is: "runs" | "frozen" | "down"; readonly who: ProcessId }
  /** Of a program: what it thinks; what the servers say; what became of its last write. */
  | { readonly is: "believes" | "holds" | "next" | "expired" | "wrote" | "refused"; readonly who: ProcessId }
  | { readonly is: "before"; readonly who: ProcessId; readonly step: string }
  | { readonly is: "lease"; readonly who: ProcessId; readonly seconds: number }
  | { readonly is: "token"; readonly who: ProcessId; readonly token: string }
  /** Two believe at once; a write took the place of the holder's; no majority hears a leader; a majority is together. */
  | { readonly is: "overlap" | "lost-update" | "leaderless" | "majority" }
  /** Of a server; of any, when none is named. */
  | { readonly is: "leads" | "asks"; readonly who?: ProcessId; readonly term?: number }
  | { readonly is: "refuses-vote"; readonly who: ProcessId; readonly rule: string }
  | { readonly is: "committed" | "applied"; readonly who: ProcessId; readonly entry: string }
  /** So many servers have this entry in their logs: one with these words, or the one that changes the line so. */
  | {
      readonly is: "copies";
      readonly count: number;
      readonly entry: string;
      readonly term?: number;
      readonly index?: number;
    }
  | { readonly is: "listed"; readonly count: number; readonly who: ProcessId; readonly what: "joins" | "expires" }
  | { readonly is: "not"; readonly fact: Fact }
  | { readonly is: "all"; readonly facts: readonly Fact[] };

export function isSo(fact: Fact, film: Film, at: Micros): boolean {
  const who = "who" in fact ? fact.who : undefined;
  const servers = serversAt(film, at).filter(({ id }) => id === (who ?? id));
  const programs = programsAt(film, at).filter(({ id }) => id === (who ?? id));
  const writes = film.writes.filter((write) => write.at <= at);
  const logs = film.servers.map(({ log }) => valueAt(log, at));
  switch (fact.is) {
    case "runs":
      return [...servers, ...programs].some(({ liveness }) => liveness === "running");
    case "frozen":
      return [...servers, ...programs].some(({ liveness }) => liveness === "paused");
    case "down":
      return [...servers, ...programs].some(({ liveness }) => isDown(liveness));
    case "believes":
      return programs.some(({ believes }) => believes);
    case "holds":
    case "next":
      return programs.some(({ place }) => place === (fact.is === "holds" ? 0 : 1));
    case "expired":
      return expiredAt(film, fact.who, at) !== null;
    case "wrote":
      return writes.findLast(({ taken }) => taken)?.client === who;
    case "refused":
      return writes.findLast(({ client }) => client === who)?.taken === false;
    case "before":
      return programs.some(({ step }) => step === fact.step);
    case "lease":
      return programs.some(({ lease }) => lease?.span === fact.seconds * SECOND);
    case "token":
      return programs.some(({ token }) => token === fact.token);
    case "overlap":
      return programs.filter(({ believes }) => believes).length > 1;
    case "lost-update":
      return writes.some(({ lostUpdate }) => lostUpdate);
    case "leaderless":
      return heardLeader(film, at) === null;
    case "majority":
      return mostTogether(film, at) >= majorityOf(film);
    case "leads":
    case "asks":
      return servers.some(
        (server) =>
          (fact.is === "leads" ? server.role === "leader" : asks(server)) && server.term === (fact.term ?? server.term),
      );
    case "refuses-vote":
      return film.refusals.some((refusal) => refusal.at <= at && refusal.by === who && refusal.rule === fact.rule);
    case "committed":
      return servers.some(
        ({ place, commit }) => logs[place]?.slice(0, commit).some(({ label }) => label === fact.entry) === true,
      );
    case "applied":
      return servers.some(({ value }) => value === fact.entry);
    case "copies":
      return (
        fact.count ===
        logs.filter((log) =>
          log.some(
            ({ label, term }, i) =>
              label === fact.entry && term === (fact.term ?? term) && i + 1 === (fact.index ?? i + 1),
          ),
        ).length
      );
    case "listed": {
      const entry = film.line.find((one) => one.who === who && one.what === fact.what);
      return (
        entry !== undefined && logs.filter((log) => log[entry.index - 1]?.term === entry.term).length >= fact.count
      );
    }
    case "not":
      return !isSo(fact.fact, film, at);
    case "all":
      return fact.facts.every((one) => isSo(one, film, at));
  }
}

/** The first instant from `from` on at which it is so; null when there is none. */
export function firstAt(fact: Fact, film: Film, from: Micros): Micros | null {
  return [from, ...instantsOf(film).filter((at) => at > from)].find((at) => isSo(fact, film, at)) ?? null;
}

/** All at which a fact can change, in order. */
export function instantsOf({ servers, programs, cuts, writes, refusals }: Film): Micros[] {
  const tracks = [cuts, ...programs.map(({ shots }) => shots), ...servers.flatMap(({ shots, log }) => [shots, log])];
  const instants = [...tracks.flat().map(([at]) => at), ...[...writes, ...refusals].map(({ at }) => at)];
  return [...new Set(instants)].sort((a, b) => a - b);
}

export type Server = ServerShot & { readonly id: ProcessId; readonly place: number };
export type Program = ProgramShot & { readonly id: ProcessId };

export function serversAt(film: Film, at: Micros): Server[] {
  return film.servers.map(({ id, shots }, place) => ({ ...valueAt(shots, at), id, place }));
}

export function programsAt(film: Film, at: Micros): Program[] {
  return film.programs.map(({ id, shots }) => ({ ...valueAt(shots, at), id }));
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

/** When the servers took it out of the line because its time was over; null when they have not. */
export function expiredAt({ line }: Film, who: ProcessId, at: Micros): Micros | null {
  const last = line.findLast((entry) => entry.who === who && entry.at <= at);
  return last?.what === "expires" ? last.at : null;
}
