/** Turns a draft into a description, or finds the problem of each field. */
import {
  clientName,
  LATENCY_MAX,
  MEMBERS_MAX,
  type Micros,
  MS,
  processIds,
  type RunConfig,
  SPARE_TERMINALS,
  STEADY_WRITER,
} from "../../../../engine/index.ts";
import {
  type ClusterDescription,
  electionMsMaxInLab,
  type NameProblem,
  nameProblem,
  SITE_NAME_MAX,
  timerOutOfRange,
} from "../../../../engine/api/topology.ts";
import { type Draft, idsOf, pairsIn, sitesIn, sizeOf } from "./draft.ts";

export type Field = `${"member" | "site" | "between"}-${number}` | "within" | "heartbeat" | "election";

export type FieldProblem =
  | NameProblem
  | { readonly is: "no-name" | "long-site" | "no-members" | "latency" | "below-within" }
  | { readonly is: "client-name"; readonly client: string }
  | { readonly is: "heartbeat" | "election"; readonly min: number; readonly max: number }
  | { readonly is: "warm-up"; readonly max: number };

export type Problems = ReadonlyMap<Field, FieldProblem>;

type Found = readonly [Field, FieldProblem | null];

/** Accepts a unit, full-width digits and a thousands separator. Returns NaN for anything else, such as "0,5". */
function millisIn(typed: string): number {
  const text = typed.normalize("NFKC").trim();
  const [, amount] = /^([1-9]\d?,\d{3}|\d+\.?|\d*\.\d+) ?(?:ms|毫秒)?$/iu.exec(text) ?? [];
  return Number(amount?.replace(",", ""));
}

const microsIn = (typed: string): Micros => Math.round(millisIn(typed) * MS);
const isLatency = (latency: Micros): boolean => latency >= 1 && latency <= LATENCY_MAX;

/** The longest one-way latency among the valid ones. */
function longestLatency(draft: Draft): Micros {
  const typed = [draft.within, ...draft.between.slice(0, pairsIn(draft).length)];
  return Math.max(0, ...typed.map(microsIn).filter(isLatency));
}

/** Whether a vote takes so long that elections may time out one after another. */
export const isTooFar = (draft: Draft): boolean => 4 * longestLatency(draft) > microsIn(draft.election);

/** The sites that have members, each with the members that its loss leaves. Empty if the cluster is in one site. */
export function siteLosses(draft: Draft): { readonly site: number; readonly left: number }[] {
  const { length } = draft.members;
  const losses = sitesIn(draft).map((_, site) => ({ site, left: length - sizeOf(draft, site) }));
  return losses.filter(({ left }) => left > 0 && left < length);
}

/** A member with a client's name would make the steps and the headline ambiguous. */
function clientNameProblem(name: string, { lab }: RunConfig): FieldProblem | null {
  const own = lab ? processIds("c", lab.clients.length).map(clientName) : ["t1", ...SPARE_TERMINALS];
  const problem = nameProblem("", name, {}, [STEADY_WRITER, "etcdctl", ...own]);
  return problem?.is === "short-name" ? { is: "client-name", client: problem.other } : null;
}

function memberProblems(draft: Draft, config: RunConfig): Found[] {
  const ids = idsOf(draft);
  const names = Object.fromEntries(draft.members.map(({ name }, i) => [ids[i] ?? "", name]));
  const reserved = processIds("n", MEMBERS_MAX);
  return draft.members.map(({ name }, i) => [
    `member-${i}`,
    nameProblem(ids[i] ?? "", name.trim(), names, reserved) ?? clientNameProblem(name.trim(), config),
  ]);
}

function siteProblems(draft: Draft): Found[] {
  const sites = sitesIn(draft);
  const names = Object.fromEntries(sites.entries());
  return sites.map((name, i) => {
    if (name === "") return [`site-${i}`, { is: "no-name" }];
    if (name.length > SITE_NAME_MAX) return [`site-${i}`, { is: "long-site" }];
    const empty = sizeOf(draft, i) === 0 ? ({ is: "no-members" } as const) : null;
    return [`site-${i}`, nameProblem(String(i), name, names, []) ?? empty];
  });
}

function latencyProblems(draft: Draft): Found[] {
  const within = microsIn(draft.within);
  const between = pairsIn(draft).map((_, i): Found => {
    const latency = microsIn(draft.between[i] ?? "");
    if (!isLatency(latency)) return [`between-${i}`, { is: "latency" }];
    return [`between-${i}`, isLatency(within) && latency < within ? { is: "below-within" } : null];
  });
  return [["within", isLatency(within) ? null : { is: "latency" }], ...between];
}

function timerProblems(draft: Draft, { lab }: RunConfig): Found[] {
  const electionMs = millisIn(draft.election);
  const bad = timerOutOfRange({ heartbeatMs: millisIn(draft.heartbeat), electionMs });
  if (bad) {
    const field = bad.field === "heartbeatMs" ? "heartbeat" : "election";
    return [[field, { is: field, min: bad.min, max: bad.max }]];
  }
  const max = electionMsMaxInLab(longestLatency(draft));
  return lab && electionMs > max ? [["election", { is: "warm-up", max }]] : [];
}

/** @param config the run to describe. A lock's clients have letters as names, and cannot wait long for a first leader */
export function problemsOf(draft: Draft, config: RunConfig): Problems {
  const found = [
    ...memberProblems(draft, config),
    ...siteProblems(draft),
    ...latencyProblems(draft),
    ...timerProblems(draft, config),
  ];
  return new Map(found.flatMap(([field, problem]) => (problem === null ? [] : [[field, problem]])));
}

/** @param draft must have no problems */
export function descriptionOf(draft: Draft): ClusterDescription {
  const { members, preVote, writer } = draft;
  const sites = sitesIn(draft).map((name, site) => ({
    name,
    members: sizeOf(draft, site),
    latencies: pairsIn(draft).flatMap(([, later], i) => (later === site ? [microsIn(draft.between[i] ?? "")] : [])),
  }));
  return {
    topology: { names: members.toSorted((a, b) => a.site - b.site).map(({ name }) => name.trim()), sites },
    latency: microsIn(draft.within),
    timers: { heartbeatMs: millisIn(draft.heartbeat), electionMs: millisIn(draft.election) },
    preVote,
    writer,
  };
}
