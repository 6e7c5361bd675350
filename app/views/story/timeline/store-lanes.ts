/** Builds the timeline's lanes for a story about etcd's store: its keys, or the progress of its only put. */
import { givenName, isDown, type Micros, nameIn } from "../../../../engine/index.ts";
import {
  type Replay,
  type ServerReplay,
  spansOf,
  type StoreReplay,
  type Track,
  valueAt,
} from "../../../../engine/api/replay.ts";
import { shorten } from "../../../shared/shorten.ts";
import { wordingWithin } from "../../../shared/width-in-letters.ts";
import type { CLUSTER_EN } from "../stage/cluster/en.ts";
import { isSinglePut, rankedKeys } from "./store-keys.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { leaseFill } from "../../stage/timeline/bands.ts";
import type { TimelineLane } from "../../stage/timeline/lanes.ts";

type PutBands = [onDisk: LaneBand, inStore: LaneBand];

const KEYS_MAX = 3;
const NAME_LENGTH_MAX = 6;

/** @param revisions each member's revision. With them, a put leaves a member's store from its crash until it has recovered */
export function storeLanes(
  replay: Replay,
  store: StoreReplay,
  strings: typeof CLUSTER_EN,
  revisions?: ReadonlyMap<string, Track<number>>,
): TimelineLane[] {
  const { changes, delivered } = store;
  if (isSinglePut(store))
    return replay.servers.map(({ id, samples }) => {
      const way = store.way.filter(({ process }) => process === id);
      const bands = putBands(way, replay.endsAt, strings);
      const track = revisions?.get(id);
      const { wordings = [] } = givenName(replay.account.topology, id) ?? {};
      const name = wordingWithin(wordings, NAME_LENGTH_MAX) ?? nameIn(replay.account, id, "disc");
      return { of: id, name, main: true, bands: track ? withOutages(bands, samples, track) : bands };
    });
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
  const told = new Map<Micros, Set<number>>();
  for (const { at, revision } of delivered) told.set(at, (told.get(at) ?? new Set()).add(revision));
  const bands = [...told].map(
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

function putBands(way: StoreReplay["way"], endsAt: Micros, strings: typeof CLUSTER_EN): PutBands {
  const [durable = endsAt, applied = endsAt] = ["durable", "applied"].map(
    (stage) => way.find((step) => step.stage === stage)?.at,
  );
  return [
    { from: durable, to: applied, kind: "stored", label: strings.way.durable },
    { from: applied, to: endsAt, kind: "key", label: strings.way.applied },
  ];
}

/** The put is only on the disk while the member is down, and until the member has applied it again. */
function withOutages(
  [onDisk, inStore]: PutBands,
  samples: ServerReplay["samples"],
  revisions: Track<number>,
): LaneBand[] {
  const changes = [...samples, ...revisions].flatMap(([at]) => (at > inStore.from ? at : []));
  const track = [inStore.from, ...changes].toSorted((a, b) => a - b).map((at) => [at, null] as const);
  const bandAt = (at: Micros): LaneBand =>
    isDown(valueAt(samples, at).liveness) || valueAt(revisions, at) === 1 ? onDisk : inStore;
  const spans = spansOf(track, inStore.to ?? inStore.from, (_, at) => bandAt(at));
  return [onDisk, ...spans.map(({ from, to, key }) => ({ ...key, from, to }))];
}
