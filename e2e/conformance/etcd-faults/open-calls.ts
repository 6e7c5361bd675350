/** Calls that are already open when the fault is injected: watches, sessions and lock waiters. */
import { op } from "../../../engine/systems/etcd/core/testing.ts";
import { jsonRequireLeader, watchOf } from "./api-calls.ts";
import { base64, type MatrixCall, grpc, leaseOf, post, REQUIRE_LEADER } from "./call.ts";
import type { Headers, MemberClient } from "./client.ts";
import { MEMBERS } from "./cluster.ts";

/** As with `etcdctl lock --ttl=5`. */
const SESSION_TTL = 5;
/** clientv3 sends again at this interval while a renewal is unanswered. */
const RENEW_EVERY_MS = 500;
const SIGNAL = "signal";

function watch(name: string, headers: Headers): MatrixCall {
  return {
    name,
    run: async ({ client }) => {
      const stream = client.stream("Watch/Watch", headers);
      stream.send(watchOf(SIGNAL));
      await stream.next();
      return `${(await stream.next()).events.length} event`;
    },
  };
}

const SESSION: MatrixCall = {
  name: `LeaseKeepAlive, TTL ${SESSION_TTL}`,
  run: async (target) => {
    const { client, cluster, index } = target;
    const id = leaseOf("short", target);
    await client.call("Lease/LeaseGrant", { id, ttl: SESSION_TTL });
    await client.call("KV/Put", { key: `session${index}`, lease: id });
    const stream = client.stream("Lease/LeaseKeepAlive");
    const session = { isOpen: true };
    void (async () => {
      for (; session.isOpen; await cluster.sleep(RENEW_EVERY_MS)) stream.send({ id });
    })();
    try {
      while (!target.isRecovered()) if ((await stream.next()).ttl <= 0) return "expired";
      return "renewed throughout";
    } finally {
      session.isOpen = false;
    }
  },
};

export const OPEN_CALLS: readonly MatrixCall[] = [
  watch("Watch", {}),
  watch("Watch, require leader", REQUIRE_LEADER),
  post("/v3/watch (require leader)", () => ({ create_request: { key: base64(SIGNAL) } }), jsonRequireLeader, 2),
  SESSION,
  grpc("Lock, waiting", "Lock/Lock", (target) => ({ name: `held${target.index}`, lease: leaseOf("long", target) })),
].map((call) => ({ ...call, name: `open: ${call.name}` }));

/** Whether a lock that was held with the session's lease has survived. */
export const SESSION_KEY: MatrixCall = grpc(
  `afterwards: Range, the key with TTL ${SESSION_TTL}`,
  "KV/Range",
  ({ index }) => ({ key: `session${index}` }),
  ({ count }) => (count === 0 ? "expired" : "kept"),
);

/** Makes the changes that the open watches and lock waiters wait for. */
export async function releaseOpenCalls(client: MemberClient): Promise<void> {
  await client.call("KV/Txn", { success: [op.put(SIGNAL), ...MEMBERS.map((index) => op.del(`held${index}/0`))] });
}
