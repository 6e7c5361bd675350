/** Turns a run's account into the bands of one process, of the file, or of the register's writes. */
import {
  type Account,
  covers,
  type Hold,
  type Micros,
  nameIn,
  type ProcessId,
  type SpanKind,
} from "../../../../engine/index.ts";
import { BAND_LOOKS, type BandKind } from "../../../shared/draw/band-kinds.ts";
import type { Fill, LaneBand } from "../../../shared/draw/lanes.ts";
import { leaseLevel } from "../../../shared/draw/lease-level.ts";
import { observedText } from "../words/observed-text.ts";
import type { LaneMessages } from "./messages.ts";
import { type SpanPart, splitAtPauses } from "./pauses.ts";

export interface BandSource {
  readonly account: Account;
  /** The time at which open bands end. */
  readonly end: Micros;
  readonly messages: LaneMessages;
}

export const markAt = (kind: BandKind, at: Micros, label = ""): LaneBand => ({ kind, from: at, to: at + 1, label });

/** The fraction of the hold's lease that is left. It stays full while nothing counts it down. */
export function leaseFill({ leases = [] }: Pick<Hold, "leases">): Fill {
  return {
    levelAt: (at) =>
      leaseLevel(
        leases.findLast(({ from }) => from <= at),
        at,
      ),
    breaks: () => leases.flatMap(({ from, expiresAt }) => [from, expiresAt ?? from]),
  };
}

/** A cut link belongs to neither of its ends, and a replaced primary has the band of a primary. */
const hasBand = (kind: SpanKind): boolean => kind !== "cut" && kind !== "replaced";

/** Boxes come last, so that they are drawn over the lines. */
export function processBands(source: BandSource, id: ProcessId): LaneBand[] {
  const { account, end, messages } = source;
  const spans = account.spans.filter(({ process, kind, from, to }) => process === id && hasBand(kind) && to !== from);
  const holds = account.holds.filter(({ client }) => client === id);
  const parts = spans.flatMap((span) => splitAtPauses(account, span));
  const states = parts.map((span): LaneBand => {
    const { kind, from, to, began } = span;
    const hold = kind === "holder" ? (holds.findLast((one) => covers(one, from)) ?? {}) : undefined;
    const label = labelOf(span, source);
    return { kind, from, to: to ?? Math.max(end, from + 1), began, label, ...(hold && { fill: leaseFill(hold) }) };
  });
  const marks = account.events.flatMap(({ what, process, at }) => {
    const label = process === id ? messages.events[what] : undefined;
    return label === undefined ? [] : markAt("failure", at, label);
  });
  const isBox = ({ kind }: LaneBand): number => Number(BAND_LOOKS[kind].fill !== undefined);
  const claims = states.filter(({ kind }) => kind === "holder");
  return [...holds.flatMap((hold) => holdBands(hold, claims, source)), ...states, ...marks].sort(
    (a, b) => isBox(a) - isBox(b),
  );
}

function labelOf(span: SpanPart, { account, messages }: BandSource): string {
  const { kind, process, from, term = 0, other, text = "", site, isPaused } = span;
  const { subject } = account;
  const name = nameIn(account, process, "short");
  if (site !== undefined) return messages.siteLost(site);
  switch (kind) {
    case "primary":
      return messages.primary(name);
    case "stale-leader":
      return isPaused ? messages.pausedLeader(name) : messages.staleLeader(name);
    case "leader":
    case "candidate":
      return account.isEnsemble ? messages.ensemble[kind](name) : messages[kind](name, term);
    case "holder":
      return subject === "store" || subject === "register" || subject === "counter"
        ? text
        : messages.holder[subject](name);
    case "stale-holder":
      if (subject === "version") return messages.outdated;
      if (subject === "lead" || subject === "listing") return messages.withoutLock[subject].lost(name);
      return account.holds.some((hold) => hold.client === process && hold.from <= from)
        ? messages.staleHolder(name)
        : messages.falseHolder(name);
    case "value":
      return account.clients.some(({ id }) => id === process) ? messages.sees(observedText(account, text)) : text;
    default:
      return other === undefined ? messages.states[kind] : messages.waitsFor(nameIn(account, other, "short"));
  }
}

/** The parts of a hold that its client does not claim, and a cross if the client lost it. */
function holdBands(hold: Hold, allClaims: readonly LaneBand[], { account, end, messages }: BandSource): LaneBand[] {
  const { subject } = account;
  const kept =
    subject === "lead" || subject === "listing" ? messages.withoutLock[subject].kept : messages.states.listed;
  const { from, ending = "released", event: began } = hold;
  const [to, fill] = [hold.to ?? end, leaseFill(hold)];
  const lost = ending === "released" ? [] : [markAt("failure", to, messages.endings[ending])];
  if (hold.isLease) return [{ kind: "holder", from, to, began, fill, label: messages.lease }, ...lost];
  const claims = allClaims.filter((band) => covers(hold, band.from));
  const parts = [...claims, null].flatMap((next, i): LaneBand[] => {
    const part = { from: claims[i - 1]?.to ?? from, to: next?.from ?? to };
    const label = next === null && claims.length > 0 ? kept : "";
    return part.from < part.to ? [{ ...part, kind: "listed", began, fill, label }] : [];
  });
  return [...parts, ...lost];
}

const WRITE_KINDS = { accepted: "accepted", stale: "stale-write", refused: "failure" } as const;

/** Each write lasts until the next one that is accepted. The row of a version check has its values instead. */
export function fileBands({ account, end, messages }: BandSource): LaneBand[] {
  const { writes, reads, spans, clients } = account;
  if (reads !== undefined) return counterBands({ account, end, messages });
  const values = spans.filter(({ kind, process }) => kind === "value" && clients.every(({ id }) => id !== process));
  return [
    ...values.map(({ kind, from, to, began, text = "" }) => ({ kind, from, to: to ?? end, began, label: text })),
    ...writes.map(({ client, at, fate, event }, i) => ({
      kind: WRITE_KINDS[fate],
      from: at,
      to: Math.max(at + 1, writes.find((next, k) => k > i && next.fate !== "refused")?.at ?? end),
      began: event,
      label: messages.fates[fate](nameIn(account, client)),
    })),
  ];
}

/** Each band extends to the next request, to make room for its label. */
function counterBands({ account, end, messages }: BandSource): LaneBand[] {
  const reads = (account.reads ?? []).map(
    ({ value, ...read }) =>
      ({ ...read, kind: value === null ? "failure" : "undecided", value, verb: "reads" }) as const,
  );
  const writes = account.writes.map(
    ({ fate, count, ...write }) =>
      ({ ...write, kind: WRITE_KINDS[fate], value: count?.value, verb: "writesValue" }) as const,
  );
  return [...reads, ...writes]
    .sort((a, b) => a.event - b.event)
    .map(({ kind, client, at, event, value, verb }, i, all) => {
      const name = nameIn(account, client);
      const label = typeof value === "number" ? messages[verb](name, value) : messages.fates.refused(name);
      return { kind, from: at, to: Math.max(at + 1, all[i + 1]?.at ?? end), began: event, label };
    });
}

const REQUEST_KINDS = { undecided: "undecided", committed: "accepted", lost: "failure" } as const;

/** A write's band extends to the next write, to make room for its label. */
export function requestBands({ account, end }: BandSource): LaneBand[] {
  return account.requests
    .filter(({ does }) => does === "write")
    .map(({ outcome, fate, askedAt, value }, i, all) => ({
      kind: REQUEST_KINDS[outcome === "refused" ? "lost" : fate],
      from: askedAt,
      to: Math.max(askedAt + 1, all[i + 1]?.askedAt ?? end),
      label: value ?? "",
    }));
}
