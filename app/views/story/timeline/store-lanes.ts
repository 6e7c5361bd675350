/** Builds the timeline's lanes for a story about etcd's store: its keys, or the progress of its only put. */
import type { Micros } from "../../../../engine/index.ts";
import type { Replay, StoreReplay } from "../../../../engine/replay.ts";
import { shorten } from "../../../shared/shorten.ts";
import type { CLUSTER_EN } from "../stage/cluster/en.ts";
import { isSinglePut, rankedKeys } from "../stage/cluster/store-model.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { leaseFill } from "../../stage/timeline/bands.ts";
import type { TimelineLane } from "../../stage/timeline/lanes.ts";

const KEYS_MAX = 3;
const NAME_LENGTH_MAX = 6;

export function storeLanes(replay: Replay, store: StoreReplay, strings: typeof CLUSTER_EN): TimelineLane[] {
  const { changes, delivered } = store;
  if (isSinglePut(store))
    return replay.servers.map(({ id }) => ({
      of: id,
      name: id,
      main: true,
      bands: putBands(
        store.way.filter(({ process }) => process === id),
        replay.endsAt,
        strings,
      ),
    }));
  const shown = new Set(
    rankedKeys(changes, replay)
      .slice(0, KEYS_MAX)
      .map(({ key }) => key),
  );
  const names = [...new Set(changes.map(({ key }) => key))].filter((key) => shown.has(key));
  const keys = names.map((key) => ({
    of: "key" as const,
    name: laneName(key),
    main: true,
    bands: keyBands(key, replay, store),
  }));
  const revisions = new Map<Micros, Set<number>>();
  for (const { at, revision } of delivered) revisions.set(at, (revisions.get(at) ?? new Set()).add(revision));
  const bands = [...revisions].map(
    ([from, sent], i, all): LaneBand => ({
      from,
      to: all[i + 1]?.[0] ?? replay.endsAt,
      kind: "value",
      label: [...sent].join(", "),
    }),
  );
  return delivered.length === 0 ? keys : [...keys, { of: "key", name: strings.watcher, main: false, bands }];
}

/** A key's last segment, with more of the key if that segment is only a number. */
function laneName(key: string): string {
  const segment = key.replace(/^.*\/(?=.)/, "");
  if (!/^\d+$/.test(segment)) return shorten(segment, NAME_LENGTH_MAX);
  return key.length <= NAME_LENGTH_MAX ? key : `…${key.slice(2 - NAME_LENGTH_MAX)}`;
}

function keyBands(key: string, replay: Replay, { changes }: StoreReplay): LaneBand[] {
  const own = changes.filter((change) => change.key === key);
  const fillOf = (lease: string) => leaseFill(replay.account.holds.find(({ identity }) => identity === lease) ?? {});
  return own.flatMap(({ type, at, value, lease }, i): LaneBand[] =>
    type === "delete"
      ? []
      : [
          {
            from: at,
            to: own[i + 1]?.at ?? replay.endsAt,
            label: value,
            ...(lease === null ? { kind: "key" } : { kind: "holder", fill: fillOf(lease) }),
          },
        ],
  );
}

function putBands(way: StoreReplay["way"], endsAt: Micros, strings: typeof CLUSTER_EN): LaneBand[] {
  const [durable = endsAt, applied = endsAt] = ["durable", "applied"].map(
    (stage) => way.find((step) => step.stage === stage)?.at,
  );
  return [
    { from: durable, to: applied, kind: "stored", label: strings.way.durable },
    { from: applied, to: endsAt, kind: "key", label: strings.way.applied },
  ];
}
