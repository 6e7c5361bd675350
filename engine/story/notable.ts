/** Finds the events of a replay that deserve a caption. Each heading describes one instant, so it cannot become false. */
import type { Micros } from "../base/units.ts";
import { clientName, processName } from "../labs/names.ts";
import type { ProcessId } from "../sim/command.ts";
import type { ProcessLiveness } from "../trace/liveness.ts";
import { describeIncident } from "./client-incidents.ts";
import { eventsOfLock, eventsOfRequests } from "./consequences.ts";
import { activeLeader, hasFile, hostsAt, primaryAt, programInstants, programsAt } from "./facts.ts";
import { type Replay, spansOf, type TimeSpan, type Track } from "./replay.ts";
import { type Aside, goalLabel, hasSingleLock } from "./status.ts";
import type { Localized } from "./story-data.ts";

interface NotableEvent {
  readonly at: Micros;
  readonly heading: Localized;
  /** One of `highlightsOf(replay)`. */
  readonly highlight?: string;
  readonly rank: (typeof RANK)[keyof typeof RANK];
}

/** When there are too many events, the lowest ranks are kept. */
const RANK = { violation: 0, fault: 1, change: 2, routine: 3 } as const;

/** The events in the span in order of time, at most one per instant. */
export function notableEvents(replay: Replay, { from, to }: TimeSpan, limit: number): NotableEvent[] {
  const ranked = [violations, overlaps, livenessChanges, partitions, leaderChanges, lockEvents, incidents, requests]
    .flatMap((events) => events(replay))
    .filter(({ at }) => from < at && at <= to)
    .toSorted((a, b) => a.rank - b.rank || a.at - b.at);
  const byTime = new Map<Micros, NotableEvent>();
  for (const event of ranked) if (byTime.size < limit && !byTime.has(event.at)) byTime.set(event.at, event);
  return [...byTime.values()].toSorted((a, b) => a.at - b.at);
}

function violations({ broken }: Replay): NotableEvent[] {
  const heading: Localized = ["A Raft invariant is violated.", "Raft 的一条不变式被破坏了。"];
  return broken === undefined ? [] : [{ at: broken.at, heading, rank: RANK.violation }];
}

function overlaps(replay: Replay): NotableEvent[] {
  if (!hasSingleLock(replay)) return [];
  const [subject, subjectZh] = goalLabel(replay);
  const believers = [...new Set(programInstants(replay))]
    .toSorted((a, b) => a - b)
    .map((at) => [at, programsAt(replay, at).filter(({ believes }) => believes)] as const);
  return changesOf(believers, (clients) => clients.length > 1).flatMap(({ at, value: clients }) => {
    const [first, second] = clients.map(({ id }) => clientName(id));
    if (second === undefined) return [];
    const heading: Localized = [
      `${first} and ${second} both think they have ${subject}.`,
      `${first} 和 ${second} 都以为${subjectZh}在自己手里。`,
    ];
    const stale = clients.find(({ place }) => place !== 0);
    return { at, heading, rank: RANK.violation, ...(stale && { highlight: clientName(stale.id) }) };
  });
}

function livenessChanges(replay: Replay): NotableEvent[] {
  const processes: readonly { id: ProcessId; samples: Track<{ liveness: ProcessLiveness }> }[] = [
    ...replay.servers,
    ...replay.programs,
  ];
  return processes.flatMap(({ id, samples }) =>
    changesOf(samples, ({ liveness }) => liveness).map(({ at, value, before }) => {
      const name = processName(id);
      const [who, whoZh] =
        activeLeader(replay, at - 1)?.id === id ? [`The leader, ${name},`, `领导者 ${name}`] : [name, name];
      const heading: Localized =
        value.liveness === "paused"
          ? [`${who} pauses.`, `${whoZh} 停顿了。`]
          : value.liveness !== "running"
            ? [`${who} crashes.`, `${whoZh} 宕机了。`]
            : before.liveness === "paused"
              ? [`${name} resumes.`, `${name} 恢复运行。`]
              : [`${name} restarts.`, `${name} 重启了。`];
      return { at, heading, highlight: name, rank: RANK.fault };
    }),
  );
}

function partitions({ cuts }: Replay): NotableEvent[] {
  return changesOf(cuts, (links) => links.join()).map(({ at, value, before }) => ({
    at,
    heading:
      value.length === 0
        ? ["The partition heals.", "网络恢复了。"]
        : before.length === 0
          ? ["The network is partitioned.", "网络出现分区。"]
          : ["The partition changes.", "网络分区变了。"],
    rank: RANK.fault,
  }));
}

function leaderChanges(replay: Replay): NotableEvent[] {
  if (hostsAt(replay, 0).length > 0) {
    const primaries = (replay.lab?.hosts ?? []).map(([at]) => [at, primaryAt(replay, at)] as const);
    return changesOf(primaries, (id) => id).flatMap(({ at, value: id }) =>
      id === null
        ? []
        : { at, heading: [`${id} becomes the primary.`, `${id} 成为主节点。`], highlight: id, rank: RANK.change },
    );
  }
  const elected = changesOf(replay.cluster, ({ leader }) => JSON.stringify(leader)).flatMap(
    ({ at }): NotableEvent[] => {
      const { id, term } = activeLeader(replay, at) ?? {};
      if (id === undefined) return [];
      return [
        {
          at,
          heading: [`${id} leads term ${term}.`, `${id} 成为任期 ${term} 的领导者。`],
          highlight: id,
          rank: RANK.change,
        },
      ];
    },
  );
  const lost = changesOf(replay.cluster, ({ hasQuorum }) => hasQuorum).flatMap(({ at, value }): NotableEvent[] =>
    value.hasQuorum
      ? []
      : [{ at, heading: ["The cluster loses its quorum.", "集群失去了多数派。"], rank: RANK.change }],
  );
  return [...elected, ...lost];
}

function lockEvents(replay: Replay): NotableEvent[] {
  if (!hasFile(replay)) return [];
  const writes = replay.writes.map(({ at, client, taken, lostUpdate }): NotableEvent => {
    const name = clientName(client);
    const heading: Localized = lostUpdate
      ? [`${name} overwrites another client’s write.`, `${name} 覆盖了另一个客户端的写入。`]
      : taken
        ? [`${name} writes the file.`, `${name} 写入了文件。`]
        : [`The file rejects ${name}’s write.`, `文件拒绝了 ${name} 的写入。`];
    return { at, heading, highlight: "file", rank: taken && !lostUpdate ? RANK.routine : RANK.violation };
  });
  return [...writes, ...eventsOfLock(replay).map((aside) => eventOf(aside, RANK.change, "lock"))];
}

function incidents({ realClients }: Replay): NotableEvent[] {
  return (realClients?.incidents ?? []).flatMap((incident) => {
    const described = describeIncident(incident);
    return described === null ? [] : { at: incident.at, heading: described[1], rank: RANK[described[0]] };
  });
}

/** Where real clients use a lock, its events tell the story better than the keys that they write. */
function requests(replay: Replay): NotableEvent[] {
  if (replay.realClients?.claims.some(({ heldAt }) => heldAt !== null) === true) return [];
  return eventsOfRequests(replay).map((aside) => eventOf(aside, RANK.routine));
}

function eventOf({ at, title }: Aside, rank: NotableEvent["rank"], highlight?: string): NotableEvent {
  return { at, heading: title, rank, ...(highlight !== undefined && { highlight }) };
}

/** The entries of a track at which `keyOf` changes. */
function changesOf<Value>(track: Track<Value>, keyOf: (value: Value) => unknown) {
  return track.flatMap(([at, value], i) => {
    const before = track[i - 1];
    return before === undefined || keyOf(before[1]) === keyOf(value) ? [] : { at, value, before: before[1] };
  });
}

/** The spans from the first request for votes to the election that follows. */
export function electionsIn(replay: Replay): TimeSpan[] {
  const asks = replay.messages.filter(({ kind }) => kind === "pre-vote-request" || kind === "vote-request");
  return spansOf(replay.cluster, replay.endsAt, ({ leader }) => leader === null).flatMap(({ from, to }) => {
    const winner = activeLeader(replay, to)?.id;
    const own = asks.filter((ask) => ask.from === winner && from <= ask.at && ask.at < to);
    const ask = own.findLast(({ kind }) => kind === "pre-vote-request") ?? own.at(-1);
    return ask === undefined ? [] : { from: ask.at, to };
  });
}
