/** The lock sandbox's timeline: when each client held the lock, when it only thought so, and when it waited. */
import { clientName, type Hold, type LabView, type Micros, type ProcessId, type Wait } from "../../../engine/index.ts";
import { levelAt } from "../../playback/store/lock-facts.ts";
import type { Fill } from "../../shared/draw/lanes.ts";
import type { TimelineBand, TimelineLane } from "../stage/timeline/lane.ts";
import { clusterLane, faultBands, type LaneSource, networkLanes } from "../timeline/live-lanes.ts";
import { LOCK_MESSAGES, type LockMessages } from "./messages.ts";

/** With more clients than this, they share one lane for holders and one for stale holders. */
const LANES_MAX = 5;

export const lockLanes: LaneSource = (run, end, language) => {
  if (run.lab === null) return [];
  const clients = clientLanes(run.lab, end, LOCK_MESSAGES[language.lang], (id) => faultBands(run, id, end, language));
  return [...clients, clusterLane(run, end, language), ...networkLanes(run, end, language)];
};

export function clientLanes(
  lab: LabView,
  end: Micros,
  messages: LockMessages,
  faultsOf: (client: ProcessId) => readonly TimelineBand[],
): readonly TimelineLane[] {
  const isCrowd = lab.clients.length > LANES_MAX;
  const holds = [
    ...lab.held.map((hold) => ({ client: hold.client, band: heldBand(hold, end) })),
    ...beliefsOf(lab, end).map(({ client, from, to, isTrue }) => {
      const label = isCrowd ? clientName(client ?? "") : isTrue ? messages.holdsLock : messages.stale;
      return { client, band: { kind: isTrue ? "holds" : "wrong", from, to, label } satisfies TimelineBand };
    }),
  ];
  const writes = (lab.resource?.writes ?? []).flatMap(({ client, at, taken, lostUpdate }) =>
    taken && !lostUpdate
      ? []
      : {
          client,
          band: {
            kind: taken ? "lost" : "refused",
            from: at,
            to: at + 1,
            label: taken ? messages.staleWrite : messages.refusedWrite,
          } satisfies TimelineBand,
        },
  );
  const expiries = lab.held.flatMap(({ client, to, expired }) =>
    expired === true && to !== null
      ? { client, band: { kind: "refused", from: to, to: to + 1, label: messages.expired } satisfies TimelineBand }
      : [],
  );
  const waits = isCrowd
    ? []
    : waitsOf(lab, end).map(({ client, from, to, holder, isNext }) => {
        const label = isNext && holder !== null ? messages.waitsForLane(clientName(holder)) : messages.queued;
        return { client, band: { kind: "waits", from, to, label } satisfies TimelineBand };
      });
  const bands = [...waits, ...holds, ...expiries, ...writes];
  const lane = (
    name: string,
    keep: (one: (typeof bands)[number]) => boolean,
    under: readonly TimelineBand[] = [],
  ): TimelineLane => ({
    name,
    bands: [...bands.filter(keep).map(({ band }) => band), ...under],
    main: true,
  });
  return isCrowd
    ? [
        lane(messages.holder, ({ band }) => band.kind !== "wrong"),
        lane(messages.staleLane, ({ band }) => band.kind === "wrong"),
      ]
    : lab.clients.map(({ id }) => lane(clientName(id), ({ client }) => client === id, faultsOf(id)));
}

/** The servers' side of a hold has no outline. Its fill is the lease that remains. */
function heldBand(hold: Hold, end: Micros): TimelineBand {
  return { kind: "unaware", from: hold.from, to: hold.to ?? end, label: "", fill: leaseFill(hold) };
}

/** A sawtooth with one tooth per renewal. */
export function leaseFill({ leases = [] }: Hold): Fill {
  return {
    levelAt: (at) => levelAt(leases.findLast(({ from }) => from <= at) ?? { expiresAt: null, span: null }, at),
    breaks: leases.flatMap(({ from, expiresAt }) => [from, expiresAt ?? from]),
  };
}

/** Splits each wait by the holder of the time. A waiter is not next if the servers' queue has another one before it. */
export function waitsOf({ waited, held, queue }: Pick<LabView, "waited" | "held" | "queue">, end: Micros) {
  const turnOf = ({ client, from, to }: Wait): number => {
    const granted = held.find((hold) => hold.client === client && hold.from >= from && hold.from <= (to ?? end));
    const place = to === null ? queue.findIndex((entry) => entry.client === client) : -1;
    return granted?.from ?? (place < 0 ? Number.POSITIVE_INFINITY : end + place);
  };
  return held.flatMap((hold) => {
    const parts = waited.flatMap((wait) => {
      const [from, to] = [Math.max(wait.from, hold.from), Math.min(wait.to ?? end, hold.to ?? end)];
      return to > from && turnOf(wait) !== hold.from ? { client: wait.client, from, to, turn: turnOf(wait) } : [];
    });
    return parts.map(({ turn, ...part }) => ({
      ...part,
      holder: hold.client,
      isNext: hold.token === null || !parts.some((other) => other.turn < turn && other.to > part.from),
    }));
  });
}

type Holds = Pick<LabView, "believed" | "held">;

interface Belief {
  readonly client: ProcessId | null;
  readonly from: Micros;
  readonly to: Micros;
  readonly isTrue: boolean;
}

/** Splits each belief where it becomes true or false. */
export function beliefsOf({ believed, held }: Holds, end: Micros): readonly Belief[] {
  return believed.flatMap(({ client, from, to, otherLock = false }) => {
    const parts: Belief[] = [];
    const reach = (until: Micros, isTrue: boolean): void => {
      const part = { client, from: parts.at(-1)?.to ?? from, to: Math.min(until, to ?? end), isTrue };
      if (part.to > part.from) parts.push(part);
    };
    for (const hold of held) {
      if (hold.client !== client) continue;
      reach(hold.from, false);
      reach(hold.to ?? end, true);
    }
    reach(end, otherLock);
    return parts;
  });
}
