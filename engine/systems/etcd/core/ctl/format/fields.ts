/** The `-w fields` printer: one line per field, with strings quoted like Go's `%q`. */
import { unreachable } from "../../../../../base/assert.ts";
import { fromText } from "../../api/bytes.ts";
import type { LeaseId } from "../../api/ids.ts";
import type * as m from "../../api/messages.ts";
import { quote, quoteBytes } from "../../go/quote.ts";
import { when } from "../rules.ts";
import { hexId, lease16 } from "./ids.ts";
import { PANIC, type Printable, type Rendered, type Style, text, UNSUPPORTED } from "./printable.ts";

export function fields(shown: Printable, style: Style): Rendered {
  const lines = linesOf(shown, style);
  return "type" in lines ? lines : text(fromText(lines.map((line) => `${line}\n`).join("")));
}

const field = (name: string, value: unknown) => `"${name}" : ${String(value)}`;

const idText = (id: string, { hex, rules }: Style) => (hex && rules.hexInFields ? hexId(id) : id);
const leaseText = (id: LeaseId, { hex, rules }: Style) => (hex && rules.hexInFields ? lease16(id) : id);

function header(of: m.ResponseHeader | null, style: Style): readonly string[] {
  return [
    field("ClusterID", idText(of?.clusterId ?? "0", style)),
    field("MemberID", idText(of?.memberId ?? "0", style)),
    ...when((of?.revision ?? 0) > 0 || !style.rules.noZeroRevision, field("Revision", of?.revision ?? 0)),
    field("RaftTerm", of?.raftTerm ?? 0),
  ];
}

function keyValue(prefix: "" | "Prev", kv: m.KeyValue | null, style: Style): readonly string[] {
  if (kv === null) return [];
  return [
    field(`${prefix}Key`, quoteBytes(kv.key)),
    field(`${prefix}CreateRevision`, kv.createRevision),
    field(`${prefix}ModRevision`, kv.modRevision),
    field(`${prefix}Version`, kv.version),
    field(`${prefix}Value`, quoteBytes(kv.value)),
    field(`${prefix}Lease`, leaseText(kv.lease, style)),
  ];
}

function linesOf(shown: Printable, style: Style): readonly string[] | Rendered {
  switch (shown.type) {
    case "get":
      return range(shown.response, style);
    case "put":
      return [...header(shown.response.header, style), ...keyValue("Prev", shown.response.prevKv, style)];
    case "del":
      return deleted(shown.response, style);
    case "txn":
      return txn(shown.response, style);
    case "watch":
      return [
        ...header(shown.response.header, style),
        ...shown.response.events.flatMap((event) => [
          field("Type", event.type),
          ...keyValue("Prev", event.prevKv, style),
          ...keyValue("", event.kv, style),
        ]),
      ];
    case "grant":
    case "keep-alive":
      return [
        ...header(shown.response.header, style),
        field("ID", leaseText(shown.response.id, style)),
        field("TTL", shown.response.ttl),
      ];
    case "revoke":
      return header(shown.response.header, style);
    case "time-to-live": {
      const { id, ttl, grantedTtl, keys } = shown.response;
      const lines = [...header(shown.response.header, style), field("ID", leaseText(id, style)), field("TTL", ttl)];
      return [...lines, field("GrantedTTL", grantedTtl), ...keys.map((key) => field("Key", quoteBytes(key)))];
    }
    case "leases":
      return [
        ...header(shown.response.header, style),
        ...shown.response.leases.map(({ id }) => field("ID", leaseText(id, style))),
      ];
    case "alarm":
      if (shown.response.header === null && !style.rules.googleProtobuf) return PANIC;
      return [
        ...header(shown.response.header, style),
        ...shown.response.alarms.flatMap(({ memberId, alarm }) => [
          field("MemberID", idText(memberId, style)),
          field("AlarmType", alarm),
          "",
        ]),
      ];
    case "file-hash":
      return [
        field("Hash", shown.hash),
        field("Hash revision", shown.revision),
        field("Compact revision", shown.compactRevision),
      ];
    case "member-list":
      return [...header(shown.response.header, style), ...shown.response.members.flatMap((of) => member(of, style))];
    case "health":
      return shown.list.flatMap(({ endpoint, healthy, took, error }) => [
        field("Endpoint", quote(endpoint)),
        field("Health", healthy),
        field("Took", took),
        field("Error", error),
        "",
      ]);
    case "status":
      return shown.list.flatMap(({ endpoint, response }) => status(endpoint, response, style));
    case "hash":
      return shown.list.flatMap(({ endpoint, response }) => [
        ...header(response.header, style),
        field("Endpoint", quote(endpoint)),
        field("Hash", response.hash),
        ...when(style.rules.moreColumns, field("HashRevision", response.hashRevision)),
        "",
      ]);
    case "snapshot": {
      const { hash, revision, totalKeys, totalSize, version } = shown.status;
      return [
        field("Hash", hash),
        field("Revision", revision),
        field("Keys", totalKeys),
        field("Size", totalSize),
        ...when(style.rules.snapshotVersion, field("Version", version)),
      ];
    }
    case "auth-change":
      return header(shown.header, style);
    case "role-get":
      return [
        ...header(shown.response.header, style),
        ...shown.response.perm.flatMap((perm) => [
          `"PermType" :  ${perm.permType}`,
          field("Key", quoteBytes(perm.key)),
          field("RangeEnd", quoteBytes(perm.rangeEnd)),
        ]),
      ];
    case "role-list":
      return [
        ...header(shown.response.header, style),
        `"Roles" :${shown.response.roles.map((role) => ` ${quote(role)}`).join("")}`,
      ];
    case "auth-status":
    case "downgrade":
    case "member-promote":
    case "member-add":
    case "member-remove":
    case "member-update":
    case "move-leader":
    case "user-get":
    case "user-list":
      return UNSUPPORTED;
    default:
      return unreachable(shown);
  }
}

function range(response: m.RangeResponse, style: Style): readonly string[] {
  const { kvs, more, count } = response;
  const pairs = kvs.flatMap((kv) => keyValue("", kv, style));
  return [...header(response.header, style), ...pairs, field("More", more), field("Count", count)];
}

function deleted(response: m.DeleteRangeResponse, style: Style): readonly string[] {
  const pairs = response.prevKvs.flatMap((kv) => keyValue("Prev", kv, style));
  return [...header(response.header, style), field("Deleted", response.deleted), ...pairs];
}

function txn(response: m.TxnResponse, style: Style): readonly string[] {
  const parts = response.responses.flatMap(({ responseRange, responsePut, responseDeleteRange }) => {
    if (responseRange !== null) return range(responseRange, style);
    if (responsePut !== null)
      return [...header(responsePut.header, style), ...keyValue("Prev", responsePut.prevKv, style)];
    return responseDeleteRange === null ? [] : deleted(responseDeleteRange, style);
  });
  return [...header(response.header, style), field("Succeeded", response.succeeded), ...parts];
}

function member(of: m.Member, style: Style): readonly string[] {
  return [
    field("ID", idText(of.id, style)),
    field("Name", quote(of.name)),
    ...of.peerUrls.map((url) => field("PeerURL", quote(url))),
    ...of.clientUrls.map((url) => field("ClientURL", quote(url))),
    field("IsLearner", of.isLearner),
    "",
  ];
}

function status(endpoint: string, response: m.StatusResponse, style: Style): readonly string[] {
  const { moreColumns, termPrintedOnce } = style.rules;
  return [
    ...header(response.header, style),
    field("Version", quote(response.version)),
    ...when(moreColumns, field("StorageVersion", quote(response.storageVersion))),
    field("DBSize", response.dbSize),
    ...when(moreColumns, field("DBSizeInUse", response.dbSizeInUse), field("DBSizeQuota", response.dbSizeQuota)),
    field("Leader", response.leader),
    field("IsLearner", response.isLearner),
    field("RaftIndex", response.raftIndex),
    ...when(!termPrintedOnce, field("RaftTerm", response.raftTerm)),
    field("RaftAppliedIndex", response.raftAppliedIndex),
    field("Errors", `[${response.errors.join(" ")}]`),
    field("Endpoint", quote(endpoint)),
    ...when(
      moreColumns,
      field("DowngradeTargetVersion", quote(response.downgradeInfo?.targetVersion ?? "")),
      field("DowngradeEnabled", response.downgradeInfo?.enabled ?? false),
    ),
    "",
  ];
}
