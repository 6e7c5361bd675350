/**
 * The API server's handling of a request, given the stored Lease: a response, or a conditional write.
 *
 * It never checks the holder or a time. A Lease does not expire, and any client may write it.
 *
 * @see k8s.io/apiserver pkg/registry/generic/registry/store.go
 */
import {
  type ApiRequest,
  type ApiResponse,
  keyOf,
  type Lease,
  type LeaseSpec,
  NAMESPACE,
  type ObjectVersion,
} from "./api.ts";
import { validateCreate, validateSpec, invalidValue } from "./validation.ts";

export interface Write {
  readonly code: number;
  /** The Lease to store, without the resource version, which etcd assigns. Null deletes the Lease. */
  readonly write: Lease | null;
}

const RESOURCE = "leases.coordination.k8s.io";
const KIND = "Lease.coordination.k8s.io";
const MODIFIED = "the object has been modified; please apply your changes to the latest version and try again";

/** @param uid the UID to assign if an object is created */
export function decide(request: ApiRequest, stored: Lease | null, uid: string): ApiResponse | Write {
  if ("lease" in request && (request.lease.metadata.namespace || NAMESPACE) !== NAMESPACE)
    return badRequest("the namespace of the provided object does not match the namespace sent on the request");
  switch (request.method) {
    case "GET":
      return stored === null ? notFound(request.name) : { code: 200, lease: stored };
    case "POST":
      return create(request.lease, stored, uid);
    case "PUT":
      return update(request.name, request.lease, stored, uid);
    case "DELETE":
      return stored === null ? notFound(request.name) : remove(request.name, request.preconditions ?? {}, stored);
  }
}

function create(lease: Lease, stored: Lease | null, uid: string): ApiResponse | Write {
  const { name = "", resourceVersion = "" } = lease.metadata;
  const faults = validateCreate(lease);
  if (faults.length > 0) return invalid(KIND, name, faults);
  if (/^0*[1-9]\d*$/.test(resourceVersion))
    return { code: 500, message: "resourceVersion should not be set on objects to be created" };
  if (stored !== null) return { code: 409, reason: "AlreadyExists", message: `${RESOURCE} "${name}" already exists` };
  return { code: 201, write: { metadata: { name, namespace: NAMESPACE, uid }, spec: withSortedKeys(lease.spec) } };
}

function update(name: string, { metadata, spec }: Lease, stored: Lease | null, newUid: string): ApiResponse | Write {
  const { name: named = "", uid: given = "", resourceVersion = "" } = metadata;
  if (named !== name) return badRequest(nameMismatchMessage(named, name));
  const uid = stored?.metadata.uid ?? "";
  if (given !== "" && given !== uid) return conflict(name, uidMismatchMessage(name, given, uid));
  if (!/^\d*$/.test(resourceVersion))
    return { code: 500, message: `strconv.ParseUint: parsing "${resourceVersion}": invalid syntax` };
  // The Lease is one of the few kinds that a PUT can create.
  if (stored === null) return create({ metadata: { name }, spec }, null, newUid);
  if (Number(resourceVersion) === 0)
    return invalid(RESOURCE, name, [invalidValue("metadata.resourceVersion", 0, "must be specified for an update")]);
  if (Number(resourceVersion) !== Number(stored.metadata.resourceVersion)) return conflict(name, MODIFIED);
  const faults = validateSpec(spec);
  if (faults.length > 0) return invalid(KIND, name, faults);
  // An update that changes nothing is not written, so the resource version stays the same.
  if (JSON.stringify(withSortedKeys(spec)) === JSON.stringify(stored.spec)) return { code: 200, lease: stored };
  return { code: 200, write: { metadata: { name, namespace: NAMESPACE, uid }, spec: withSortedKeys(spec) } };
}

const PRECONDITIONS = [
  ["uid", "UID", "deleted and then recreated"],
  ["resourceVersion", "ResourceVersion", "modified"],
] as const;

function remove(name: string, wanted: ObjectVersion, { metadata }: Lease): ApiResponse | Write {
  for (const [field, called, fate] of PRECONDITIONS) {
    if (wanted[field] === undefined || wanted[field] === metadata[field]) continue;
    const why = `the ${called} in the precondition (${wanted[field]}) does not match the ${called} in record (${metadata[field]}). The object might have been ${fate}`;
    return conflict(name, why, KIND);
  }
  return { code: 200, write: null };
}

function withSortedKeys(spec: LeaseSpec): LeaseSpec {
  return Object.fromEntries(Object.entries(spec).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

function nameMismatchMessage(named: string, name: string): string {
  return named === ""
    ? `the name of the object (${name} based on URL) was undeterminable: name must be provided`
    : `the name of the object (${named}) does not match the name on the URL (${name})`;
}

function uidMismatchMessage(name: string, given: string, uid: string): string {
  return `StorageError: invalid object, Code: 4, Key: ${keyOf(name)}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${given}, UID in object meta: ${uid}`;
}

function badRequest(message: string): ApiResponse {
  return { code: 400, reason: "BadRequest", message };
}

function notFound(name: string): ApiResponse {
  return { code: 404, reason: "NotFound", message: `${RESOURCE} "${name}" not found` };
}

function conflict(name: string, why: string, what = RESOURCE): ApiResponse {
  return { code: 409, reason: "Conflict", message: `Operation cannot be fulfilled on ${what} "${name}": ${why}` };
}

function invalid(what: string, name: string, faults: readonly string[]): ApiResponse {
  const all = faults.length === 1 ? faults[0] : `[${faults.join(", ")}]`;
  return { code: 422, reason: "Invalid", message: `${what} "${name}" is invalid: ${all}` };
}
