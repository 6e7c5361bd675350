/**
 * What somebody asks by hand, as it comes from a story or a link: made whole and typed before it goes to a server, as a
 * real client library would. What no library could send is refused with the field that is wrong.
 */
import { UNARY } from "../../../etcd/api/methods.ts";
import { type Descriptor, type Field, zeroOf } from "../../../etcd/api/proto.ts";
import type { Family } from "../../config.ts";

type Given = Readonly<Record<string, unknown>>;

export function orderOf(family: Family, request: object): object {
  switch (family) {
    case "etcd":
      return etcdOrder(request as Given);
    case "zookeeper":
      return { type: "call", call: zooKeeperCall((request as Given)["call"], "call") };
    case "redis":
      return redisOrder(request as Given);
  }
}

function refuse(field: string, must: string): never {
  throw new Error(`${field} must be ${must}`);
}

function isRecord(value: unknown): value is Given {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

// ── etcd ──

function etcdOrder({ type, method, body, lease }: Given): object {
  if (type === "keep-alive") return { type, lease: isInt64(lease) ? lease : refuse("lease", "a decimal text") };
  const known = typeof method === "string" && Object.hasOwn(UNARY, method) ? UNARY[method as keyof typeof UNARY] : null;
  if (type !== "call" || known === null) return refuse("method", "a call of etcd's");
  return { type, method, body: whole(known.request, body ?? {}, "body") };
}

/** With all its fields, also inside: those that are left out are zero. */
function whole(of: Descriptor, given: unknown, path: string): object {
  if (!isRecord(given)) return refuse(path, `a ${of.name}`);
  const unknown = Object.keys(given).find((key) => !Object.hasOwn(of.fields, key));
  if (unknown !== undefined) return refuse(`${path}.${unknown}`, `a field of ${of.name}`);
  return Object.fromEntries(
    Object.entries(of.fields).map(([key, field]) => [key, valueOf(field, given[key], `${path}.${key}`)]),
  );
}

function valueOf(field: Field, given: unknown, path: string): unknown {
  if (given === undefined || (given === null && field.nullable)) return zeroOf(field);
  if (!field.repeated) return oneOf(field, given, path);
  if (!Array.isArray(given)) return refuse(path, "a list");
  return given.map((item, i) => oneOf(field, item, `${path}.${i}`));
}

function oneOf({ kind, names, message }: Field, given: unknown, path: string): unknown {
  switch (kind) {
    case "message":
      return message === null ? null : whole(message(), given, path);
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

// ── ZooKeeper ──

const MODES: readonly unknown[] = ["PERSISTENT", "EPHEMERAL", "PERSISTENT_SEQUENTIAL", "EPHEMERAL_SEQUENTIAL"];
const CHECKS = {
  path: [(value: unknown) => typeof value === "string", "a text"],
  data: [(value: unknown) => typeof value === "string", "a text"],
  version: [(value: unknown) => Number.isSafeInteger(value), "a whole number"],
  watch: [(value: unknown) => typeof value === "boolean", "true or false"],
  mode: [(value: unknown) => MODES.includes(value), `one of ${MODES.join(", ")}`],
} as const;
type ZooKeeperField = keyof typeof CHECKS;

/** What zkCli can ask, each with its fields. */
const CALLS: Readonly<Record<string, readonly ZooKeeperField[]>> = {
  create: ["path", "data", "mode"],
  delete: ["path", "version"],
  setData: ["path", "data", "version"],
  exists: ["path", "watch"],
  getData: ["path", "watch"],
  getChildren: ["path", "watch"],
  sync: ["path"],
  closeSession: [],
};

function zooKeeperCall(given: unknown, path: string): object {
  const name = isRecord(given) ? given["call"] : null;
  const fields = typeof name === "string" && Object.hasOwn(CALLS, name) ? CALLS[name] : undefined;
  if (!isRecord(given) || fields === undefined) return refuse(path, `one of ${Object.keys(CALLS).join(", ")}`);
  for (const field of fields) {
    const [isRight, must] = CHECKS[field];
    if (!isRight(given[field])) return refuse(`${path}.${field}`, must);
  }
  return given;
}

// ── Redis ──

function redisOrder({ args, server }: Given): object {
  if (!Array.isArray(args) || args.length === 0 || !args.every((arg) => typeof arg === "string"))
    return refuse("args", "texts, one at least");
  if (server !== undefined && !Number.isSafeInteger(server)) return refuse("server", "a whole number");
  return server === undefined ? { args } : { args, server };
}
