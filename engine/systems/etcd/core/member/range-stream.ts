/** The RangeStream RPC, which returns a range in chunks (etcd server/etcdserver/v3_server.go, rangeStream). */
import { CODES, type EtcdError } from "../api/errors.ts";
import { type RangeRequest, RangeResponse } from "../api/messages.ts";
import { create, encode } from "../api/proto.ts";
import type { EtcdRules } from "../releases.ts";

const FIRST_PART_KEYS = 10;
/** The target chunk size, equal to the maximum request size. */
const PART_BYTES = 1.5 * 1024 * 1024;

/** Returns an error if the request cannot be streamed, such as a sort, which needs all keys first. */
export function checkStreamable(request: RangeRequest, rules: EtcdRules): EtcdError | null {
  const { sortOrder, sortTarget, minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if (!rules.rangeStreamCall) return unimplemented("unknown method RangeStream for service etcdserverpb.KV");
  if (sortOrder !== "NONE" && !(sortOrder === "ASCEND" && sortTarget === "KEY"))
    return unimplemented("RangeStream does not support custom sort orders");
  const isFiltered = [minModRevision, maxModRevision, minCreateRevision, maxCreateRevision].some((at) => at !== 0);
  return isFiltered ? unimplemented("RangeStream does not support revision filters") : null;
}

function unimplemented(message: string): EtcdError {
  return { code: CODES.Unimplemented, message };
}

/**
 * Splits a response into chunks; only the last has a header and a count. The keys per chunk double while chunks are
 * small, and halve while they are large.
 */
export function splitIntoChunks(whole: RangeResponse): readonly RangeResponse[] {
  const parts: RangeResponse[] = [];
  let [at, keys] = [0, FIRST_PART_KEYS];
  while (at + keys < whole.kvs.length) {
    const part = create(RangeResponse, { kvs: whole.kvs.slice(at, at + keys) });
    parts.push(part);
    at += keys;
    const bytes = encode(RangeResponse, part).length;
    if (bytes < PART_BYTES / 2) keys *= 2;
    else if (bytes > PART_BYTES * 2) keys = Math.max(1, Math.floor(keys / 2));
  }
  return [...parts, { ...whole, kvs: whole.kvs.slice(at) }];
}
