/** Routes of etcd's JSON gateway, and its mapping from gRPC codes to HTTP statuses (grpc-gateway 1.9). */
import { CODES, type EtcdError } from "../../systems/etcd/core/api/errors.ts";
import { type Rpc, STREAMS, UNARY, type UnaryMethod } from "../../systems/etcd/core/api/rpcs.ts";
import type { EtcdRules } from "../../systems/etcd/core/releases.ts";

function byPath<Method extends string>(rpcs: Readonly<Record<Method, Rpc>>): Readonly<Record<string, Method>> {
  const methods = Object.keys(rpcs) as Method[];
  return Object.fromEntries(methods.flatMap((method) => rpcs[method].paths.map((path) => [`/v3/${path}`, method])));
}

const PATHS = byPath(UNARY);
export const STREAM_PATHS = byPath(STREAMS);

/** The unary method at a path. The legacy `/v3beta/` prefix is accepted too. */
export function unaryAt(path: string, rules: EtcdRules): UnaryMethod | undefined {
  const method = PATHS[path.replace(/^\/v3beta\//u, "/v3/")];
  if (method === "Auth/AuthStatus" && !rules.authStatusCall) return undefined;
  return method === "Maintenance/Downgrade" && !rules.downgradeCall ? undefined : method;
}

const STATUS: Readonly<Record<number, number>> = {
  [CODES.Canceled]: 408,
  [CODES.InvalidArgument]: 400,
  [CODES.DeadlineExceeded]: 504,
  [CODES.NotFound]: 404,
  [CODES.PermissionDenied]: 403,
  [CODES.ResourceExhausted]: 429,
  [CODES.FailedPrecondition]: 412,
  [CODES.OutOfRange]: 400,
  [CODES.Unimplemented]: 501,
  [CODES.Unavailable]: 503,
  [CODES.Unauthenticated]: 401,
};

/** @param gateway which major version of grpc-gateway: 1 up to etcd 3.5, 2 from 3.6 on */
export function httpStatus({ code }: Pick<EtcdError, "code">, gateway: 1 | 2): number {
  if (gateway === 2 && code === CODES.FailedPrecondition) return 400;
  return STATUS[code] ?? 500;
}

/** The 404 response. It comes from grpc-gateway under `/v3/`, and from Go's HTTP server elsewhere. */
export function notFound(path: string, gateway: 1 | 2): object {
  const isOurs = /^\/v3(?:beta)?\//u.test(path);
  if (gateway === 2 && isOurs) return { status: 404, err: { code: CODES.NotFound, message: "Not Found" } };
  return { status: 404, text: isOurs ? "Not Found" : "404 page not found" };
}
