/**
 * The check that etcd 3.5 added: a waiter reads its own key before it takes the lock, as its session may have ended.
 */
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { Label } from "../../program.ts";
import { callAction } from "../../steps/etcd.ts";
import { type MutexStep, startWork, readBefore } from "./mutex.ts";

export const READS_OWN_KEY: Readonly<Record<Label, MutexStep>> = {
  "read-before": readBefore(() => ({ to: "read-own" })),
  "read-own": {
    act: ({ key }) => callAction("KV/Range", { key }),
    then: (l, got, here) => {
      if (got.type !== "answer") return { to: "read-own" };
      const { kvs } = got.body as ResponseOf<"KV/Range">;
      if (kvs.length === 0) return { to: "expired", set: { error: "mutex: session is expired" } };
      return startWork(l, here);
    },
  },
};
