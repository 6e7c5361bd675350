/** Builds the view models of the logs, the store and the console from a replay. */
import { isDown, type Micros } from "../../../../../engine/index.ts";
import { commitsDiffer, leaseLeft, logOf, type Replay, serversAt, storeAt } from "../../../../../engine/replay.ts";
import type { TranscriptModel } from "../../../stage/console/model.ts";
import type { LogModel } from "../../../stage/log/model.ts";
import { FIRST_CHANGE } from "../../../stage/store/axis.ts";
import { leaseStatus } from "../../../stage/store/lease-card.ts";
import type { CardModel, StoreModel, WatchRow } from "../../../stage/store/model.ts";
import type { StoryStrings } from "../../messages.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

const LOG_COLUMNS = { min: 4, max: 6 };
/** The width of a character of a key's name, in em, and the least number of characters that the column fits. */
const NAME = { character: 0.62, min: 7, max: 14 };

export function logModel(replay: Replay, at: Micros, strings: StoryStrings): LogModel {
  const finalLengths = replay.servers.map(({ log }) => log.at(-1)?.[1].length ?? 0);
  const columns = Math.min(LOG_COLUMNS.max, Math.max(LOG_COLUMNS.min, ...finalLengths));
  const isViolation = commitsDiffer(replay, at);
  const rows = serversAt(replay, at).map((server) => {
    const { id, liveness, role, term, commit, value } = server;
    const log = logOf(server, replay, at);
    const entries = log.filter((entry) => entry.term > 0);
    return {
      id,
      role: isDown(liveness) ? ("down" as const) : role,
      // A small ring has no room for the terms, so they are here too.
      status: strings.term(term),
      commit,
      firstIndex: log.length - entries.length + 1,
      entries,
      hasSnapshot: true,
      fields: [{ text: value ?? "", isViolation }],
    };
  });
  const first = Math.max(1, ...rows.map(({ firstIndex, entries }) => firstIndex + entries.length - columns));
  return { first, columns, namesEveryTerm: true, fields: [strings.applied], rows };
}

/** Highlights the scene's commands, or else the latest one. */
export function transcriptModel(replay: Replay, at: Micros, sceneStart: Micros): TranscriptModel {
  const lines = storeAt(replay, "lines", at).map((line, n) => ({ ...line, n }));
  const highlightFrom = lines.find((line) => line.stream === "typed" && line.at >= sceneStart)?.n;
  return { lines, highlightFrom, isBusy: lines.at(-1)?.stream.startsWith("std") !== true };
}

/** All of the story's keys and revisions have their places from the start, so that nothing moves. */
export function storeModel(replay: Replay, at: Micros, strings: StoryStrings): StoreModel {
  const all = storeAt(replay, "changes", replay.endsAt);
  const changes = storeAt(replay, "changes", at);
  const ids = [...new Set(all.map(({ key }) => key))];
  const keys = ids.map((id) => ({ id, changes: changes.filter(({ key }) => key === id) }));
  const hasLease = replay.store?.leases.length !== 0;
  const isLeased = (id: string): boolean => all.some(({ key, lease }) => key === id && lease !== null);
  const last = all.at(-1)?.revision ?? FIRST_CHANGE;
  const name = `${NAME.character * Math.min(NAME.max, Math.max(NAME.min, ...ids.map((id) => id.length + 1)))}em`;
  const widths = { name, next: hasLease ? "1em" : "0.5em", side: hasLease ? "42cqw" : "0em" };
  const card = leaseCard(replay, at, strings);
  const groups: StoreModel["groups"] = [
    { id: "no-lease", kind: "no-lease", keys: keys.filter(({ id }) => !isLeased(id)), side: "" },
    { id: "lease", kind: "lease", keys: keys.filter(({ id }) => isLeased(id)), side: card ?? "" },
  ];
  return {
    revision: changes.at(-1)?.revision ?? 1,
    compactRevision: storeAt(replay, "compactions", at).at(-1)?.revision ?? -1,
    axis: { first: FIRST_CHANGE, last, column: 1 / (last - FIRST_CHANGE + 1), widths },
    groups: groups.filter((group) => group.keys.length > 0 || (group.kind === "lease" && hasLease)),
    watches: replay.store?.delivered.length === 0 ? [] : [watchRow(replay, at)],
  };
}

function leaseCard(replay: Replay, at: Micros, { lang }: StoryStrings): CardModel | null {
  const lease = storeAt(replay, "leases", at).at(-1);
  if (lease === undefined) return null;
  const facts = { ...lease, left: leaseLeft(replay, at), age: at - lease.at, isUnrenewed: false };
  const name = CLUSTER_MESSAGES[lang].lease(lease.ttl);
  return { ...leaseStatus(facts, lang, 1), client: null, lease: lease.id, name, aside: "", fault: null };
}

function watchRow(replay: Replay, at: Micros): WatchRow {
  const delivered = storeAt(replay, "delivered", at);
  const events = storeAt(replay, "changes", at).filter((change) =>
    delivered.some(({ key, revision }) => key === change.key && revision === change.revision),
  );
  const firstRevision = events[0]?.revision ?? null;
  const receivedRevision = events.at(-1)?.revision ?? 0;
  return { id: "watch", target: null, isCancelled: false, firstRevision, events, receivedRevision };
}
