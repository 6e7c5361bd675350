/** The Lease of `coordination.k8s.io/v1` and its HTTP API. There is one namespace. */

export const NAMESPACE = "default";
export const METHODS = ["GET", "POST", "PUT", "DELETE"] as const;

export interface LeaseSpec {
  readonly holderIdentity?: string;
  readonly leaseDurationSeconds?: number;
  readonly acquireTime?: string;
  readonly renewTime?: string;
  readonly leaseTransitions?: number;
}

/** Identifies an object and its version. The resource version is the mod revision of its etcd key. */
export interface ObjectVersion {
  readonly uid?: string;
  readonly resourceVersion?: string;
}

export interface Lease {
  readonly metadata: ObjectVersion & { readonly name?: string; readonly namespace?: string };
  readonly spec: LeaseSpec;
}

/** `name` is the name in the URL. */
export type ApiRequest =
  | { readonly method: "GET"; readonly name: string }
  | { readonly method: "POST"; readonly lease: Lease }
  | { readonly method: "PUT"; readonly name: string; readonly lease: Lease }
  | { readonly method: "DELETE"; readonly name: string; readonly preconditions?: ObjectVersion };

/** Carries the Lease, or the Status fields of a failure. A successful deletion has neither. */
export interface ApiResponse {
  readonly code: number;
  readonly lease?: Lease;
  readonly reason?: string;
  readonly message?: string;
}

export type ApiFrame =
  | { readonly type: "http-request"; readonly stream: number; readonly request: ApiRequest }
  | { readonly type: "http-response"; readonly stream: number; readonly response: ApiResponse }
  /** HTTP/2's RST_STREAM: the client cancels the request. */
  | { readonly type: "http-reset"; readonly stream: number };

export function nameIn(request: ApiRequest): string {
  return request.method === "POST" ? (request.lease.metadata.name ?? "") : request.name;
}

/** A Lease's key in etcd. */
export const keyOf = (name: string): string => `/registry/leases/${NAMESPACE}/${name}`;
