/** What etcd answers beside its API: `/health`, `/livez`, `/readyz` and `/version`. Each is a question to the member. */
import { fromArray, toArray } from "../../../etcd/api/bytes.ts";
import { CODES, errorName, type EtcdError } from "../../../etcd/api/errors.ts";
import { METHODS, type RequestOf, type ResponseOf, type UnaryMethod } from "../../../etcd/api/methods.ts";
import { create, decode, encode } from "../../../etcd/api/proto.ts";
import { rulesOf } from "../../../etcd/releases.ts";
import type { Line } from "../line.ts";

type Probe = (line: Line, query: URLSearchParams) => Promise<{ readonly status: number; readonly body: string }>;

export const PROBES: ReadonlyMap<string, Probe> = new Map([
  ["/health", health],
  ["/livez", check("serializable_read")],
  ["/readyz", check("linearizable_read")],
  ["/version", version],
]);

async function health(line: Line, query: URLSearchParams): ReturnType<Probe> {
  const status = await ask(line, "Maintenance/Status", {});
  const alarms = "errors" in status ? status.errors.flatMap((error) => /alarm:(\w+)/.exec(error)?.[1] ?? []) : [];
  const alarm = alarms.find((name) => !query.getAll("exclude").includes(name));
  const reason =
    alarm === undefined ? whyIll(await read(line, query.get("serializable") === "true")) : `ALARM ${alarm}`;
  return { status: reason === "" ? 200 : 503, body: JSON.stringify({ health: String(reason === ""), reason }) };
}

function whyIll(error: EtcdError | null): string {
  if (error === null) return "";
  return errorName(error) === "NoLeader" ? "RAFT NO LEADER" : `RANGE ERROR:${error.message}`;
}

function check(name: "serializable_read" | "linearizable_read"): Probe {
  return async (line, query) => {
    const error = await read(line, name === "serializable_read");
    if (error !== null) return { status: 503, body: `[-]${name} failed: ${error.message}\n` };
    return { status: 200, body: query.has("verbose") ? `[+]${name} ok\nok\n` : "ok\n" };
  };
}

async function version(line: Line): ReturnType<Probe> {
  await new Promise<void>((resolve) => line.ping(resolve));
  const etcdcluster = line.release.replace(/\d+$/, "0");
  const storage = rulesOf(line.release).statusTellsMore ? etcdcluster : undefined;
  return { status: 200, body: JSON.stringify({ etcdserver: line.release, etcdcluster, storage }) };
}

/** A member that asks for a name has read. */
async function read(line: Line, serializable: boolean): Promise<EtcdError | null> {
  const answer = await ask(line, "KV/Range", { key: "health", keysOnly: true, serializable }, !serializable);
  return "code" in answer && answer.code !== CODES.InvalidArgument ? answer : null;
}

function ask<Method extends UnaryMethod>(
  line: Line,
  method: Method,
  fields: Partial<RequestOf<Method>>,
  hasLeader = false,
): Promise<ResponseOf<Method> | EtcdError> {
  const { request, response } = METHODS[method];
  return new Promise((resolve) => {
    line.call(method, { token: null, hasLeader }, fromArray(encode(request, create(request, fields))), {
      message: (bytes) => resolve(decode(response, toArray(bytes)) as ResponseOf<Method>),
      end: (error) => error !== null && resolve(error),
    });
  });
}
