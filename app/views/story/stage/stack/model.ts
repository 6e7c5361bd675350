/** Gives a replay to the whole stack's models. The story's stage and exported images both draw the result. */
import {
  clientName,
  type ClusterState,
  type EntryView,
  halvesOf,
  type Micros,
  nameIn,
  present,
} from "../../../../../engine/index.ts";
import {
  clusterAt,
  isUnreachable,
  lastIndexOf,
  LOG_COLUMNS_MAX,
  logOf,
  programsAt,
  type Replay,
  rowsAt,
  serversAt,
  type StackReplay,
} from "../../../../../engine/replay.ts";
import { memberModel } from "../../../stage/cluster/model.ts";
import { tileStateOf } from "../../../stage/lock/tile-state.ts";
import { type LogModel, logRow } from "../../../stage/log/model.ts";
import type { ClientModel } from "../../../stage/stack/client-model.ts";
import type { Naming } from "../../../stage/stack/entry-text.ts";
import { type KeyModel, keyModels } from "../../../stage/stack/key-model.ts";
import type { LogLayout } from "../../../stage/stack/layout.ts";
import { copiesOf, type HeadModel, headModels, logInWords } from "../../../stage/stack/log-model.ts";
import { doingText } from "../../../stage/stack/next-request.ts";
import type { StoryStrings } from "../../../stage/words/strings.ts";
import { cardAt } from "../card-text.ts";

export interface StackModel {
  readonly clients: readonly ClientModel[];
  readonly keys: readonly KeyModel[];
  readonly log: LogModel;
  readonly heads: readonly HeadModel[];
  readonly progress: { readonly entry: EntryView | undefined; readonly copies: number; readonly voters: number };
}

export function stackAt(replay: Replay, at: Micros, strings: StoryStrings, layout: LogLayout): StackModel {
  const stack = present(replay.stack, "a replay with the stack");
  const { lang } = strings;
  const naming: Naming = {
    lang,
    lock: stack.lab?.lock ?? null,
    nameOf: (id) => nameIn(replay.account, id),
    keys: stack.keys.flatMap(([id, track]) => ((track[0]?.[0] ?? 0) <= at ? id : [])),
  };
  const entries = rowsAt(stack.entries, at);
  const members = rowsAt(stack.members, at);
  const revisions = rowsAt(stack.revisions, at);
  const servers = serversAt(replay, at);
  const cluster = clusterAt(replay, at);
  const voting = cluster.members.map((member) => ({ ...member, votedFor: members.get(member.id)?.votedFor ?? null }));
  const columns = Math.min(layout.columns, LOG_COLUMNS_MAX);
  const first = Math.max(1, ...servers.map((server) => lastIndexOf(logOf(server, replay, at)) - columns + 1));
  const rows = servers.map((server) => {
    const { first: firstIndex, cells } = logOf(server, replay, at);
    const status = memberModel(server, cluster, strings).role;
    return logRow(server, { firstIndex, cells }, { first, lang }, { status, fields: [], hasSnapshot: true });
  });
  const entry = [...entries.values()].at(-1);
  const voters = new Set(halvesOf(cluster.conf).flat());
  const copies =
    entry &&
    copiesOf(
      entry,
      rows.filter(({ id }) => voters.has(id)),
      (id) => members.get(id)?.durable ?? 0,
    );
  return {
    clients: clientsAt(replay, stack, at, strings),
    keys: keysAt(stack, at, [...entries.values()], cluster, naming),
    log: logInWords({ first, rows, entries, revisionOf: (id) => revisions.get(id) }, { ...layout, columns }, naming),
    heads: headModels({ ...cluster, members: voting }, strings, lang),
    progress: { entry, copies: copies ?? 0, voters: voters.size },
  };
}

function keysAt(
  stack: StackReplay,
  at: Micros,
  entries: EntryView[],
  { leader }: ClusterState,
  naming: Naming,
): KeyModel[] {
  const { lab } = stack;
  if (lab === null) return [];
  const isLock = (lab.goal === "lock" || lab.goal === "lead") && !lab.isHolderUnknown;
  const queue = isLock
    ? [...rowsAt(stack.places, at).values()].toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0))
    : null;
  const keys = [...rowsAt(stack.keys, at).values()];
  return keyModels(
    { keys, leases: rowsAt(stack.leases, at), entries, queue, isBehind: false, hasLeader: leader !== null },
    naming,
  );
}

function clientsAt(replay: Replay, { clients, lab }: StackReplay, at: Micros, strings: StoryStrings): ClientModel[] {
  const rows = rowsAt(clients, at);
  return programsAt(replay, at).map((program) => {
    const { id, liveness, standing } = program;
    const row = rows.get(id);
    // The key counts the lease down, and knows when nobody does.
    const card = cardAt(strings, { ...program, lease: null }, replay, at);
    const where = liveness !== "running" ? strings.roles[liveness] : isUnreachable(replay, id, at) ? strings.split : "";
    return {
      id,
      label: strings.program(clientName(id)),
      card,
      tile: { id, state: tileStateOf(program), description: card.text[0] },
      where,
      isFaulty: where !== "",
      isTruthNews: card.isTrue === false || standing === "abandoned",
      // A user's program has its code beside the stage.
      doing:
        row === undefined || lab === null || row.program.startsWith("own-") ? "" : doingText(row, lab, strings.lang),
    };
  });
}
