/**
 * Validates manual API server requests. Fields of the wrong type are rejected here, as a typed client could not send
 * them.
 */
import { type RawRequest, isRecord, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import { type ApiRequest, type ApiResponse, type Lease, METHODS } from "./core/api.ts";
import { summarizeLease } from "./describe.ts";
import { MICRO_TIME } from "./core/micro-time.ts";

export const TERMINAL: TerminalAdapter = {
  order: parseTerminalRequest,
  inOneLine(body) {
    const { lease, reason, message } = body as ApiResponse;
    if (message !== undefined) return `Error from server${reason === undefined ? "" : ` (${reason})`}: ${message}`;
    return lease === undefined ? "deleted" : summarizeLease(lease);
  },
};

type Kind = readonly [called: string, is: (value: unknown) => boolean];

const TEXT: Kind = ["a text", (value) => typeof value === "string"];
const INT32: Kind = ["a whole number of 32 bits", (value) => typeof value === "number" && (value | 0) === value];
const TIME: Kind = ["like 2027-01-15T08:00:00.000000Z", (value) => typeof value === "string" && MICRO_TIME.test(value)];
const VERSION = { uid: TEXT, resourceVersion: TEXT };
const SPEC = {
  holderIdentity: TEXT,
  leaseDurationSeconds: INT32,
  acquireTime: TIME,
  renewTime: TIME,
  leaseTransitions: INT32,
};

function parseTerminalRequest({ method: given, name, lease, preconditions }: RawRequest): ApiRequest {
  const method = METHODS.find((one) => one === given) ?? refuse("method", METHODS.join(" or "));
  if (method === "POST") return { method, lease: leaseOf(lease) };
  if (typeof name !== "string" || !/^[^/%]+$/.test(name)) return refuse("name", "a text without / and %");
  if (method === "PUT") return { method, name, lease: leaseOf(lease) };
  if (method === "GET") return { method, name };
  return { method, name, preconditions: fieldsOf("preconditions", VERSION, preconditions) };
}

function leaseOf(lease: unknown): Lease {
  if (!isRecord(lease)) return refuse("lease", "an object");
  return {
    metadata: fieldsOf("metadata", { name: TEXT, namespace: TEXT, ...VERSION }, lease["metadata"]),
    spec: fieldsOf("spec", SPEC, lease["spec"]),
  };
}

/** Unknown fields are dropped, as the server would drop them. */
function fieldsOf(path: string, kinds: Readonly<Record<string, Kind>>, given: unknown = {}): object {
  if (!isRecord(given)) return refuse(path, "an object");
  return Object.fromEntries(
    Object.entries(kinds)
      .filter(([name]) => given[name] !== undefined)
      .map(([name, [called, is]]) => [name, is(given[name]) ? given[name] : refuse(`${path}.${name}`, called)]),
  );
}
