/** Validates manual etcd requests from stories and links, and formats their responses. */
import { isRecord, type RawRequest, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import { UNARY } from "./core/api/methods.ts";
import { type Descriptor, type ProtoField, zeroOf } from "./core/api/proto.ts";

export const TERMINAL: TerminalAdapter = { order: etcdOrder, inOneLine: summarizeResponse, revisionIn };

function etcdOrder({ type, method, body, lease }: RawRequest): object {
  if (type === "keep-alive") return { type, lease: isInt64(lease) ? lease : refuse("lease", "a decimal text") };
  const known = typeof method === "string" && Object.hasOwn(UNARY, method) ? UNARY[method as keyof typeof UNARY] : null;
  if (type !== "call" || known === null) return refuse("method", "a call of etcd's");
  return { type, method, body: completeMessage(known.request, body ?? {}, "body") };
}

/** Validates a message recursively, and fills in omitted fields with their zero values. */
function completeMessage(of: Descriptor, given: unknown, path: string): object {
  if (!isRecord(given)) return refuse(path, `a ${of.name}`);
  const unknown = Object.keys(given).find((key) => !Object.hasOwn(of.fields, key));
  if (unknown !== undefined) return refuse(`${path}.${unknown}`, `a field of ${of.name}`);
  return Object.fromEntries(
    Object.entries(of.fields).map(([key, field]) => [key, valueOf(field, given[key], `${path}.${key}`)]),
  );
}

function valueOf(field: ProtoField, given: unknown, path: string): unknown {
  if (given === undefined || (given === null && field.nullable)) return zeroOf(field);
  if (!field.repeated) return oneOf(field, given, path);
  if (!Array.isArray(given)) return refuse(path, "a list");
  return given.map((item, i) => oneOf(field, item, `${path}.${i}`));
}

function oneOf({ kind, names, message }: ProtoField, given: unknown, path: string): unknown {
  switch (kind) {
    case "message":
      return message === null ? null : completeMessage(message(), given, path);
    case "bytes":
      return typeof given === "string" && /^[\0-\xff]*$/u.test(given) ? given : refuse(path, "a text of bytes");
    case "string":
      return typeof given === "string" ? given : refuse(path, "a text");
    case "bool":
      return typeof given === "boolean" ? given : refuse(path, "true or false");
    case "int":
    case "uint32":
      return Number.isSafeInteger(given) ? given : refuse(path, "a whole number");
    case "int64":
    case "uint64":
      return isInt64(given) ? given : refuse(path, "a decimal text");
    case "enum":
      return names?.some((name) => name === given) === true ? given : refuse(path, `one of ${names?.join(", ")}`);
  }
}

function isInt64(value: unknown): value is string {
  return typeof value === "string" && /^-?\d{1,19}$/u.test(value);
}

function summarizeResponse(body: object): string {
  if ("kvs" in body && Array.isArray(body.kvs)) return `${body.kvs.length} ${body.kvs.length === 1 ? "key" : "keys"}`;
  if ("succeeded" in body) return body.succeeded === true ? "succeeded" : "not succeeded";
  if ("key" in body && typeof body.key === "string") return body.key;
  if ("deleted" in body) return `${String(body.deleted)} deleted`;
  if ("ttl" in body) return `TTL ${String(body.ttl)}`;
  return "OK";
}

function revisionIn(body: object): number | null {
  if (!("header" in body) || typeof body.header !== "object" || body.header === null) return null;
  return "revision" in body.header ? Number(body.header.revision) : null;
}
