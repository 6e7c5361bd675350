/**
 * The page's copy of the engine's view of a run, which `applyDelta` updates. Unchanged objects keep their identity at
 * every level, even across a keyframe, so that selectors only see real changes.
 */
import {
  applyById,
  applyPart,
  assert,
  byLengthThenCodeUnits,
  CANDIDACIES_KEPT,
  type Candidacy,
  type ClientView,
  type Delta,
  type Flight,
  isProcessId,
  type LogChange,
  type LogView,
  type MemberView,
  type MessageId,
  NO_COST,
  NO_PARTS,
  NO_STATUS,
  NO_TOPOLOGY,
  type Note,
  NOTES_KEPT,
  type PartId,
  type PartsShown,
  type ProcessId,
  latestScenes,
  share,
  type SimulationView,
  TIMINGS,
} from "../../../engine/index.ts";

/** The engine's view, plus sorted id lists that change only when a process is added or removed. */
export interface Mirror extends SimulationView {
  readonly memberIds: readonly ProcessId[];
  readonly clientIds: readonly ProcessId[];
  /** The picture holds back the effects of this instant's beats. See `duringBeat`. */
  readonly isInBeat?: true;
}

const NO_LINK = { latencyMin: 0, latencyMax: 0, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };

/** Before the first keyframe. */
export const EMPTY_MIRROR: Mirror = {
  at: 0,
  n: 0,
  members: new Map(),
  logs: new Map(),
  clients: new Map(),
  flights: new Map(),
  cuts: new Set(),
  network: NO_LINK,
  links: { ofClients: NO_LINK, own: [] },
  topology: NO_TOPOLOGY,
  recovery: { lost: [], restoreCount: 0 },
  slow: { disks: [], links: [], syncs: [] },
  membership: [],
  turnout: null,
  cost: NO_COST,
  settings: { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] },
  timing: TIMINGS.etcd,
  violation: null,
  status: NO_STATUS,
  spans: new Map(),
  candidacies: [],
  notes: [],
  scenes: [],
  ...NO_PARTS,
  memberIds: [],
  clientIds: [],
};

export function applyDelta(before: Mirror, delta: Delta): Mirror {
  const { whole } = delta;
  const members = applyById<ProcessId, MemberView>(before.members, delta.members, delta.gone, whole);
  const clients = applyById<ProcessId, ClientView>(before.clients, delta.clients, delta.gone, whole);
  return {
    at: delta.at,
    n: delta.n,
    members,
    logs: applyLogs(before.logs, delta),
    clients,
    flights: applyById<MessageId, Flight>(before.flights, delta.flights, delta.landed, whole),
    cuts: applyCuts(before.cuts, delta.cuts, whole),
    network: share(before.network, delta.network ?? before.network),
    recovery: share(before.recovery, delta.recovery ?? before.recovery),
    links: share(before.links, delta.links ?? before.links),
    topology: share(before.topology, delta.topology ?? before.topology),
    slow: share(before.slow, delta.slow ?? before.slow),
    membership: share(before.membership, delta.membership ?? before.membership),
    turnout: delta.turnout === undefined ? before.turnout : share(before.turnout, delta.turnout),
    cost: delta.cost === undefined ? before.cost : applyPart(before.cost, delta.cost, whole),
    settings: share(before.settings, delta.settings ?? before.settings),
    timing: share(before.timing, delta.timing ?? before.timing),
    violation: applyViolation(before, delta),
    status: share(before.status, delta.status ?? before.status),
    spans: applyById(before.spans, delta.spans?.changed, delta.spans?.gone, whole),
    candidacies: applyCandidacies(before.candidacies, delta),
    notes: applyNotes(before.notes, delta.notes, whole, (all) => all.slice(-NOTES_KEPT)),
    scenes: applyNotes(before.scenes, delta.scenes, whole, latestScenes),
    ...applyParts(before, delta),
    memberIds: members === before.members ? before.memberIds : share(before.memberIds, sortedIds(members)),
    clientIds:
      clients === before.clients ? before.clientIds : share(before.clientIds, sortedIds(clients).filter(isClientId)),
  };
}

function applyParts(before: Mirror, { parts, whole }: Delta): PartsShown {
  const after: Record<PartId, unknown> = { ...NO_PARTS };
  for (const id of Object.keys(NO_PARTS) as PartId[]) {
    const change = parts?.[id];
    if (change !== undefined) after[id] = applyPart<unknown>(before[id], change, whole);
    else if (!whole) after[id] = before[id];
  }
  return after as PartsShown;
}

function applyViolation({ violation }: Mirror, { whole, violation: changed }: Delta): Mirror["violation"] {
  if (changed === undefined) return whole ? null : violation;
  return share(violation, changed);
}

function sortedIds(items: ReadonlyMap<ProcessId, unknown>): readonly ProcessId[] {
  return [...items.keys()].toSorted(byLengthThenCodeUnits);
}

function applyLogs(before: ReadonlyMap<ProcessId, LogView>, delta: Delta): ReadonlyMap<ProcessId, LogView> {
  if (!delta.whole && delta.logs === undefined && delta.gone === undefined) return before;
  const after = new Map(delta.whole ? [] : before);
  let same = true;
  for (const [id, change] of Object.entries(delta.logs ?? {})) {
    assert(isProcessId(id), "a log belongs to a process");
    const old = before.get(id);
    const log = share(old, delta.whole ? { firstIndex: change.firstIndex, cells: change.cells } : spliced(old, change));
    after.set(id, log);
    if (log !== old) same = false;
  }
  for (const id of delta.gone ?? []) if (after.delete(id)) same = false;
  return same && after.size === before.size ? before : after;
}

function spliced(old: LogView | undefined, change: LogChange): LogView {
  if (old === undefined || change.from <= change.firstIndex)
    return { firstIndex: change.firstIndex, cells: change.cells };
  assert(change.firstIndex >= old.firstIndex, "a log's window moves forwards only, except at its very start");
  assert(change.from <= old.firstIndex + old.cells.length, "a change of a log leaves no gap before it");
  const retained = old.cells.slice(change.firstIndex - old.firstIndex, change.from - old.firstIndex);
  return { firstIndex: change.firstIndex, cells: retained.concat(change.cells) };
}

function applyCuts(
  before: ReadonlySet<string>,
  cuts: readonly string[] | undefined,
  whole: boolean,
): ReadonlySet<string> {
  if (cuts === undefined && !whole) return before;
  const after = new Set(cuts);
  return after.size === before.size && [...after].every((cut) => before.has(cut)) ? before : after;
}

function applyCandidacies(before: readonly Candidacy[], { whole, candidacies = [] }: Delta): readonly Candidacy[] {
  if (whole) return share(before, candidacies);
  const [first] = candidacies;
  if (first === undefined) return before;
  return [...before.filter(({ id }) => id < first.id), ...candidacies].slice(-CANDIDACIES_KEPT);
}

function applyNotes<Kind extends Note>(
  before: readonly Kind[],
  notes: readonly Kind[] | undefined,
  whole: boolean,
  latest: (all: readonly Kind[]) => readonly Kind[],
): readonly Kind[] {
  if (whole) return share(before, notes ?? []);
  if (notes === undefined || notes.length === 0) return before;
  return latest([...before, ...notes]);
}

/** False for other processes outside the cluster, such as a resource (r1) or a sentinel (s1). */
function isClientId(id: ProcessId): boolean {
  return id.startsWith("c");
}
