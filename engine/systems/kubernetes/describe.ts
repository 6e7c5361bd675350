/** Describes the HTTP messages between clients and API servers for display. Nodes exchange only Raft messages. */
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";
import { type ApiFrame, type Lease, nameIn } from "./core/api.ts";

export function describeKubernetes(data: unknown): Described {
  const frame = data as ApiFrame;
  switch (frame.type) {
    case "http-request": {
      const { request } = frame;
      const what = "lease" in request ? summarizeLease(request.lease) : nameIn(request);
      return plain("request", 0, { value: `${request.method} ${what}` });
    }
    case "http-response": {
      const { code, lease, reason, message } = frame.response;
      if (message !== undefined) return plain("response", 0, { error: `${code} ${reason ?? message}` });
      return plain("response", 0, { value: `${code} ${lease === undefined ? "OK" : summarizeLease(lease)}` });
    }
    case "http-reset":
      return plain("request", 0, { value: "RST_STREAM" });
  }
}

export function summarizeLease({ metadata: { resourceVersion }, spec }: Lease): string {
  return `holder=${spec.holderIdentity || '""'}${resourceVersion === undefined ? "" : ` rv=${resourceVersion}`}`;
}

export function callIn(data: unknown): CallInfo {
  const frame = data as ApiFrame;
  return { name: frame.type === "http-request" ? frame.request.method : frame.type, number: frame.stream };
}
