/**
 * The builders for the fault matrix's calls. A call sends a request to one member and reduces the response to a string
 * that can be compared between etcd and Lockstep. See `conditions.ts` for the matrix's terms.
 */
import { on } from "node:events";
import type { IncomingMessage } from "node:http";
import type { LeaseId } from "../../../engine/systems/etcd/core/api/ids.ts";
import type { Member } from "../../../engine/systems/etcd/core/api/messages.ts";
import type { AnyMethod, RequestOf, ResponseOf } from "../../../engine/systems/etcd/core/api/methods.ts";
import { CallFailed, CONNECTION_LOST, type Headers, type MemberClient } from "./client.ts";
import type { MatrixCluster } from "./cluster.ts";

/** The member that a call goes to. Each member has its own keys and leases, so that concurrent calls do not interfere. */
export interface CallTarget {
  readonly cluster: MatrixCluster;
  readonly client: MemberClient;
  readonly index: number;
  readonly member: Member;
  /** The root user's auth token. Empty while authentication is off. */
  readonly token: string;
  /** A counter that increases with every use, across all targets. */
  nextNumber(): number;
  /** True once the fault has ended and the cluster has had time to recover. */
  isRecovered(): boolean;
}

export interface MatrixCall {
  readonly name: string;
  /** Calls in one queue start one after another, because their order decides their results. */
  readonly queue?: "membership" | "compaction";
  /** @returns the result, without anything that differs between two runs of the same server */
  run(target: CallTarget): Promise<string>;
}

const LEASES = { long: 100, short: 200, revoked: 300, granted: 400 };

export function leaseOf(kind: keyof typeof LEASES, { index }: Pick<CallTarget, "index">): LeaseId {
  return String(LEASES[kind] + index) as LeaseId;
}

export const REQUIRE_LEADER: Headers = { hasleader: "true" };

export function grpc<Method extends AnyMethod>(
  name: string,
  method: Method,
  fields: (target: CallTarget) => Partial<RequestOf<Method>>,
  summarize: (response: ResponseOf<Method>, target: CallTarget) => string = () => "ok",
  headers: (target: CallTarget) => Headers = () => ({}),
): MatrixCall {
  return {
    name,
    run: async (target) => summarize(await target.client.call(method, fields(target), headers(target)), target),
  };
}

export function get(path: string): MatrixCall {
  return { name: `GET ${path}`, run: async ({ client }) => await summarizeHttp(await client.http(path, null)) };
}

/** @param label the path, optionally followed by a space and a remark */
export function post(
  label: string,
  body: (target: CallTarget) => object | string,
  headers: (target: CallTarget) => Headers = () => ({}),
  linesMax?: number,
): MatrixCall {
  return {
    name: `POST ${label}`,
    run: async (target) => {
      const response = await target.client.http(pathIn(label), textOf(body(target)), headers(target));
      return await summarizeHttp(response, linesMax);
    },
  };
}

/** Sends each message once the one before it has been answered, and waits for `expected` messages or for the close. */
export function webSocket(
  label: string,
  messages: (target: CallTarget) => readonly (object | string)[],
  expected: number,
  handshake: (target: CallTarget) => {
    readonly protocols?: readonly string[];
    readonly headers?: Headers;
  } = () => ({}),
): MatrixCall {
  return {
    name: `WebSocket ${label}`,
    run: async (target) => {
      const { protocols, headers } = handshake(target);
      const socket = target.client.webSocket(pathIn(label), protocols, headers);
      const unsent = messages(target).map(textOf);
      const sendNext = (): void => unsent.splice(0, 1).forEach((message) => socket.send(message));
      const results: string[] = [];
      socket.on("open", sendNext).on("close", (code) => socket.emit("message", code));
      try {
        for await (const [data] of on(socket, "message")) {
          results.push(typeof data === "number" ? `closed ${data}` : normalize(String(data)));
          if (typeof data === "number" || results.length === expected) break;
          sendNext();
        }
      } catch (error) {
        throw new CallFailed((error as Error).message);
      }
      return results.join(", ");
    },
  };
}

export const base64 = (text: string): string => Buffer.from(text).toString("base64");

const pathIn = (label: string): string => label.split(" ")[0] ?? "";
const textOf = (body: object | string): string => (typeof body === "string" ? body : JSON.stringify(body));

async function summarizeHttp(response: IncomingMessage, linesMax = Number.POSITIVE_INFINITY): Promise<string> {
  let body = "";
  try {
    for await (const chunk of response.setEncoding("utf8")) if ((body += chunk).split("\n").length > linesMax) break;
  } catch {
    throw new CallFailed(CONNECTION_LOST);
  }
  const lines = body.split("\n").map(normalize);
  // etcd runs the checks of /readyz in the order of a Go map.
  const checks = lines.filter((line) => line.startsWith("[")).sort();
  const text = [...checks, ...lines.slice(checks.length)].join("\n");
  return `${response.statusCode} ${response.headers["content-type"]?.split(";")[0]} ${text}`;
}

/** Fields whose values depend on the member or on the order of concurrent calls. Only their presence is compared. */
const VOLATILE = new Set(["header", "ID", "key", "create_revision", "mod_revision"]);
/** The messages of Go's JSON parsers are not modelled. */
const PARSER_MESSAGE = /^(?:proto:|invalid character|illegal base64)/;

function normalize(line: string): string {
  if (!line.startsWith("{")) return line;
  const replace = (key: string, value: unknown): unknown => {
    if (VOLATILE.has(key) || (typeof value === "string" && PARSER_MESSAGE.test(value))) return "*";
    const isRecord = typeof value === "object" && value !== null && !Array.isArray(value);
    return isRecord ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  };
  return JSON.stringify(JSON.parse(line), replace);
}
