/** Why a lock or a lease ended, why one holds it, why a write was lost or refused. */
import type { Micros } from "../base/units.ts";
import { type Band, covers, type Grant } from "../chart/chart.ts";
import type { ResourceWrite } from "../trace/lab-view.ts";
import { type Phrase, type Reasons, type Step, stepAt } from "./answer.ts";
import { obstacle, serversOf } from "./obstacles.ts";
import type { Reader } from "./reader.ts";

/** The last time that a client asked for what led to this event; 0 if a timer came between. */
function requestBefore(reader: Reader, event: number): number {
  const isClients = (link: number): boolean => reader.chart.lanes[reader.lane(link)]?.kind === "client";
  const link = reader.chain(event).find((one) => isClients(one) || reader.type(one) === "woke") ?? 0;
  return isClients(link) ? link : 0;
}

/** How a grant ended, after what kept its holder from keeping it. */
function endOf(reader: Reader, grant: Grant): (Step | undefined)[] {
  const { lane, from, to, expired, leases } = grant;
  const who = reader.id(lane);
  const request = requestBefore(reader, reader.serverEventAt(to));
  const isUp = reader.bandsAt(to, "down").every((band) => band.lane !== lane);
  if (!expired && reader.lane(request) === lane && isUp) return [stepAt(reader, request, { says: "letsGo", who })];
  const hindered = obstacle(reader, lane, serversOf(reader), {
    from: expired ? (leases.at(-1)?.from ?? from) : from,
    to,
  });
  const because = expired ? (hindered ?? lastRenewal(reader, grant)) : (stepAt(reader, isUp ? request : 0) ?? hindered);
  return [because, { at: to, lane, phrase: { says: expired ? "lockExpires" : "lockGone", who } }];
}

function lastRenewal(reader: Reader, { lane, leases }: Grant): Step | undefined {
  const last = leases.findLast(({ expiresAt }) => expiresAt !== null);
  const says = reader.chart.lanes[lane]?.kind === "leases" ? "leaseCounted" : "lastRenewal";
  return (
    last && { at: last.from, lane, phrase: { says, who: reader.id(lane), span: (last.expiresAt ?? 0) - last.from } }
  );
}

export function whyExpired(reader: Reader, grant: Grant): Reasons {
  const { lane, began, to } = grant;
  const renewal = lastRenewal(reader, grant);
  const [from, end] = [renewal?.at ?? grant.from, reader.serverEventAt(to)];
  const renewed = reader.serverEventAt(from);
  const request = requestBefore(reader, renewed);
  const both = {
    gist: { says: "notRenewed" },
    ends: [
      [end, from],
      [renewed, request === 0 ? from : reader.at(request)],
    ],
  } as const;
  if (reader.chart.lanes[lane]?.kind !== "leases")
    return {
      ...both,
      title: { says: "whyLockExpired", who: reader.id(lane) },
      steps: [renewal, ...endOf(reader, grant)],
    };
  const asked = request || requestBefore(reader, began);
  const told = reader.notesIn(from, from).findLast(({ figures }) => Object.values(figures).includes(grant.name));
  const steps = [
    stepAt(reader, asked),
    told === undefined ? renewal : stepAt(reader, told.event),
    obstacle(reader, reader.lane(asked), [reader.lane(end)], { from, to }),
    stepAt(reader, end, { says: "leaseExpires" }),
  ];
  return { ...both, title: { says: "whyLeaseExpired" }, steps };
}

export function grantAt({ chart }: Reader, lane: number, at: Micros): Grant | undefined {
  return chart.grants.findLast((grant) => grant.lane === lane && covers(grant, at));
}

/** When a program last began to act of its own accord. */
function setOutFor(reader: Reader, { lane, began }: Band): number {
  const since =
    reader.chart.bands.findLast((band) => band.lane === lane && band.kind === "believes" && band.began < began)?.to ??
    0;
  return reader.chain(began, since).findLast((link) => reader.lane(link) === lane && reader.type(link) === "sent") ?? 0;
}

export function whyBelieves(reader: Reader, belief: Band): Reasons {
  const { lane, began, from } = belief;
  const { grants, overlaps, bands } = reader.chart;
  const [who, ends] = [reader.id(lane), [[began]] as const];
  const asks = stepAt(reader, setOutFor(reader, belief), { says: "asksForLock", who });
  const own = grantAt(reader, lane, from);
  if (own === undefined) {
    const why = overlaps.find(({ event }) => event === began)?.why;
    const wrong: Phrase = why === undefined ? { says: "notGranted" } : { says: "overlap", why };
    const woken = reader
      .notesAlong(reader.chain(began))
      .findLast((note) => note.what === "lab-woken" && note.process === who);
    const steps = [woken ? stepAt(reader, woken.event) : asks, stepAt(reader, began)];
    return {
      title: { says: "whyBelieves", who },
      gist: belief.unjudged ? { says: "event", event: began } : wrong,
      steps,
      ends,
    };
  }
  const [title, gets] = [{ says: "whyHolds", who } as const, stepAt(reader, began, { says: "getsLock", who })];
  const before = grants.findLast((grant) => grant.to <= own.from && grant.lane >= 0);
  const waited = (grant: Grant): boolean =>
    grant.to >= (asks?.at ?? 0) ||
    bands.some((band) => covers(band, grant.to - 1) && band.to >= own.from && [lane, grant.lane].includes(band.lane));
  if (before === undefined || before.lane === lane || !waited(before))
    return { title, gist: { says: "wasFree" }, steps: [asks, gets], ends };
  const steps = endOf(reader, before);
  const gist = { says: before.expired ? "afterExpiry" : "afterOther", who: reader.id(before.lane) } as const;
  return { title, gist, steps: [...steps, gets], ends: [[began, endingOf(reader, before, steps)]] };
}

/** When the end of a grant was set off: by a request, or by the timer that found it over. */
function endingOf(reader: Reader, { to }: Grant, steps: readonly (Step | undefined)[]): Micros {
  const woke = reader.chain(reader.serverEventAt(to)).find((link) => reader.type(link) === "woke");
  return Math.max(steps[0]?.at ?? 0, woke === undefined ? to : reader.at(woke));
}

export function whyWaits(reader: Reader, { lane, began }: Band, at: Micros): Reasons | undefined {
  const holder = reader.chart.grants.findLast((grant) => covers(grant, at) && grant.lane !== lane && grant.lane >= 0);
  if (holder === undefined) return undefined;
  const who = reader.id(lane);
  const gist = { says: "getsLock", who: reader.id(holder.lane) } as const;
  const steps = [
    { at: holder.from, lane: holder.lane, phrase: gist },
    stepAt(reader, began, { says: "asksForLock", who }),
  ];
  return { title: { says: "whyWaits", who }, gist, steps, ends: [[began]] };
}

/** The write that one which came too late wiped out, or would have. */
export function writeBefore({ chart }: Reader, { event, client }: ResourceWrite): ResourceWrite | undefined {
  return chart.writes.findLast((write) => write.event < event && write.taken && write.client !== client);
}

export function whyTooLate(reader: Reader, write: ResourceWrite): Reasons | undefined {
  const { client: who, event, at, taken } = write;
  const victim = writeBefore(reader, write);
  if (victim === undefined) return undefined;
  const [lane, other] = [reader.laneOf(who), victim.client];
  const lost = reader.chart.grants.findLast((grant) => grant.lane === lane && grant.to <= at);
  const belief = reader.chart.bands.findLast(
    (band) => band.lane === lane && band.kind === "believes" && band.from <= at,
  );
  const hadIt = lost !== undefined && lost.to >= (belief?.from ?? 0);
  const before = hadIt ? endOf(reader, lost) : belief ? whyBelieves(reader, belief).steps.slice(-2) : [];
  const sentAt = reader.messageOf(reader.cause(event))?.sentAt ?? at;
  const pause = reader.chart.bands.findLast(
    (band) => band.lane === lane && band.kind === "paused" && victim.at <= band.to && band.to <= sentAt,
  );
  const delayed: Step = {
    at: sentAt,
    lane,
    phrase: { says: "travels", who, other: reader.id(reader.lane(event)), span: at - sentAt },
  };
  const hasIt = grantAt(reader, reader.laneOf(other), victim.at) !== undefined;
  const isStale = grantAt(reader, lane, at) === undefined;
  return {
    title: taken ? { says: "whyUpdateLost", who: other } : { says: "whyWriteRefused", who },
    gist: taken ? { says: "staleWrite", who, other } : isStale ? { says: "staleToken", who } : { says: "event", event },
    steps: [
      ...before,
      sentAt < victim.at ? delayed : undefined,
      stepAt(reader, victim.event, hasIt ? { says: "getsAndWrites", who: other } : undefined),
      stepAt(reader, event, taken ? { says: pause ? "wakesAndWrites" : "writesOver", who, other } : undefined),
    ],
    ends: [[event], [victim.event, hadIt ? Math.min(endingOf(reader, lost, before), victim.at - 1) : victim.at - 1]],
  };
}
