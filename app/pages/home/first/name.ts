import { parseParams } from "../../../shared/url/location.ts";
import { routeParameters } from "../../../shared/url/site.ts";

/** The sandboxes that open from a recorded moment. Each has a module of its name in this folder. */
export type FirstName = "raft" | "etcd" | "etcd-stack" | "locks";

/** Undefined unless the URL names a sandbox, and says nothing else about its run. */
export function firstNameInUrl(): FirstName | undefined {
  const query = parseParams(location.search);
  const stack = query.get("stack");
  const isPlain = location.hash === "" && routeParameters().every((name) => name === "sandbox" || name === "stack");
  if (!isPlain || query.has("services") || ![null, "", "1"].includes(stack)) return undefined;
  const sandbox = query.get("sandbox");
  if (sandbox === "etcd") return stack === null ? "etcd" : "etcd-stack";
  if (sandbox === "locks") return "locks";
  return stack === null && (sandbox === "raft" || sandbox === "") ? "raft" : undefined;
}
