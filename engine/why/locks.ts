/** Explains why a lock or lease ended, why a client holds the lock, and why a write was lost or refused. */
import { spansAt } from "../trace/account.ts";
import type { Micros } from "../base/units.ts";
import { type ChartBand, covers, type Grant, intersects } from "../chart/chart.ts";
import type { ResourceWrite } from "../trace/lab-view.ts";
import { type AnswerPhrase, type ExplanationStep, type Reasons, stepAt, titleStep } from "./answer.ts";
import { lostMessageStep, longestObstacle, outageStep, serversOf } from "./obstacles.ts";
import type { ChartReader } from "./reader.ts";
import { obstacleStep } from "./waiting.ts";

/** The nearest client event on this event's causal chain, or 0 if a timer comes first. */
export function requestBefore(reader: ChartReader, event: number): number {
  const isClients = (link: number): boolean => reader.chart.lanes[reader.lane(link)]?.kind === "client";
  const link = reader.chain(event).find((one) => isClients(one) || reader.type(one) === "woke") ?? 0;
  return isClients(link) ? link : 0;
}

const SESSION = { begins: "lastPing", ends: "sessionExpires", gist: "notPinged" } as const;
const DEADLINE = { begins: "untilDeadline", ends: "deadlinePasses", gist: "notReleased" } as const;
/** The holder may have gone on renewing on the old primary, and even have unlocked there. */
const COPY = { begins: "lastCopy", ends: "copyExpires", gist: "notCopied" } as const;

/** The sentences of a lock whose time is not kept by a lease, or whose last lease has outlasted a failover. */
function expiryPhrasesOf(
  { chart: { account, bands } }: ChartReader,
  { from, to, leases = [] }: Grant,
): typeof SESSION | typeof DEADLINE | typeof COPY | undefined {
  if (account.isEnsemble) return SESSION;
  if (account.hasDeadlines) return DEADLINE;
  const renewedAt = leases.at(-1)?.from ?? from;
  const [first, last] = [from, to - 1].map((at) => bands.findLast((one) => one.kind === "primary" && one.from <= at));
  return last !== undefined && first?.lane !== last.lane && last.from >= renewedAt ? COPY : undefined;
}

/** The steps that explain how a grant ended, preceded by the fault that made its holder lose it. */
function endOf(reader: ChartReader, grant: Grant): (ExplanationStep | undefined)[] {
  const { lane, to } = grant;
  const expired = grant.ending === "expired";
  const who = reader.id(lane);
  const request = requestBefore(reader, reader.serverEventAt(to));
  const isUp = reader.bandsAt(to, "down").every((band) => band.lane !== lane);
  if (!expired && reader.lane(request) === lane && isUp) return [stepAt(reader, request, { kind: "letsGo", who })];
  if (expired) {
    const found = timerBefore(reader, to);
    const spot = found === 0 ? { at: to, lane } : reader.spot(found);
    const kind = expiryPhrasesOf(reader, grant)?.ends ?? (wasUnused(reader, grant) ? "waiterExpires" : "lockExpires");
    return [renewalObstacle(reader, grant) ?? lastRenewal(reader, grant), { ...spot, phrase: { kind, who } }];
  }
  const successor = reader.chart.bands.find((band) => band.kind === "primary" && band.from === to);
  const gone = { kind: "lockGone", who } as const;
  const because = stepAt(reader, isUp ? request : 0) ?? earlyLossCause(reader, grant);
  return [because, successor && titleStep(reader, successor.began), { at: to, lane, phrase: gone }];
}

/** The steps for a lock or lease expiry that lies on this causal chain. */
export function expiryAlong(
  reader: ChartReader,
  chain: readonly number[],
): readonly (ExplanationStep | undefined)[] | undefined {
  const [from, to] = [reader.at(chain.at(-1) ?? 0), reader.at(chain[0] ?? 0)];
  const grant = reader.chart.grants.find(
    (one) => one.ending === "expired" && from <= one.to && one.to <= to && timerBefore(reader, one.to) === chain.at(-1),
  );
  return grant && whyExpired(reader, grant).steps.slice(-2);
}

/** The server timer that triggered the server activity at this time, or 0 if there is none. */
function timerBefore(reader: ChartReader, at: Micros): number {
  const woke = reader.chain(reader.serverEventAt(at)).find((link) => reader.type(link) === "woke") ?? 0;
  return reader.chart.lanes[reader.lane(woke)]?.kind === "server" ? woke : 0;
}

/** The fault that kept a holder from renewing. Of the faults it had survived, only a cut that lost a message counts. */
function renewalObstacle(reader: ChartReader, { lane, from, to, leases = [] }: Grant): ExplanationStep | undefined {
  const during = { from: leases.at(-1)?.from ?? from, to };
  const step = longestObstacle(reader, lane, serversOf(reader), during);
  const isCut = step?.phrase.kind === "cutFrom";
  if (step === undefined || step.at >= (isCut ? from : during.from) || (step.lane === lane && !isCut) || step.lane < 0)
    return step;
  return isCut && lostMessageStep(reader, (sender) => sender === lane, during) ? step : undefined;
}

/** The fault that made the servers drop a grant early: a crash during the grant, or a clock change. */
function earlyLossCause(reader: ChartReader, { lane, from, to }: Grant): ExplanationStep | undefined {
  const servers = serversOf(reader);
  const down = reader.chart.bands.findLast(
    (band) => band.kind === "down" && from <= band.from && band.from <= to && [lane, ...servers].includes(band.lane),
  );
  if (down !== undefined) return outageStep(reader, down);
  const clock = reader.faults.findLast(
    ({ what, at, process }) => what === "clock" && at <= to && servers.includes(reader.laneOf(process)),
  );
  return clock ? stepAt(reader, clock.event) : longestObstacle(reader, lane, servers, { from, to });
}

function lastRenewal(reader: ChartReader, grant: Grant): ExplanationStep | undefined {
  const { lane, leases = [] } = grant;
  const last = leases.findLast(({ expiresAt }) => expiresAt !== null);
  if (last === undefined) return undefined;
  const [at, span] = [last.from, (last.expiresAt ?? 0) - last.from];
  // A waiter's lease may run out just before the holder's key is deleted.
  if (span <= 0) return { at, lane, phrase: { kind: "grantedOverdue", who: reader.id(lane) } };
  const leadership = reader.chart.bands.find(({ kind, from }) => kind === "leader" && from === at);
  if (leadership !== undefined)
    return { at, lane: leadership.lane, phrase: { kind: "leaseRestarted", who: reader.id(leadership.lane), span } };
  const own = expiryPhrasesOf(reader, grant);
  if (own !== undefined) return { at, lane, phrase: { kind: own.begins, who: reader.id(lane), span } };
  const kind = reader.chart.lanes[lane]?.kind === "leases" || wasUnused(reader, grant) ? "leaseCounted" : "lastRenewal";
  return { at, lane, phrase: { kind, who: reader.id(lane), span } };
}

/** Whether the lock passed to a waiter that never learned of it, such as one that had crashed. */
function wasUnused({ chart }: ChartReader, grant: Grant): boolean {
  const isBelief = (band: ChartBand): boolean =>
    band.kind === "holder" && band.lane === grant.lane && intersects(band, grant);
  return chart.lanes[grant.lane]?.kind === "client" && !chart.bands.some(isBelief);
}

export function expiryTitle(reader: ChartReader, grant: Grant): AnswerPhrase {
  if (reader.chart.lanes[grant.lane]?.kind === "leases") return { kind: "whyLeaseExpired", owner: grant.client };
  return { kind: wasUnused(reader, grant) ? "whyWaiterExpired" : "whyLockExpired", who: reader.id(grant.lane) };
}

export function whyExpired(reader: ChartReader, grant: Grant, end = reader.serverEventAt(grant.to)): Reasons {
  const { lane, event: began, to } = grant;
  const renewal = lastRenewal(reader, grant);
  const from = renewal?.at ?? grant.from;
  const renewed = reader.serverEventAt(from);
  const request = requestBefore(reader, renewed);
  const both = {
    title: expiryTitle(reader, grant),
    gist: { kind: expiryPhrasesOf(reader, grant)?.gist ?? "notRenewed" },
    ends: [
      [end, from],
      [renewed, request === 0 ? from : reader.at(request)],
    ],
  } as const;
  if (reader.chart.lanes[lane]?.kind !== "leases") return { ...both, steps: [renewal, ...endOf(reader, grant)] };
  const asked = request || requestBefore(reader, began);
  const noted = reader.notesIn(from, from).findLast(({ figures }) => Object.values(figures).includes(grant.identity));
  // A new leader restarts all leases at once, so several may expire in one instant.
  const expiry = reader
    .notesIn(to, to)
    .find(({ what, figures }) => what === "lease-expired" && figures["lease"] === grant.identity);
  const steps = [
    stepAt(reader, asked),
    noted === undefined ? renewal : stepAt(reader, noted.event),
    longestObstacle(reader, reader.lane(asked), [reader.lane(end)], { from, to }),
    stepAt(reader, expiry?.event ?? end),
  ];
  return { ...both, steps };
}

export function grantAt({ chart }: ChartReader, lane: number, at: Micros): Grant | undefined {
  return chart.grants.findLast((grant) => grant.lane === lane && covers(grant, at));
}

/** The first message that the client sent on the causal chain that led to this belief. */
function firstRequestFor(reader: ChartReader, { lane, began }: ChartBand): number {
  const since =
    reader.chart.bands.findLast((band) => band.lane === lane && band.kind === "holder" && band.began < began)?.to ?? 0;
  return reader.chain(began, since).findLast((link) => reader.lane(link) === lane && reader.type(link) === "sent") ?? 0;
}

export function whyBelieves(reader: ChartReader, belief: ChartBand, at = belief.from): Reasons {
  const { lane, began, from } = belief;
  const { grants, account, bands } = reader.chart;
  const [who, ends] = [reader.id(lane), [[began]] as const];
  const asks = stepAt(reader, firstRequestFor(reader, belief), { kind: "asksForLock", who });
  const own = grantAt(reader, lane, from);
  const later = own === undefined ? grantAt(reader, lane, at) : undefined;
  // A failover can make a wrong belief true.
  if (later !== undefined) {
    const steps = [asks, { at: later.from, lane, phrase: { kind: "getsLock", who } } as const];
    return { title: { kind: "whyHolds", who }, gist: { kind: "hasLock", who }, steps, ends };
  }
  if (own === undefined) {
    const why = account.overlaps.find(({ event }) => event === began)?.why;
    const isUnjudged =
      !["lock", "lead"].includes(account.subject) ||
      spansAt(account, from, "other-lock").some(({ process }) => process === who);
    const wrong: AnswerPhrase = why === undefined ? { kind: "notGranted" } : { kind: "overlap", why };
    const woken = reader
      .notesAlong(reader.chain(began))
      .findLast((note) => note.what === "lab-woken" && note.process === who);
    const neighbour = reader.bandsAt(from, "down", "paused").findLast((band) => !serversOf(reader).includes(band.lane));
    const fault =
      why === "not-first"
        ? neighbour && outageStep(reader, neighbour)
        : longestObstacle(reader, lane, serversOf(reader), { from: asks?.at ?? from, to: from });
    const steps = [
      fault,
      woken ? stepAt(reader, woken.event) : asks,
      stepAt(reader, began, isUnjudged ? undefined : { kind: "mistakes", who }),
    ];
    return {
      title: { kind: "whyBelieves", who },
      gist: isUnjudged ? { kind: "event", event: began } : wrong,
      steps,
      ends,
    };
  }
  const [title, gets] = [{ kind: "whyHolds", who } as const, stepAt(reader, began, { kind: "getsLock", who })];
  // A waiter whose lease expires together with the holder's is first for no time.
  const before = grants.findLast((grant) => grant.to <= own.from && grant.from < grant.to && grant.lane >= 0);
  const waited = (grant: Grant): boolean =>
    grant.to >= (asks?.at ?? 0) ||
    bands.some((band) => covers(band, grant.to - 1) && band.to >= own.from && [lane, grant.lane].includes(band.lane));
  if (before === undefined || before.lane === lane || !waited(before))
    return { title, gist: { kind: "wasFree" }, steps: [asks, gets], ends };
  const steps = endOf(reader, before);
  const gist = {
    kind: before.ending === "expired" ? "afterExpiry" : before.ending === "forgotten" ? "afterLoss" : "afterOther",
    who: reader.id(before.lane),
  } as const;
  return { title, gist, steps: [...steps, gets], ends: [[began, steps.at(-1)?.at ?? from]] };
}

/** Why a client still believes in a lock that it has lost; undefined if it has not lost one. */
export function whyStillBelieves(
  reader: ChartReader,
  { lane, began, from }: ChartBand,
  at: Micros,
): Reasons | undefined {
  const own = grantAt(reader, lane, from);
  if (own === undefined || grantAt(reader, lane, at) !== undefined) return undefined;
  const who = reader.id(lane);
  return {
    title: { kind: "whyBelieves", who },
    gist: { kind: "unaware", who },
    steps: [
      stepAt(reader, began, { kind: "getsLock", who }),
      ...endOf(reader, own),
      obstacleStep(reader, lane, at, at),
    ],
    ends: [[reader.serverEventAt(own.to), own.to - 1], [began]],
  };
}

/** The write that a stale write overwrote, or would have overwritten. */
export function writeBefore({ chart }: ChartReader, { event, client }: ResourceWrite): ResourceWrite | undefined {
  return chart.account.writes.findLast(
    (write) => write.event < event && write.fate !== "refused" && write.client !== client,
  );
}

export function whyStaleWrite(reader: ChartReader, write: ResourceWrite): Reasons | undefined {
  const { client: who, event, at } = write;
  const taken = write.fate !== "refused";
  const victim = writeBefore(reader, write);
  if (victim === undefined) return undefined;
  const [lane, other] = [reader.laneOf(who), victim.client];
  const read = reader.chart.account.reads?.findLast((one) => one.client === who && one.event < event);
  // The writer of a stale count may well hold the lock. What matters is the write that came after its read.
  if (taken && read !== undefined)
    return {
      title: { kind: "whyUpdateLost", who: other },
      gist: { kind: "staleRead", who, other },
      steps: [read, victim, write].map((one) => stepAt(reader, one.event)),
      ends: [[event], [victim.event]],
    };
  const lost = reader.chart.grants.findLast((grant) => grant.lane === lane && grant.to <= at);
  const belief = reader.chart.bands.findLast((band) => band.lane === lane && band.kind === "holder" && band.from <= at);
  const hadIt = lost !== undefined && lost.to >= (belief?.from ?? 0);
  const before = hadIt ? endOf(reader, lost) : belief ? whyBelieves(reader, belief).steps.slice(-3) : [];
  const sentAt = reader.messageOf(reader.cause(event))?.sentAt ?? at;
  const pause = reader.chart.bands.findLast(
    (band) => band.lane === lane && band.kind === "paused" && victim.at <= band.to && band.to <= sentAt,
  );
  const delayed: ExplanationStep = {
    at: sentAt,
    lane,
    phrase: { kind: "travels", who, other: reader.id(reader.lane(event)), span: at - sentAt },
  };
  const hasIt = grantAt(reader, reader.laneOf(other), victim.at) !== undefined;
  const refusal = { kind: "fenceRefuses", who, token: write.token ?? "", greatest: write.greatest ?? "" } as const;
  const isStale = grantAt(reader, lane, at) === undefined;
  return {
    title: taken ? { kind: "whyUpdateLost", who: other } : { kind: "whyWriteRefused", who },
    gist: taken ? { kind: "staleWrite", who, other } : isStale ? { kind: "staleToken", who } : refusal,
    steps: [
      ...before,
      sentAt < victim.at ? delayed : undefined,
      stepAt(reader, victim.event, hasIt ? { kind: "getsAndWrites", who: other } : undefined),
      stepAt(reader, event, taken ? { kind: pause ? "wakesAndWrites" : "writesOver", who, other } : refusal),
    ],
    ends: [[event], [victim.event, hadIt ? Math.min(before.at(-1)?.at ?? at, victim.at - 1) : victim.at - 1]],
  };
}
