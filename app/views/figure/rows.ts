/** The rows of an incident's figure. They are the usual lanes, with each fault and each fate of a write in a row of its own. */
import { group } from "d3-array";
import { faultSentence, listed, PRESENT, roughTime } from "../../../engine/api/incidents.ts";
import {
  closedAt,
  type Episode,
  hitsServers,
  linkFaultsAt,
  type Subject,
  united,
  worstMembers,
} from "../../../engine/api/postmortem.ts";
import type { TimeSpan } from "../../../engine/api/replay.ts";
import { type Account, type Micros, nameIn, type ProcessId } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";
import type { BandKind } from "../../shared/draw/band-kinds.ts";
import type { LaneBand } from "../../shared/draw/lanes.ts";
import { type BandSource, fileBands, processBands } from "../stage/timeline/bands.ts";
import { clusterLane } from "../stage/timeline/lanes.ts";
import { LANE_MESSAGES } from "../stage/timeline/messages.ts";
import { FIGURE_MESSAGES, type FigureMessages } from "./messages.ts";

export interface FigureBand extends LaneBand {
  /** For a band that has no room for its label. */
  readonly shorter?: string;
}

export type Row =
  | { readonly is: "heading"; readonly name: string }
  /** A `part` belongs to the lane above it. */
  | { readonly is: "lane" | "part"; readonly name: string; readonly bands: readonly FigureBand[] }
  | {
      readonly is: "writes";
      readonly kind: "writes" | "failed-writes";
      readonly nameFor: (count: number) => string;
      readonly times: readonly Micros[];
      readonly remark: string;
    };

/** The rows of one site are framed under its name. */
export interface RowGroup {
  readonly site?: string;
  readonly rows: readonly Row[];
}

export interface RowSource {
  readonly subject: Subject;
  readonly episode: Pick<Episode, "from" | "to" | "faults">;
  readonly lang: Lang;
  /** The name of what the lock protects, if an author has given one. */
  readonly resource?: string | undefined;
}

const CLIENTS_MAX = 6;

const isIn = (span: TimeSpan, { from, to }: TimeSpan): boolean => to > span.from && from < span.to;

function bandSource({ subject, episode, lang }: RowSource): BandSource {
  const [usual, own] = [LANE_MESSAGES[lang], FIGURE_MESSAGES[lang]];
  const messages: BandSource["messages"] = {
    ...usual,
    leader: (_, term) => own.leadsTerm(term),
    staleLeader: () => own.stale,
    pausedLeader: () => own.stale,
    primary: () => own.primary,
    candidate: () => own.asks,
    waitsFor: () => usual.states.waiting,
    ensemble: { leader: () => own.leads, candidate: () => own.looks },
    holder: { ...usual.holder, lock: () => own.holds },
    staleHolder: () => own.believes,
    falseHolder: () => own.believes,
    states: { ...usual.states, listed: own.unused },
  };
  return { account: subject.account, end: episode.to, messages };
}

/** The kinds that leave a process's lane for a row below it. */
const PARTS: Readonly<Partial<Record<BandKind, readonly [row: "process" | "links", kind: BandKind]>>> = {
  paused: ["process", "frozen"],
  isolated: ["links", "network-fault"],
  delayed: ["links", "network-fault"],
};

/** Every handover has these for a moment. They are left out if they take less than `BRIEF` of the figure. */
const PASSING: readonly BandKind[] = ["listed", "waiting", "stale-leader"];
const BRIEF = 0.005;

function processRows(source: RowSource, id: ProcessId): Row[] {
  const { subject, episode, lang } = source;
  const { account } = subject;
  const words = FIGURE_MESSAGES[lang];
  const isServer = account.servers.includes(id);
  // The network's row has the servers' links. A figure is too small for a lease's level.
  const all = processBands(bandSource(source), id)
    .filter((band) => isIn(episode, band) && !(isServer && (band.kind === "isolated" || band.kind === "partitioned")))
    .map(
      ({ fill: _level, ...band }): FigureBand => (band.kind === "leader" ? { ...band, shorter: words.leads } : band),
    );
  const isBrief = ({ from, to }: TimeSpan): boolean => to - from < BRIEF * (episode.to - episode.from);
  // A client may queue again while its old key still holds the lock.
  const isCovered = (band: FigureBand): boolean =>
    all.some((one) => one.kind === "listed" && !isBrief(one) && isIn(one, band));
  const own = all.filter(
    (band) =>
      PARTS[band.kind] === undefined &&
      band.kind !== "candidate" &&
      !(PASSING.includes(band.kind) && isBrief(band)) &&
      !(band.kind === "waiting" && isCovered(band)),
  );
  const partOf = (row: "process" | "links"): FigureBand[] =>
    all.flatMap((band) => (PARTS[band.kind]?.[0] === row ? { ...band, kind: PARTS[band.kind]?.[1] ?? band.kind } : []));
  const waits = closedAt(
    episode.to,
    account.cost.diskWaits.filter(({ process }) => process === id),
  );
  const disk = waits
    .filter((wait) => isIn(episode, wait))
    .map((wait): FigureBand => {
      const label = wait.to < episode.to ? words.fsync(inLang(roughTime(wait.to - wait.from), lang)) : "fsync";
      return { ...wait, kind: "disk-wait", label, shorter: "fsync" };
    });
  const parts = [
    ["disk", disk],
    ["process", partOf("process")],
    ["links", partOf("links")],
  ] as const;
  const bands = [...absences(source, id), ...own, ...campaigns(all, id, account, words)];
  return [
    { is: "lane", name: nameIn(account, id), bands },
    ...parts.flatMap(([row, some]): Row | [] =>
      some.length > 0 ? { is: "part", name: words.rows[row], bands: some } : [],
    ),
  ];
}

/** A candidate that tries one term after another has one band. */
function campaigns(all: readonly FigureBand[], id: ProcessId, account: Account, words: FigureMessages): FigureBand[] {
  const asking = all.filter(({ kind }) => kind === "candidate");
  const shorter = asking[0]?.label ?? "";
  return united(asking).map((span) => {
    const { quorum } =
      account.events.find(({ what, at, process }) => what === "asks-in-vain" && process === id && at === span.from) ??
      {};
    const label = quorum && !account.isEnsemble ? words.asksInVain(quorum.together, quorum.needs) : shorter;
    return { ...span, kind: "candidate", label, shorter };
  });
}

function absences({ subject, episode, lang }: RowSource, id: ProcessId): FigureBand[] {
  const words = FIGURE_MESSAGES[lang];
  const times = (type: "spawn" | "retire"): Micros[] =>
    subject.commands.flatMap(({ at, command }) => (command.type === type && command.process === id ? at : []));
  const [starts, ends] = [times("spawn"), times("retire")];
  const isLate = (starts[0] ?? Infinity) < (ends[0] ?? Infinity);
  const spans = [
    ...(isLate ? [{ from: episode.from, to: starts[0] ?? episode.from, label: words.absent }] : []),
    ...ends.map((from) => ({ from, to: starts.find((at) => at > from) ?? episode.to, label: words.retired })),
  ];
  return spans.filter((span) => isIn(episode, span)).map((span) => ({ ...span, kind: "absent" }));
}

export function memberGroups(source: RowSource): RowGroup[] {
  const { servers, topology } = source.subject.account;
  const sites = topology?.sites ?? [];
  const rowsOf = (ids: readonly ProcessId[]): Row[] => ids.flatMap((id) => processRows(source, id));
  const others = servers.filter((id) => sites.every(({ members }) => !members.includes(id)));
  return [
    ...sites.map(({ name, members }) => ({ site: name, rows: rowsOf(members) })),
    { rows: [...rowsOf(others), ...networkRows(source)] },
  ];
}

/** One lane for all servers, for a run that is only compared with the subject. */
export function leaderGroup(source: RowSource): RowGroup {
  const { subject, episode, lang } = source;
  const lane = clusterLane({ account: subject.account, end: episode.to, messages: LANE_MESSAGES[lang] });
  const leaders = subject.account.spans.filter(({ kind }) => kind === "leader" || kind === "primary");
  const bands = lane.bands.flatMap((band): FigureBand | [] => {
    const leader = leaders.find(({ from }) => from === band.from)?.process;
    // The cross of another member would lie on the leader's name.
    const isAside = band.to === band.from + 1 && leaders.every(({ to }) => to !== band.from);
    return isIn(episode, band) && !isAside
      ? { ...band, shorter: leader ? nameIn(subject.account, leader, "short") : "" }
      : [];
  });
  return { rows: [{ is: "lane", name: FIGURE_MESSAGES[lang].rows.leader, bands }, ...networkRows(source)] };
}

function networkRows({ subject: { account }, episode, lang }: RowSource): Row[] {
  const faults = [...account.spans.filter(({ kind }) => kind === "cut"), ...account.cost.slowLinks];
  const changes = faults
    .flatMap(({ from, to }) => [from, to ?? from])
    .filter((at) => episode.from < at && at < episode.to);
  const times = [...new Set([episode.from, ...changes])].sort((a, b) => a - b);
  const bands: FigureBand[] = [];
  for (const [i, from] of times.entries()) {
    const sentences = linkFaultsAt(account, from).map((fault) =>
      faultSentence(fault, PRESENT, (id) => nameIn(account, id, "short")),
    );
    const label = sentences.map((sentence) => inLang(sentence, lang).slice(0, -1)).join(" · ");
    const goesOn = bands.at(-1)?.label === label && bands.at(-1)?.to === from;
    const began = goesOn ? (bands.pop()?.from ?? from) : from;
    if (label !== "") bands.push({ kind: "network-fault", from: began, to: times[i + 1] ?? episode.to, label });
  }
  return bands.length === 0 ? [] : [{ is: "lane", name: FIGURE_MESSAGES[lang].rows.network, bands }];
}

type Write = Account["cost"]["writes"][number];

export function writesGroup({ subject: { account }, episode, lang }: RowSource): RowGroup {
  const words = FIGURE_MESSAGES[lang];
  // A write that failed before the first fault is no part of the cost.
  const faultAt = episode.faults[0]?.at ?? episode.from;
  const ended = account.cost.writes.filter(
    ({ at, fate }) => (fate === "succeeded" ? episode.from : faultAt) <= at && at <= episode.to,
  );
  const rows = (["succeeded", "failed", "failed-but-applied"] as const).flatMap((fate): Row | [] => {
    const writes = ended.filter((write) => write.fate === fate);
    if (writes.length === 0) return [];
    const row = { is: "writes", nameFor: words.fates[fate], times: writes.map(({ at }) => at) } as const;
    return fate === "succeeded"
      ? { ...row, kind: "writes", remark: "" }
      : { ...row, kind: "failed-writes", remark: remarkOn(writes, account, lang) };
  });
  const isConcerned =
    episode.faults.length === 0 ||
    hitsServers(episode.faults, account) ||
    ended.some(({ fate }) => fate !== "succeeded");
  return { rows: isConcerned && rows.length > 0 ? [{ is: "heading", name: words.writes }, ...rows] : [] };
}

/** What most of these failures have in common: their members, or else how long they waited. */
function remarkOn(failures: readonly Write[], account: Account, lang: Lang): string {
  const words = FIGURE_MESSAGES[lang];
  const worst = worstMembers(failures, account);
  const sent = failures.filter(({ member }) => worst.some((id) => id === member)).length;
  const names = inLang(listed(worst.map((id) => nameIn(account, id, "short"))), lang);
  if (sent > failures.length / 2) return sent === failures.length ? words.allSentTo(names) : words.mostSentTo(names);
  const byWait = group(failures, ({ askedAt, at }) => at - askedAt);
  const [wait] = [...byWait].find(([, some]) => some.length > Math.max(2, failures.length / 2)) ?? [];
  return wait === undefined ? "" : words.mostAfter(inLang(roughTime(wait), lang));
}

/** The clients that have something to show, those with a fault or a false belief first. */
export function clientsOf(source: RowSource): { readonly shown: Row[][]; readonly leftOut: number } {
  const { subject, episode } = source;
  const lanes = subject.account.clients.map(({ id }) => {
    const rows = processRows(source, id);
    const kinds = rows.flatMap((row) => ("bands" in row ? row.bands.map(({ kind }) => kind) : []));
    const isFaulty = episode.faults.some(({ process }) => process === id);
    const ranks = [
      isFaulty || kinds.includes("stale-holder"),
      kinds.includes("failure"),
      kinds.includes("holder"),
      kinds.length > 0,
    ];
    return { rows, rank: ranks.indexOf(true) };
  });
  const active = lanes.filter(({ rank }) => rank >= 0);
  const chosen = active.toSorted((a, b) => a.rank - b.rank).slice(0, CLIENTS_MAX);
  return {
    shown: active.filter((lane) => chosen.includes(lane)).map(({ rows }) => rows),
    leftOut: active.length - chosen.length,
  };
}

const holdsLock = (rows: readonly Row[]): boolean =>
  rows.some((row) => "bands" in row && row.bands.some(({ kind }) => kind === "holder" || kind === "stale-holder"));

export const clientGroup = (source: RowSource): RowGroup => lockGroup(source, clientsOf(source).shown);

/** Only the holders, for a run that is only compared with the subject. */
export const holderGroup = (source: RowSource): RowGroup =>
  lockGroup(source, clientsOf(source).shown.filter(holdsLock));

function lockGroup(source: RowSource, clients: readonly Row[][]): RowGroup {
  const { subject, episode, lang, resource } = source;
  const { account, spec } = subject;
  const [words, usual] = [FIGURE_MESSAGES[lang], LANE_MESSAGES[lang]];
  const bands = fileBands({ account, end: episode.to, messages: usual }).filter((band) => isIn(episode, band));
  const name = resource ?? usual[account.subject === "version" ? "count" : account.reads ? "counter" : "file"];
  const rows = [
    ...clients.flat(),
    ...(bands.some(({ kind }) => kind !== "undecided") ? [{ is: "lane", name, bands } as const] : []),
  ];
  // A user's program chooses its own TTL, and some locks have none.
  const leased = account.holds.findLast(({ leases }) => leases?.[0]?.span)?.leases?.[0]?.span;
  const { lab } = spec.config;
  const ttl =
    account.subject === "lock" &&
    (leased ?? (subject.servers.name.startsWith("Redis") && !lab?.source && lab?.params.ttl));
  const heading = ttl ? words.lock(inLang(roughTime(ttl), lang)) : words.clients;
  return { rows: rows.length === 0 ? [] : [{ is: "heading", name: heading }, ...rows] };
}
