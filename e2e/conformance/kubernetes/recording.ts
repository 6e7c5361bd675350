/**
 * The format of Kubernetes recordings (`docs/internals/recordings.md`). Times and durations are in microseconds.
 */
import type { ApiRequest, ApiResponse } from "../../../engine/systems/kubernetes/core/api.ts";

/** A fault that affects an elector's requests for some time. */
export interface ElectorFault {
  readonly from: number;
  readonly to: number;
  readonly lost?: "request" | "answer" | "connection";
  readonly takes: number;
}

export type ElectorLine = {
  readonly op: "elector";
  readonly id: number;
  readonly variant: string;
  readonly startAt: number;
  readonly ttl: number;
  readonly renewDeadline: number;
  readonly retry: number;
  readonly releaseOnCancel: boolean;
  readonly work: number;
  /** The latency of a request when there is no fault. */
  readonly takes: number;
  readonly troubles: readonly ElectorFault[];
};

export type CallLine = {
  readonly op: "call";
  readonly at?: number;
  readonly request: ApiRequest;
  readonly response?: ApiResponse;
};

export type RequestLine = Omit<CallLine, "op"> &
  Pick<ElectorFault, "lost" | "takes"> & { readonly op: "request"; readonly by: number; readonly at: number };

export type KubeLine =
  | { readonly op: "case"; readonly endsAt?: number }
  | ElectorLine
  | CallLine
  | RequestLine
  | { readonly op: "says"; readonly by: number; readonly at: number; readonly what: string };

/** The name of the Lease that every election uses. */
export const ELECTED = "leader";

const UNKNOWN = "999999999";

/**
 * Replaces uids and resource versions, which differ between servers. `$v2` is the second version seen, and `$v` the
 * latest.
 */
export class Placeholders {
  readonly #seen = { v: [] as string[], uid: [] as string[] };

  expand(request: ApiRequest): ApiRequest {
    const real = (_: string, kind: "v" | "uid", nth: string) => this.#seen[kind].at(Number(nth) - 1) ?? UNKNOWN;
    return JSON.parse(JSON.stringify(request).replaceAll(/\$(v|uid)(\d*)/g, real)) as ApiRequest;
  }

  normalise(response: ApiResponse): ApiResponse {
    const { uid, resourceVersion } = response.lease?.metadata ?? {};
    if (uid !== undefined && !this.#seen.uid.includes(uid)) this.#seen.uid.push(uid);
    if (resourceVersion !== undefined && !this.#seen.v.includes(resourceVersion)) this.#seen.v.push(resourceVersion);
    return this.mask(response);
  }

  mask<Value extends object>(value: Value): Value {
    const named = (kind: "v" | "uid") => (real: string) =>
      this.#seen[kind].includes(real) ? `$${kind}${this.#seen[kind].indexOf(real) + 1}` : real;
    const text = JSON.stringify(value)
      .replaceAll(/[\da-f]{8}-[\da-f-]{27}/g, named("uid"))
      .replaceAll(/(?<="resourceVersion":"|\()\d+/g, named("v"));
    return JSON.parse(text) as Value;
  }
}
