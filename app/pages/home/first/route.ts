import type { Params } from "../../../shared/url/location.ts";

/** The sandboxes that open from a recorded moment. Each has a module of its name in this folder. */
export type FirstName = "raft" | "etcd" | "etcd-stack" | "locks";

/** The sandbox whose first picture a query needs. */
export function sandboxRoute(query: Params): FirstName | undefined {
  const sandbox = query.get("sandbox");
  if (sandbox === "etcd") return [null, "0", "false"].includes(query.get("stack")) ? "etcd" : "etcd-stack";
  if (sandbox === "locks") return query.has("edit") || query.has("find") ? undefined : "locks";
  return sandbox === "raft" || sandbox === "" ? "raft" : undefined;
}
