/**
 * The view of the etcd under the API servers. Clients speak HTTP, and the trace does not have the calls that an API
 * server makes over its loopback. So each HTTP request is presented as the etcd call that it leads to.
 */
import type { TraceEvent } from "../../bus/events.ts";
import type { NoteContent } from "../../trace/view.ts";
import type { ClientFrame } from "../etcd/core/api/methods.ts";
import { callId } from "../etcd/core/member/core.ts";
import { EtcdFold } from "../etcd/fold/fold.ts";
import { type ApiFrame, type ApiRequest, nameIn } from "./core/api.ts";
import { compareAndSwapRequest, readRequest } from "./core/storage.ts";

export class KubernetesFold extends EtcdFold {
  override add(traced: TraceEvent): NoteContent | null {
    const { event } = traced;
    if (event.type !== "sent" || event.segment?.part !== "data") return super.add(traced);
    const { segment } = event;
    const frame = segment.data as ApiFrame;
    const send = (data: ClientFrame) => super.add({ ...traced, event: { ...event, segment: { ...segment, data } } });
    if (frame.type === "http-request") return send(callFor(frame.stream, frame.request));
    if (frame.type === "http-reset") return send({ type: "cancel", call: frame.stream });
    if (frame.type !== "http-response") return null;
    const call = callId(segment.connection, frame.stream);
    return super.add({ ...traced, event: { type: "etcd-answered", call, revision: null, error: null } });
  }
}

function callFor(call: number, request: ApiRequest): ClientFrame {
  const name = nameIn(request);
  if (request.method === "GET")
    return { type: "call", call, method: "KV/Range", body: readRequest(name) } as ClientFrame;
  const body = compareAndSwapRequest(name, null, "lease" in request ? request.lease : null);
  return { type: "call", call, method: "KV/Txn", body } as ClientFrame;
}
