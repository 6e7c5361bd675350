/** Reads the inside of each member from a replay, for the stage and for exported images. */
import { type EtcdView, type Micros, present } from "../../../../../engine/index.ts";
import {
  entryAt,
  logOf,
  memberTracks,
  type Replay,
  revisionTracks,
  serversAt,
  type ServerSnapshot,
  storeAt,
  type ViewsReplay,
} from "../../../../../engine/api/replay.ts";
import { viewAt } from "../../../../shared/view/replayed.ts";
import type { MemberFacts, StoredKey } from "../../../stage/member/model.ts";

const viewsOf = ({ views }: Replay): ViewsReplay => present(views, "a replay with views");

export function replayFacts(server: ServerSnapshot, replay: Replay, at: Micros): MemberFacts {
  const { id, liveness, commit } = server;
  const { members, etcd } = viewAt(replay, at);
  const { first, cells } = logOf(server, replay, at);
  const { revision = 1, isStarting = false } = etcd?.members.get(id) ?? {};
  const steps = storeAt(replay, "way", at).filter(({ process }) => process === id);
  const isOpen =
    steps.some(({ stage }) => stage === "received") &&
    !steps.some(({ stage }) => stage === "answered" || stage === "refused" || stage === "lost");
  // etcdctl prints an error when it gives up, which may be before the member does.
  const hasGivenUp = storeAt(replay, "lines", at).some(({ stream }) => stream === "stderr");
  return {
    id,
    liveness,
    commit,
    at,
    durable: members.get(id)?.durable ?? 0,
    log: { firstIndex: first, cells },
    isStarting,
    waiting: isOpen && !hasGivenUp ? 1 : 0,
    steps: [...steps, ...applications(replay, server, at)],
    revision,
    keys: keysAt(etcd, revision),
  };
}

/** A request's steps omit the entries that a member applies again after a restart. */
function applications(replay: Replay, { id }: ServerSnapshot, until: Micros): MemberFacts["steps"] {
  const track = revisionTracks(viewsOf(replay)).get(id) ?? [];
  return track.flatMap(([at, revision], i) =>
    at <= until && revision > (track[i - 1]?.[1] ?? Infinity) ? { stage: "applied" as const, at } : [],
  );
}

/** The view has one keyspace, the newest. A member's store is each key's last change up to the member's revision. */
function keysAt(etcd: EtcdView | null, revision: number): StoredKey[] {
  return [...(etcd?.keys.values() ?? [])].flatMap(({ id, changes }) => {
    const last = changes.findLast((change) => change.revision <= revision);
    return last?.type === "put" ? { ...last, id } : [];
  });
}

/** The members from left to right. The first leads as a story begins, so it stands between its followers. */
export function rowOf(replay: Replay, at: Micros): ServerSnapshot[] {
  const servers = serversAt(replay, at);
  const others = servers.slice(1);
  return others.toSpliced(others.length >> 1, 0, ...servers.slice(0, 1));
}

/** The member that changed last, which a narrow frame opens. At first, it is the one that the client calls. */
export function busiestAt(replay: Replay, at: Micros): ServerSnapshot | undefined {
  const views = viewsOf(replay);
  const changes = [
    revisionTracks(views),
    memberTracks(views, ({ members = [] }) =>
      members.map(({ id, durable, votedFor }) => [id, `${durable} ${votedFor}`]),
    ),
  ];
  const way = replay.store?.way ?? [];
  const changedAt = ({ id, place }: ServerSnapshot): Micros => {
    const { samples, log } = present(replay.servers[place], id);
    const rows = changes.map((tracks) => tracks.get(id) ?? [[0, null] as const]);
    return Math.max(
      way[0]?.process === id ? 1 : 0,
      ...[samples, log, ...rows].map((track) => entryAt<unknown>(track, at)[0]),
      ...way.flatMap((step) => (step.process === id && step.at <= at ? step.at : [])),
    );
  };
  return serversAt(replay, at)
    .toSorted((a, b) => changedAt(a) - changedAt(b))
    .at(-1);
}
