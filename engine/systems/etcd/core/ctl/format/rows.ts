/** Converts tabular responses to rows, for the table printer and for comma-separated simple output. */
import type * as m from "../../api/messages.ts";
import { type ToolRules, when } from "../rules.ts";
import { hexId } from "./ids.ts";
import type { EndpointHealth, Printable, SnapshotStatus } from "./printable.ts";
import { humanBytes } from "./size.ts";

export interface TableRows {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

type Column<T> = readonly [title: string, cell: (of: T) => string | number | boolean];
type WithEndpoint<T> = T & { readonly endpoint: string };

/** Returns null if the response has no tabular form. */
export function rowsOf(shown: Printable, rules: ToolRules): TableRows | null {
  if (shown.type === "member-list") return toTableRows(MEMBER, shown.response.members);
  if (shown.type === "health") return toTableRows(HEALTH, shown.list);
  if (shown.type === "status") return toTableRows(status(rules), shown.list.map(withEndpoint));
  if (shown.type === "hash") return toTableRows(hash(rules), shown.list.map(withEndpoint));
  if (shown.type === "snapshot") return toTableRows(snapshot(rules), [shown.status]);
  return shown.type === "file-hash" ? toTableRows(FILE_HASH, [shown]) : null;
}

const withEndpoint = <T>({ endpoint, response }: WithEndpoint<{ readonly response: T }>): WithEndpoint<T> => ({
  ...response,
  endpoint,
});

function toTableRows<T>(columns: readonly Column<T>[], items: readonly T[]): TableRows {
  return {
    head: columns.map(([title]) => title),
    rows: items.map((item) => columns.map(([, cell]) => String(cell(item)))),
  };
}

const MEMBER: readonly Column<m.Member>[] = [
  ["ID", (of) => hexId(of.id)],
  ["STATUS", (of) => (of.name === "" ? "unstarted" : "started")],
  ["NAME", (of) => of.name],
  ["PEER ADDRS", (of) => of.peerUrls.join(",")],
  ["CLIENT ADDRS", (of) => of.clientUrls.join(",")],
  ["IS LEARNER", (of) => of.isLearner],
];

const HEALTH: readonly Column<EndpointHealth>[] = [
  ["ENDPOINT", (of) => of.endpoint],
  ["HEALTH", (of) => of.healthy],
  ["TOOK", (of) => of.took],
  ["ERROR", (of) => of.error],
];

function status({ moreColumns }: ToolRules): readonly Column<WithEndpoint<m.StatusResponse>>[] {
  const more = (...columns: readonly Column<m.StatusResponse>[]) => when(moreColumns, ...columns);
  return [
    ["ENDPOINT", (of) => of.endpoint],
    ["ID", (of) => hexId(of.header?.memberId)],
    ["VERSION", (of) => of.version],
    ...more(["STORAGE VERSION", (of) => of.storageVersion]),
    ["DB SIZE", (of) => humanBytes(of.dbSize)],
    ...more(
      ["IN USE", (of) => humanBytes(of.dbSizeInUse)],
      ["PERCENTAGE NOT IN USE", (of) => `${100 - Math.floor((of.dbSizeInUse * 100) / of.dbSize)}%`],
      ["QUOTA", (of) => humanBytes(of.dbSizeQuota)],
    ),
    ["IS LEADER", (of) => of.leader === of.header?.memberId],
    ["IS LEARNER", (of) => of.isLearner],
    ["RAFT TERM", (of) => of.raftTerm],
    ["RAFT INDEX", (of) => of.raftIndex],
    ["RAFT APPLIED INDEX", (of) => of.raftAppliedIndex],
    ["ERRORS", (of) => of.errors.join(", ")],
    ...more(
      ["DOWNGRADE TARGET VERSION", (of) => of.downgradeInfo?.targetVersion ?? ""],
      ["DOWNGRADE ENABLED", (of) => of.downgradeInfo?.enabled ?? false],
    ),
  ];
}

const hash = ({ moreColumns }: ToolRules): readonly Column<WithEndpoint<m.HashKVResponse>>[] => [
  ["ENDPOINT", (of) => of.endpoint],
  ["HASH", (of) => of.hash],
  ...when<Column<m.HashKVResponse>>(moreColumns, ["HASH REVISION", (of) => of.hashRevision]),
];

const snapshot = ({ snapshotVersion }: ToolRules): readonly Column<SnapshotStatus>[] => [
  ["HASH", (of) => of.hash.toString(16)],
  ["REVISION", (of) => of.revision],
  ["TOTAL KEYS", (of) => of.totalKeys],
  ["TOTAL SIZE", (of) => humanBytes(of.totalSize)],
  ...when<Column<SnapshotStatus>>(snapshotVersion, ["VERSION", (of) => of.version]),
];

const FILE_HASH: readonly Column<Extract<Printable, { readonly type: "file-hash" }>>[] = [
  ["HASH", (of) => of.hash],
  ["HASH REVISION", (of) => of.revision],
  ["COMPACT REVISION", (of) => of.compactRevision],
];
