/** Builds the timeline's lanes for a story about etcd's store: its keys, or the progress of its only put. */
import { type Micros, SECOND } from "../../../../engine/index.ts";
import { clampedRatio, leaseLeft, type Replay, type StoreReplay } from "../../../../engine/replay.ts";
import type { CLUSTER_EN } from "../stage/cluster/en.ts";
import type { TimelineBand, TimelineLane } from "../../stage/timeline/lane.ts";

export function storeLanes(replay: Replay, store: StoreReplay, strings: typeof CLUSTER_EN): TimelineLane[] {
  const { changes, leases, delivered } = store;
  if (changes.length < 2 && leases.length === 0)
    return replay.servers.map(({ id }) => ({
      name: id,
      main: true,
      bands: putBands(
        store.way.filter(({ process }) => process === id),
        replay.endsAt,
        strings,
      ),
    }));
  const keys = [...new Set(changes.map(({ key }) => key))].map((key) => ({
    name: key.replace(/.*\//, ""),
    main: true,
    bands: keyBands(key, replay, store),
  }));
  const instants = [...new Set(delivered.map(({ at }) => at))];
  const bands = instants.map(
    (from, i): TimelineBand => ({
      from,
      to: instants[i + 1] ?? replay.endsAt,
      kind: "written",
      label: delivered
        .filter(({ at }) => at === from)
        .map(({ revision }) => revision)
        .join(", "),
    }),
  );
  return delivered.length === 0 ? keys : [...keys, { name: strings.watcher, main: false, bands }];
}

function keyBands(key: string, replay: Replay, { changes, leases }: StoreReplay): TimelineBand[] {
  const own = changes.filter((change) => change.key === key);
  const levelAt = (at: Micros): number => clampedRatio(leaseLeft(replay, at) ?? 0, (leases[0]?.ttl ?? 0) * SECOND);
  const fill = { levelAt, breaks: leases.flatMap(({ at, left }) => [at, at + (left ?? 0)]) };
  return own.flatMap(({ type, at, value, lease }, i): TimelineBand[] =>
    type === "delete"
      ? []
      : [
          {
            from: at,
            to: own[i + 1]?.at ?? replay.endsAt,
            label: value,
            ...(lease === null ? { kind: "value" } : { kind: "holds", fill }),
          },
        ],
  );
}

function putBands(way: StoreReplay["way"], endsAt: Micros, strings: typeof CLUSTER_EN): TimelineBand[] {
  const [durable = endsAt, applied = endsAt] = ["durable", "applied"].map(
    (stage) => way.find((step) => step.stage === stage)?.at,
  );
  return [
    { from: durable, to: applied, kind: "stored", label: strings.way.durable },
    { from: applied, to: endsAt, kind: "value", label: strings.way.applied },
  ];
}
