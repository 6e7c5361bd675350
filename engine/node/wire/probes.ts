/** etcd's HTTP endpoints beside its API: `/health`, `/livez`, `/readyz` and `/version` (etcdhttp/health.go). */
import { fromArray, toArray } from "../../systems/etcd/core/api/bytes.ts";
import { CODES, type EtcdError } from "../../systems/etcd/core/api/errors.ts";
import { NO_MEMBER } from "../../systems/etcd/core/api/ids.ts";
import {
  METHODS,
  PROBE_TOKEN,
  type RequestOf,
  type ResponseOf,
  type UnaryMethod,
} from "../../systems/etcd/core/api/methods.ts";
import { create, decode, encode } from "../../systems/etcd/core/api/proto.ts";
import { type EtcdRelease, rulesOf } from "../../systems/etcd/core/releases.ts";
import type { ClientConnection } from "../client-connection.ts";
import type { ProtocolClock } from "./clock.ts";

interface ProbeRequest {
  readonly connection: ClientConnection;
  readonly clock: ProtocolClock;
  readonly query: URLSearchParams;
}

type Probe = (request: ProbeRequest) => Promise<{ readonly status: number; readonly body: string }>;
/** Resolves to the reason why the check failed, or to null. */
type Check = (request: ProbeRequest) => Promise<string | null>;

const REQUEST_TIMEOUT_MS = 7_000;
/** The timeout of the quorum read that `/health` performs in etcd 3.4. */
const QUORUM_GET_TIMEOUT_MS = 1_000;
const DEADLINE_EXCEEDED: EtcdError = { code: CODES.DeadlineExceeded, message: "context deadline exceeded" };

const LIVE_CHECKS: Readonly<Record<string, Check>> = { serializable_read: (request) => read(request, true) };
const READY_CHECKS: Readonly<Record<string, Check>> = {
  data_corruption: async (request) =>
    (await stateOf(request)).alarms.includes("CORRUPT") ? "alarm activated: CORRUPT" : null,
  ...LIVE_CHECKS,
  linearizable_read: (request) => read(request, false),
  non_learner: async (request) => ((await stateOf(request)).isLearner ? "not supported for learner" : null),
};

const PROBES = new Map<string, Probe>([
  ["/health", health],
  ["/version", version],
]);
const CHECK_PROBES = new Map([...probesOf("/livez", LIVE_CHECKS), ...probesOf("/readyz", READY_CHECKS)]);

export function probeAt(path: string, release: EtcdRelease): Probe | undefined {
  return PROBES.get(path) ?? (rulesOf(release).livezAndReadyz ? CHECK_PROBES.get(path) : undefined);
}

/** The root runs every check that `exclude` does not name. Each check also has a path of its own. */
function probesOf(root: string, checks: Readonly<Record<string, Check>>): (readonly [string, Probe])[] {
  const all = Object.entries(checks);
  const included = ({ query }: ProbeRequest) => all.filter(([name]) => !query.getAll("exclude").includes(name));
  return [
    [root, (request) => runChecks(request, included(request))],
    ...all.map((check): [string, Probe] => [`${root}/${check[0]}`, (request) => runChecks(request, [check])]),
  ];
}

async function runChecks(request: ProbeRequest, checks: readonly (readonly [string, Check])[]): ReturnType<Probe> {
  const failures = await Promise.all(checks.map(([, check]) => check(request)));
  const report = checks
    .map(([name], i) => (failures[i] === null ? `[+]${name} ok\n` : `[-]${name} failed: ${failures[i]}\n`))
    .join("");
  if (failures.some((failure) => failure !== null)) return { status: 503, body: `${report}\n` };
  return { status: 200, body: `${request.query.has("verbose") ? report : ""}ok\n` };
}

async function health(request: ProbeRequest): ReturnType<Probe> {
  const failure = await healthFailure(request);
  const reason = rulesOf(request.connection.release).healthByRange ? (failure ?? "") : undefined;
  const body = JSON.stringify({ health: String(failure === null), reason });
  return failure === null ? { status: 200, body } : { status: 503, body: `${body}\n` };
}

async function healthFailure(request: ProbeRequest): Promise<string | null> {
  const { connection, query } = request;
  const { healthByRange } = rulesOf(connection.release);
  const serializable = healthByRange && query.get("serializable") === "true";
  const { alarms, hasLeader } = await stateOf(request);
  const alarm = alarms.find((name) => !query.getAll("exclude").includes(name));
  if (alarm !== undefined) return `ALARM ${alarm}`;
  if (!serializable && !hasLeader) return "RAFT NO LEADER";
  // Listing alarms goes through the log and changes nothing, like the v2 quorum read that 3.4 uses.
  const failure = healthByRange
    ? await read(request, serializable, REQUEST_TIMEOUT_MS)
    : failureOf(await ask(request, "Maintenance/Alarm", { action: "GET" }, QUORUM_GET_TIMEOUT_MS));
  return failure === null ? null : `RANGE ERROR:${failure}`;
}

async function version({ connection }: ProbeRequest): ReturnType<Probe> {
  await new Promise<void>((resolve) => connection.ping(resolve));
  const etcdcluster = connection.release.replace(/\d+$/, "0");
  const storage = rulesOf(connection.release).extendedStatus ? etcdcluster : undefined;
  return { status: 200, body: JSON.stringify({ etcdserver: connection.release, etcdcluster, storage }) };
}

async function stateOf(request: ProbeRequest): Promise<{ alarms: string[]; hasLeader: boolean; isLearner: boolean }> {
  const status = await ask(request, "Maintenance/Status", {});
  if ("code" in status) throw new Error(status.message);
  const alarms = status.errors.flatMap((error) => /alarm:(\w+)/.exec(error)?.[1] ?? []);
  return { alarms, hasLeader: status.leader !== NO_MEMBER, isLearner: status.isLearner };
}

async function read(request: ProbeRequest, serializable: boolean, timeoutMs?: number): Promise<string | null> {
  return failureOf(await ask(request, "KV/Range", { key: "health", keysOnly: true, serializable }, timeoutMs));
}

function failureOf(answer: object): string | null {
  return "code" in answer ? (answer as EtcdError).message : null;
}

function ask<Method extends UnaryMethod>(
  { connection, clock }: ProbeRequest,
  method: Method,
  fields: Partial<RequestOf<Method>>,
  timeoutMs?: number,
): Promise<ResponseOf<Method> | EtcdError> {
  const { request, response } = METHODS[method];
  const bytes = fromArray(encode(request, create(request, fields)));
  return new Promise((resolve) => {
    const call = connection.call(method, { token: PROBE_TOKEN, hasLeader: false }, bytes, {
      message: (answer) => resolve(decode(response, toArray(answer)) as ResponseOf<Method>),
      end: (error) => {
        cancelTimer?.();
        if (error !== null) resolve(error);
      },
    });
    const giveUp = (): void => {
      call.cancel();
      resolve(DEADLINE_EXCEEDED);
    };
    const cancelTimer = timeoutMs === undefined ? null : clock.after(timeoutMs, giveUp);
  });
}
