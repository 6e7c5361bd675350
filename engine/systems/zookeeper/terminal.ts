/** Validates manual ZooKeeper requests from stories and links, and formats their responses. */
import { isRecord, refuse, type TerminalAdapter } from "../contract/terminal.ts";
import type { ZkResponse } from "./core/api.ts";

export const TERMINAL: TerminalAdapter = {
  order: ({ call }) => ({ type: "call", call: zooKeeperCall(call, "call") }),
  inOneLine: (body) => formatResponse(body as ZkResponse),
};

const MODES: readonly unknown[] = ["PERSISTENT", "EPHEMERAL", "PERSISTENT_SEQUENTIAL", "EPHEMERAL_SEQUENTIAL"];
const CHECKS = {
  path: [(value: unknown) => typeof value === "string", "a text"],
  data: [(value: unknown) => typeof value === "string", "a text"],
  version: [(value: unknown) => Number.isSafeInteger(value), "a whole number"],
  watch: [(value: unknown) => typeof value === "boolean", "true or false"],
  mode: [(value: unknown) => MODES.includes(value), `one of ${MODES.join(", ")}`],
} as const;
type ZooKeeperField = keyof typeof CHECKS;

/** The calls that zkCli can make, each with its fields. */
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

function formatResponse(answer: ZkResponse): string {
  if (answer.err !== "OK") return answer.err;
  const { path, data, children, stat } = answer.result;
  if (children !== undefined) return `[${children.join(", ")}]`;
  return path ?? (data === "" ? '""' : data) ?? (stat === undefined ? "OK" : `version ${stat.version}`);
}
