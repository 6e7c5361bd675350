/**
 * `etcd --force-new-cluster`: a member drops the entries that it does not know to be committed, and appends committed
 * ones that remove every other member. It keeps its id, its term and its data.
 */
import { confChangeProposal, type ConfOperation, decodeConfChange } from "../raft/conf-change.ts";
import type { ConfState, LogEntry, NodeId } from "../raft/types.ts";
import type { Recovered, Wal } from "../wal/wal.ts";

/** @param conf the members before the log's first entry */
export function makeAlone(own: NodeId, recovered: Recovered, conf: ConfState, wal: Wal): Recovered {
  const { term = 1, vote = null, commit = 0 } = recovered.hardState ?? {};
  const kept = recovered.entries.filter(({ index }) => index <= commit);
  const named = kept.flatMap(({ type, data }) => (type === "normal" ? [] : decodeConfChange(type, data).steps));
  const others = new Set([...conf.voters, ...conf.learners, ...named.map(({ id }) => id)].filter((id) => id !== own));
  const last = (kept.at(-1) ?? recovered.snapshot).index;
  // A member that joins later starts without any voters, so the log must name this one.
  const steps: [ConfOperation, NodeId][] = [
    ["add-voter", own],
    ...[...others].map((id): [ConfOperation, NodeId] => ["remove", id]),
  ];
  const added = steps.map(([operation, id], i): LogEntry => {
    const change = { transition: "auto", steps: [{ operation, id }], context: new Uint8Array() } as const;
    return { ...confChangeProposal(change), term, index: last + 1 + i };
  });
  const hardState = { term, vote, commit: last + added.length };
  wal.write({ hardState, entries: added, snapshot: null });
  return { ...recovered, hardState, entries: [...kept, ...added] };
}
