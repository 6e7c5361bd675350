/** The close-up of a version check in etcd: each read, and each write with its comparison. */
import type { CloseUp, ShortRequest } from "../../../systems/contract/close-up.ts";
import type { TxnRequest } from "../../../systems/etcd/core/api/messages.ts";
import type { ClientFrame, ResponseOf, ServerFrame } from "../../../systems/etcd/core/api/methods.ts";
import type { RequestResult } from "../../../trace/close-up.ts";

function unlessError(resultIn: (body: object) => RequestResult): ShortRequest["resultsIn"] {
  return (response) => {
    const frame = response as ServerFrame;
    if (frame.type === "answer") return [resultIn(frame.body)];
    return [{ is: "text", value: frame.type === "error" ? frame.error.message : frame.type, isFailure: true }];
  };
}

function readIn(body: object): RequestResult {
  const [found] = (body as ResponseOf<"KV/Range">).kvs;
  return { is: "read", value: found?.value ?? "0", version: String(found?.modRevision ?? 0) };
}

function verdictIn(body: object): RequestResult {
  return (body as ResponseOf<"KV/Txn">).succeeded ? { is: "written" } : { is: "refused", isFailure: true };
}

function requestIn(data: unknown): ShortRequest | null {
  const frame = data as ClientFrame;
  if (frame.type !== "call") return null;
  if (frame.method === "KV/Range") return { text: "get", resultsIn: unlessError(readIn) };
  if (frame.method !== "KV/Txn") return null;
  const { compare, success } = frame.body as TxnRequest;
  const text = `put ${success[0]?.requestPut?.value} if version = ${compare[0]?.modRevision}`;
  return { text, resultsIn: unlessError(verdictIn) };
}

export const closeUp = (): CloseUp => ({ requestIn });
