/**
 * The `-w json` printer: one line per response. Responses that clientv3 wraps in its own structs include zero values.
 */
import { unreachable } from "../../../../../base/assert.ts";
import { fromText } from "../../api/bytes.ts";
import * as m from "../../api/messages.ts";
import { when } from "../rules.ts";
import { base64 } from "../../api/base64.ts";
import { goJson, jsonString, members } from "./go-json.ts";
import { hexId } from "./ids.ts";
import { type Printable, type Rendered, type Style, text } from "./printable.ts";

export function json(shown: Printable, style: Style): Rendered {
  return text(fromText(`${jsonLine(shown, style)}\n`));
}

const header = (of: m.ResponseHeader | null) => (of === null ? [] : members(m.ResponseHeader, of));
const object = (parts: readonly string[]) => `{${parts.join(",")}}`;
const list = <T>(items: readonly T[], each: (item: T) => string) => `[${items.map(each).join(",")}]`;

function jsonLine(shown: Printable, style: Style): string {
  const { rules } = style;
  if ("list" in shown && shown.list.length === 0 && rules.noEndpointsAreNull) return "null";
  switch (shown.type) {
    case "get":
      return goJson(m.RangeResponse, shown.response);
    case "put":
      return goJson(m.PutResponse, shown.response);
    case "del":
      return goJson(m.DeleteRangeResponse, shown.response);
    case "txn":
      return txn(shown.response, style);
    case "watch":
      return watch(shown.response, style);
    case "revoke":
      return goJson(m.LeaseRevokeResponse, shown.response);
    case "grant":
    case "time-to-live":
    case "leases":
    case "keep-alive":
      return lease(shown);
    case "alarm":
      return goJson(m.AlarmResponse, shown.response);
    case "auth-status":
      return goJson(m.AuthStatusResponse, shown.response);
    case "downgrade":
      return goJson(m.DowngradeResponse, shown.response);
    case "member-add":
      return withIds(goJson(m.MemberAddResponse, shown.response), style);
    case "member-remove":
    case "member-update":
    case "member-promote":
    case "member-list":
      return withIds(goJson(m.MemberListResponse, shown.response), style);
    case "file-hash":
      return JSON.stringify({ hash: shown.hash, hashRevision: shown.revision, compactRevision: shown.compactRevision });
    case "health":
      return list(shown.list, ({ endpoint, healthy, took, error }) =>
        object([
          `"endpoint":${jsonString(endpoint)}`,
          `"health":${healthy}`,
          `"took":${jsonString(took)}`,
          ...(error === "" ? [] : [`"error":${jsonString(error)}`]),
        ]),
      );
    case "status":
      return list(shown.list, ({ endpoint, response }) =>
        object([`"Endpoint":${jsonString(endpoint)}`, `"Status":${goJson(m.StatusResponse, response)}`]),
      );
    case "hash":
      return list(shown.list, ({ endpoint, response }) =>
        object([`"Endpoint":${jsonString(endpoint)}`, `"HashKV":${goJson(m.HashKVResponse, response)}`]),
      );
    case "move-leader":
      return "{}";
    case "snapshot": {
      const { hash, revision, totalKeys: totalKey, totalSize, version } = shown.status;
      return JSON.stringify({ hash, revision, totalKey, totalSize, ...(rules.snapshotVersion && { version }) });
    }
    case "auth-change":
      return goJson(m.AuthResponse, { header: shown.header });
    case "role-get":
      return goJson(m.AuthRoleGetResponse, shown.response);
    case "role-list":
      return goJson(m.AuthRoleListResponse, shown.response);
    case "user-get":
      return goJson(m.AuthUserGetResponse, shown.response);
    case "user-list":
      return goJson(m.AuthUserListResponse, shown.response);
    default:
      return unreachable(shown);
  }
}

/** Rewrites member and cluster IDs for `--hex`. The pattern cannot match inside a string, whose quotes are escaped. */
function withIds(line: string, { hex, rules }: Style): string {
  if (!hex || !rules.hexInJson) return line;
  return line.replace(
    /([{,]"(?:cluster_id|member_id|ID)":)(\d+)/g,
    (_, name: string, id: string) => `${name}"${hexId(id)}"`,
  );
}

function txn(response: m.TxnResponse, { rules }: Style): string {
  const line = goJson(m.TxnResponse, response);
  if (!rules.txnPartsAsInProto) return line;
  return line.replace(/"Response\w+":/g, (name) => name.replace(/\B[A-Z]/g, "_$&").toLowerCase());
}

function watch(response: m.WatchResponse, { rules }: Style): string {
  const isNil = response.events.length === 0 && (rules.googleProtobuf || response.header === null);
  return object([
    `"Header":${object(header(response.header))}`,
    `"Events":${isNil ? "null" : list(response.events, (event) => goJson(m.Event, event))}`,
    `"CompactRevision":${response.compactRevision}`,
    `"Canceled":${response.canceled}`,
    `"Created":${response.created}`,
    ...when(rules.cancelReasonShown, `"CancelReason":${jsonString(response.cancelReason)}`),
  ]);
}

type LeaseShown = Extract<Printable, { readonly type: "grant" | "time-to-live" | "leases" | "keep-alive" }>;

function lease(shown: LeaseShown): string {
  const parts = [...header(shown.response.header)];
  switch (shown.type) {
    case "grant":
      parts.push(`"ID":${shown.response.id}`, `"TTL":${shown.response.ttl}`);
      parts.push(`"Error":${jsonString(shown.response.error)}`);
      return object(parts);
    case "keep-alive":
      parts.push(`"ID":${shown.response.id}`, `"TTL":${shown.response.ttl}`);
      return object(parts);
    case "leases":
      parts.push(`"leases":${list(shown.response.leases, ({ id }) => `{"id":${id}}`)}`);
      return object(parts);
    case "time-to-live": {
      const { id, ttl, grantedTtl, keys } = shown.response;
      parts.push(`"id":${id}`, `"ttl":${ttl}`, `"granted-ttl":${grantedTtl}`);
      parts.push(`"keys":${keys.length === 0 ? "null" : list(keys, (key) => `"${base64(key)}"`)}`);
      return object(parts);
    }
    default:
      return unreachable(shown);
  }
}
