/** Says which of etcd's calls are reads, and which of those ask the leader. */

interface ReadRequest {
  readonly serializable?: boolean;
  readonly linearizable?: boolean;
  readonly success?: readonly { readonly requestRange?: ReadRequest }[];
  readonly failure?: readonly { readonly requestRange?: ReadRequest }[];
}

const READS: ReadonlySet<string> = new Set(["KV/Range", "KV/Txn", "Cluster/MemberList", "Maintenance/Status"]);

/** @param method of a call that names no key to put or delete */
export const isRead = (method: string): boolean => READS.has(method);

export function isLinearizable(method: string, request: ReadRequest): boolean {
  const { serializable, linearizable, success = [], failure = [] } = request;
  if (method === "KV/Txn") return [...success, ...failure].some((one) => one.requestRange?.serializable !== true);
  return method === "KV/Range" ? serializable !== true : linearizable === true;
}
