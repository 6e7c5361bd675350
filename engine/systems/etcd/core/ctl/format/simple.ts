/** The `-w simple` printer, etcdctl's default. Keys and values are raw bytes, or fully escaped with `--hex`. */
import { unreachable } from "../../../../../base/assert.ts";
import { type Bytes, fromText, prefixEnd } from "../../api/bytes.ts";
import type { MemberId } from "../../api/ids.ts";
import type * as m from "../../api/messages.ts";
import { hexId, lease16 } from "./ids.ts";
import { type EndpointHealth, type Printable, type Rendered, type Style, text } from "./printable.ts";
import { rowsOf } from "./rows.ts";

export function simple(shown: Printable, style: Style): Rendered {
  const joined = (of: Printable) =>
    linesOf(of, style)
      .map((line) => `${line}\n`)
      .join("");
  if (shown.type !== "health") return text(joined(shown));
  const isOnStdout = ({ healthy }: EndpointHealth) => healthy && style.rules.healthyOnStdout;
  return text(
    joined({ ...shown, list: shown.list.filter(isOnStdout) }),
    joined({ ...shown, list: shown.list.filter((of) => !isOnStdout(of)) }),
  );
}

/** Formats a member or cluster ID like Go's `%16x`. */
const padded16 = (id: string | undefined) => hexId(id).padStart(16, " ");

function escaped(bytes: Bytes): Bytes {
  let out = "";
  for (let i = 0; i < bytes.length; i += 1) out += `\\x${bytes.charCodeAt(i).toString(16).padStart(2, "0")}`;
  return out;
}

function pair(kv: m.KeyValue | null, { hex, valueOnly }: Style): readonly Bytes[] {
  if (kv === null) return [];
  const value = hex ? escaped(kv.value) : kv.value;
  return valueOnly ? [value] : [hex ? escaped(kv.key) : kv.key, value];
}

function linesOf(shown: Printable, style: Style): readonly Bytes[] {
  switch (shown.type) {
    case "get":
      return shown.response.kvs.flatMap((kv) => pair(kv, style));
    case "put":
      return ["OK", ...pair(shown.response.prevKv, style)];
    case "del":
      return [String(shown.response.deleted), ...shown.response.prevKvs.flatMap((kv) => pair(kv, style))];
    case "txn":
      return txn(shown.response, style);
    case "watch":
      return shown.response.events.flatMap((event) => [
        event.type,
        ...pair(event.prevKv, style),
        ...pair(event.kv, style),
      ]);
    case "grant":
      return [`lease ${lease16(shown.response.id)} granted with TTL(${shown.response.ttl}s)`];
    case "revoke":
      return [`lease ${lease16(shown.id)} revoked`];
    case "keep-alive":
      return [`lease ${lease16(shown.response.id)} keepalived with TTL(${shown.response.ttl})`];
    case "time-to-live":
      return [timeToLive(shown.response, shown.keys)];
    case "leases":
      return [`found ${shown.response.leases.length} leases`, ...shown.response.leases.map(({ id }) => lease16(id))];
    case "alarm":
      return shown.response.alarms.map((alarm) => alarmText(alarm, style));
    case "auth-status":
      return [`Authentication Status: ${shown.response.enabled}`, `AuthRevision: ${shown.response.authRevision}`];
    case "downgrade":
      return [`Downgrade ${shown.action} success, cluster version ${shown.response.version}`];
    case "member-add": {
      const { member, header } = shown.response;
      const how = member?.isLearner === true && style.rules.learnerNamed ? " as learner" : "";
      return [`Member ${padded16(member?.id)} added${how} to cluster ${padded16(header?.clusterId)}`];
    }
    case "member-remove":
      return [memberLine(shown.id, "removed from", shown.response.header)];
    case "member-update":
      return [memberLine(shown.id, "updated in", shown.response.header)];
    case "member-promote":
      return [memberLine(shown.id, "promoted in", shown.response.header)];
    case "member-list":
    case "status":
    case "hash":
    case "snapshot":
    case "file-hash":
      return (rowsOf(shown, style.rules)?.rows ?? []).map((row) => fromText(row.join(", ")));
    case "health":
      return shown.list.map(({ endpoint, healthy, took, error }) =>
        fromText(
          healthy
            ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
            : `${endpoint} is unhealthy: failed to commit proposal: ${error}`,
        ),
      );
    case "move-leader":
      return [`Leadership transferred from ${hexId(shown.from)} to ${hexId(shown.to)}`];
    case "auth-change":
      return [authChangeLine(shown)];
    case "role-get":
      return role(shown.role, shown.response.perm);
    case "role-list":
      return shown.response.roles.map(fromText);
    case "user-get":
      return [
        fromText(`User: ${shown.user}`),
        fromText(`Roles:${shown.response.roles.map((name) => ` ${name}`).join("")}`),
      ];
    case "user-list":
      return shown.response.users.map(fromText);
    default:
      return unreachable(shown);
  }
}

function txn(response: m.TxnResponse, style: Style): readonly Bytes[] {
  const parts = response.responses.flatMap(({ responseRange, responsePut, responseDeleteRange }) => {
    if (responseRange !== null) return ["", ...linesOf({ type: "get", response: responseRange }, style)];
    if (responsePut !== null) return ["", ...linesOf({ type: "put", response: responsePut }, style)];
    return responseDeleteRange === null ? [] : ["", ...linesOf({ type: "del", response: responseDeleteRange }, style)];
  });
  return [response.succeeded ? "SUCCESS" : "FAILURE", ...parts];
}

function timeToLive({ id, ttl, grantedTtl, keys }: m.LeaseTimeToLiveResponse, wanted: boolean): Bytes {
  if (grantedTtl === 0 && ttl === -1) return `lease ${lease16(id)} already expired`;
  const line = `lease ${lease16(id)} granted with TTL(${grantedTtl}s), remaining(${ttl}s)`;
  return wanted ? `${line}, attached keys([${keys.join(" ")}])` : line;
}

/**
 * Formats an alarm in protobuf text format. Google's library separates fields with one or two spaces, depending on a
 * hash of the binary. The recorded binary uses two.
 */
function alarmText({ memberId, alarm }: m.AlarmMember, { rules }: Style): string {
  const parts = [
    ...(memberId === "0" ? [] : [`memberID:${memberId}`]),
    ...(alarm === "NONE" ? [] : [`alarm:${alarm}`]),
  ];
  return rules.googleProtobuf ? parts.join("  ") : parts.map((part) => `${part} `).join("");
}

function memberLine(id: MemberId, what: string, header: m.ResponseHeader | null): string {
  return `Member ${padded16(id)} ${what} cluster ${padded16(header?.clusterId)}`;
}

function authChangeLine(shown: Extract<Printable, { readonly type: "auth-change" }>): Bytes {
  switch (shown.action) {
    case "role-add":
      return fromText(`Role ${shown.role} created`);
    case "role-delete":
      return fromText(`Role ${shown.role} deleted`);
    case "role-grant-permission":
      return fromText(`Role ${shown.role} updated`);
    case "role-revoke-permission": {
      const what = shown.end === "" ? `key ${shown.key}` : `range ${spanText(shown.key, shown.end)}`;
      return `Permission of ${what} is revoked from role ${fromText(shown.role)}`;
    }
    case "user-add":
      return fromText(`User ${shown.user} created`);
    case "user-delete":
      return fromText(`User ${shown.user} deleted`);
    case "user-passwd":
      return "Password updated";
    case "user-grant-role":
      return fromText(`Role ${shown.role} is granted to user ${shown.user}`);
    case "user-revoke-role":
      return fromText(`Role ${shown.role} is revoked from user ${shown.user}`);
    default:
      return unreachable(shown);
  }
}

const spanText = (key: Bytes, end: Bytes) => (end === "\0" ? `[${key}, <open ended>` : `[${key}, ${end})`);

function role(name: string, perms: readonly m.Permission[]): readonly Bytes[] {
  const listed = (wanted: "READ" | "WRITE") =>
    perms
      .filter(({ permType }) => permType === wanted || permType === "READWRITE")
      .map(({ key, rangeEnd }) => {
        if (rangeEnd === "") return `\t${key}`;
        return `\t${spanText(key, rangeEnd)}${key !== "" && prefixEnd(key) === rangeEnd ? ` (prefix ${key})` : ""}`;
      });
  return [fromText(`Role ${name}`), "KV Read:", ...listed("READ"), "KV Write:", ...listed("WRITE")];
}
