/** Helpers for story clients that send timed requests from a terminal, as an operator would. */
import type { LabClientSpec } from "../config.ts";
import type { TerminalRequest } from "../program.ts";
import { seconds, who } from "./parts.ts";

export function call(when: number, method: string, body: object, timeout?: number): TerminalRequest {
  const request = { type: "call", method, body };
  return { at: seconds(when), request, ...(timeout === undefined ? {} : { timeout: seconds(timeout) }) };
}

export function redisCli(when: number, line: string): TerminalRequest {
  return { at: seconds(when), request: { args: line.split(" ") } };
}

/** An etcdctl client that starts with the story. */
export function etcdctlClient(orders: readonly TerminalRequest[], server?: number): LabClientSpec {
  return who(0, { orders, lock: "by hand" }, { program: "etcd-by-hand", ...(server === undefined ? {} : { server }) });
}

/** 4660 is 0x1234. Choosing the lease id makes the lock key predictable. */
export const LEASE = "4660";
export const LOCK = { name: "q", lease: LEASE };
