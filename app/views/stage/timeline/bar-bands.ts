/** The two bands of the bar under a stage: who holds the lock or how many leases there are, and who leads. */
import { roughTime } from "../../../../engine/api/incidents.ts";
import { type Account, covers, type Micros, nameIn, type SpanKind } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages, inLang } from "../../../i18n/messages.ts";
import { splitAtPauses } from "./pauses.ts";

const MESSAGES = defineMessages({
  en: {
    holds: (who: string) => `${who} holds`,
    leases: (count: number) => (count === 1 ? "1 lease" : `${count} leases`),
    leads: (id: string) => `${id} leads`,
    primary: (id: string) => `${id} is primary`,
    primaries: (ids: string) => `${ids} are primaries`,
    replaced: (ids: string) => `${ids} replaced`,
    stale: (names: string) => `${names} stale`,
    noQuorum: (ids: string) => `${ids} without quorum`,
    paused: (ids: string) => `${ids} paused`,
    noWrites: "no writes",
    comma: ", ",
  },
  zh: {
    holds: (who) => `${who} 持有`,
    leases: (count) => `${count} 个租约`,
    leads: (id) => `${id} 领导`,
    primary: (id) => `${id} 是主节点`,
    primaries: (ids) => `${ids} 都是主节点`,
    replaced: (ids) => `${ids} 已被取代`,
    stale: (names) => `${names} 已过期`,
    noQuorum: (ids) => `${ids} 没有多数派`,
    paused: (ids) => `${ids} 已停顿`,
    noWrites: "无法写入",
    comma: "，",
  },
});

export interface Band {
  readonly from: Micros;
  readonly to: Micros;
  /** `rival`: a stale belief beside a true one, or two primaries. */
  readonly look: "holds" | "leads" | "asks" | "stale" | "rival" | "stall";
  readonly wordings: readonly string[];
}

/** An interval in which a process has the lock or the leadership, or wrongly thinks so. */
interface Claim {
  readonly from: Micros;
  readonly to: Micros;
  readonly name: string;
  readonly isStale: boolean;
  readonly isPaused?: boolean;
}

/** An interval in which the same claims stand, each by its name. */
interface Stretch extends Pick<Claim, "from" | "to"> {
  readonly real: readonly string[];
  readonly stale: readonly string[];
  /** The stale leaders that are paused. */
  readonly paused: readonly string[];
}

/** @param end the time at which open bands end */
export function bandsOf(account: Account, end: Micros, lang: Lang): readonly [Band[], Band[]] {
  return [
    [...holderBands(account, end, lang), ...leaseBands(account.holds, end, lang)],
    leaderBands(account, end, lang),
  ];
}

/**
 * The times in which no write can commit. They are drawn over the leaders' bands.
 *
 * @param end the time up to which the run is known. A stall that lasts beyond it does not show its length yet.
 */
export function stallsOf({ cost, isEnsemble }: Account, end: Micros, lang: Lang): Band[] {
  // Raft only stands in for an ensemble's protocol, so the lengths of its stalls would not be ZooKeeper's.
  return (isEnsemble ? [] : cost.stalls)
    .filter(({ from }) => from < end)
    .map(({ from, to }) =>
      to === null || to > end
        ? { from, to: end, look: "stall", wordings: [MESSAGES[lang].noWrites] }
        : { from, to, look: "stall", wordings: [inLang(roughTime(to - from), lang)] },
    );
}

function holderBands(account: Account, end: Micros, lang: Lang): Band[] {
  const { holds, subject } = account;
  const held = holds.flatMap(({ client, from, to, isLease }) =>
    client === null || isLease ? [] : { from, to: to ?? end, name: nameIn(account, client), isStale: false },
  );
  return stretchesOf([...held, ...claimsOf(account, "stale-holder", end)]).map((stretch) => {
    const band = bandOf(stretch, "holds", lang);
    // Where no lock is used, several clients may be listed at once.
    return subject === "lock" ? band : { ...band, wordings: subject === "lead" ? band.wordings.slice(-1) : [] };
  });
}

function leaderBands(account: Account, end: Micros, lang: Lang): Band[] {
  const elected = claimsOf(account, "leader", end);
  const leaders = stretchesOf([...elected, ...claimsOf(account, "stale-leader", end)]);
  const primaries = stretchesOf([...claimsOf(account, "primary", end), ...claimsOf(account, "replaced", end)]);
  const acting = primaries.map((stretch) => primaryBand(stretch, lang));
  // A member that is cut off campaigns in vain while another leads.
  const campaigns = claimsOf(account, "candidate", end)
    .filter(({ from }) => elected.every((one) => !covers(one, from)))
    .map(({ from, to }): Band => ({ from, to, look: "asks", wordings: [] }));
  return [...campaigns, ...leaders.map((stretch) => bandOf(stretch, "leads", lang)), ...acting];
}

/** Every server that acts as a primary is `real`, and the replaced ones are `stale` too. */
function primaryBand({ from, to, real, stale }: Stretch, lang: Lang): Band {
  const { primary, primaries, replaced, comma } = MESSAGES[lang];
  const ids = real.join(comma);
  if (stale.length === real.length) return { from, to, look: "stale", wordings: [replaced(ids), ids] };
  return real.length > 1
    ? { from, to, look: "rival", wordings: [primaries(ids), ids] }
    : { from, to, look: "leads", wordings: [primary(ids), ids] };
}

function claimsOf(account: Account, kind: SpanKind, end: Micros): Claim[] {
  const isStale = kind === "stale-holder" || kind === "stale-leader" || kind === "replaced";
  return account.spans
    .flatMap((span) => (span.kind === kind ? splitAtPauses(account, span) : []))
    .map(({ from, to, process, isPaused = false }) => ({
      from,
      to: to ?? end,
      name: nameIn(account, process, "short"),
      isStale,
      isPaused,
    }));
}

/** Cuts the time wherever a claim begins or ends, so that each band can name all who stand in it. */
function stretchesOf(claims: readonly Claim[]): Stretch[] {
  const beginning = new Map<Micros, Claim[]>();
  for (const claim of claims) beginning.set(claim.from, [...(beginning.get(claim.from) ?? []), claim]);
  const times = [...new Set(claims.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  let standing: readonly Claim[] = [];
  return times.flatMap((from, i): Stretch | [] => {
    standing = [...standing, ...(beginning.get(from) ?? [])].filter(({ to }) => to > from);
    const namesOf = (isStale: boolean): string[] =>
      standing.flatMap((one) => (one.isStale === isStale ? one.name : []));
    if (standing.length === 0) return [];
    const paused = standing.flatMap(({ isPaused, name }) => (isPaused ? name : []));
    return { from, to: times[i + 1] ?? from, real: namesOf(false), stale: namesOf(true), paused };
  });
}

/** Its shortest wording is the names alone. */
function bandOf({ from, to, real, stale, paused }: Stretch, verb: "holds" | "leads", lang: Lang): Band {
  const messages = MESSAGES[lang];
  const { comma } = messages;
  const part = (wording: (names: string) => string, names: readonly string[]): string[] =>
    names.length > 0 ? [wording(names.join(comma))] : [];
  const running = stale.filter((name) => !paused.includes(name));
  // A leader is not stale before it has a successor.
  const parts =
    verb === "leads" && real.length === 0
      ? [...part(messages.paused, paused), ...part(messages.noQuorum, running)]
      : [...part(messages[verb], real), ...part(messages.stale, stale)];
  const look = stale.length === 0 ? verb : real.length === 0 ? "stale" : "rival";
  return { from, to, look, wordings: [parts.join(comma), [...real, ...stale].join(comma)] };
}

function leaseBands(holds: Account["holds"], end: Micros, lang: Lang): Band[] {
  const leases = holds.filter(({ isLease }) => isLease);
  const changes = leases.flatMap(({ from, to }) => [
    { at: from, by: 1 },
    { at: to ?? end, by: -1 },
  ]);
  let count = 0;
  return changes
    .sort((a, b) => a.at - b.at)
    .flatMap(({ at, by }, i): Band | [] => {
      count += by;
      const to = changes[i + 1]?.at ?? at;
      return count > 0 && to > at ? { from: at, to, look: "holds", wordings: [MESSAGES[lang].leases(count)] } : [];
    });
}
