/** Describes ZooKeeper's client messages for display. */
import type { ToClient, ToServer } from "./core/api.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallNamed } from "../contract/system.ts";

type Said = ToServer | ToClient;

export function describeZooKeeper(data: unknown): Described {
  return plain("request", 0, { value: (data as Said).type });
}

export function callIn(data: unknown): CallNamed {
  const said = data as Said;
  return { name: said.type === "request" ? said.call.call : said.type, number: "xid" in said ? said.xid : null };
}
