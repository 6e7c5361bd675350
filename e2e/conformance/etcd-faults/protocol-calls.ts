/** Calls that test the protocols around the API: pings, WebSocket, tokens, stream errors and the probes' parameters. */
import type { ClientHttp2Session } from "node:http2";
import { jsonKey, jsonLease, jsonWatch, PROBES, watchOf } from "./api-calls.ts";
import { base64, type MatrixCall, get, grpc, post, type CallTarget, webSocket } from "./call.ts";

const PINGS = 5;
/** Just over etcd's --grpc-keepalive-min-time. */
const POLITE_MS = 5_500;
const QUICK_MS = 30;

type Traffic = (target: CallTarget, session: ClientHttp2Session) => Promise<unknown>;

/** @param traffic runs before the first ping, or with `"each"` before every ping */
function pings(name: string, everyMs: number, traffic: Traffic, when: "first" | "each" = "first"): MatrixCall {
  return {
    name: `PING, ${name}`,
    run: async (target) => {
      const session = target.client.newSession();
      const state = { goAway: "" };
      session.on(
        "goaway",
        (code: number, _: number, data?: Buffer) => (state.goAway = `GOAWAY ${code} ${String(data)}`),
      );
      for (let sent = 1; sent <= PINGS; sent += 1) {
        if (sent === 1 || when === "each") await traffic(target, session);
        await new Promise((resolve) => session.ping(resolve));
        await target.cluster.sleep(QUICK_MS);
        if (state.goAway !== "") return `${state.goAway} after ${sent} pings`;
        if (sent < PINGS) await target.cluster.sleep(everyMs - QUICK_MS);
      }
      return "all acknowledged";
    },
  };
}

const finishedCall: Traffic = ({ client }, session) => client.call("Cluster/MemberList", {}, {}, session);
const openWatch: Traffic = ({ client }, session) => client.call("Watch/Watch", watchOf("key"), {}, session);
const withBadKey = () => ({ key: "not base64!" });

export const PROTOCOL_CALLS: readonly MatrixCall[] = [
  pings("quick, no stream", QUICK_MS, finishedCall),
  pings("quick, open stream", QUICK_MS, openWatch),
  pings("quick, between calls", QUICK_MS, finishedCall, "each"),
  pings("slow, no stream", POLITE_MS, finishedCall),
  pings("slow, open stream", POLITE_MS, openWatch),
  webSocket("/v3/watch", () => [jsonWatch(), jsonWatch(), { cancel_request: { watch_id: 1 } }], 3),
  webSocket("/v3/watch (history)", () => [{ create_request: { ...jsonKey(), start_revision: 5 } }], 2),
  webSocket("/v3beta/watch", () => [jsonWatch()], 1),
  webSocket("/v3/lease/keepalive", (target) => [jsonLease(target), { ID: 1 }], 2),
  webSocket("/v3/lease/keepalive (malformed)", (target) => [jsonLease(target), "]"], 3),
  webSocket("/v3/election/observe", ({ index }) => [{ name: base64(`held${index}`) }], 1),
  webSocket("/v3/kv/range", () => [jsonKey()], 2),
  webSocket("/v3/kv/range (error)", () => [{}], 2),
  webSocket("/v3/kv/range (malformed)", () => [withBadKey()], 2),
  webSocket("/v3/nothing", () => [], 2),
  webSocket("/version", () => [], 1),
  post("/v3/lease/keepalive (two requests)", (target) => JSON.stringify(jsonLease(target)).repeat(2)),
  post("/v3/nothing", () => ({})),
  post("/health", () => ""),
  post("/readyz", () => ""),
  post("/version", () => ""),
  ...[
    "/v3/kv/range",
    "/livez?verbose",
    "/livez?verbose&exclude=serializable_read",
    "/livez/serializable_read",
    "/livez/linearizable_read",
    "/readyz?verbose",
    "/readyz?verbose&exclude=nothing&exclude=non_learner",
    "/readyz/",
    "/readyz/data_corruption?verbose",
    "/readyz/non_learner?verbose&exclude=non_learner",
    "/readyz/serializable_read",
  ].map(get),
];

export const ALARM_PROBES: readonly MatrixCall[] = [
  ...PROBES,
  ...["/health?exclude=NOSPACE", "/health?exclude=CORRUPT", "/readyz?exclude=data_corruption"].map(get),
];

const bearer = ({ token }: CallTarget) => ({ authorization: `Bearer ${token}` });
const plain = ({ token }: CallTarget) => ({ authorization: token });
const key = () => ({ key: "key", serializable: true });
const jsonLocalKey = () => ({ ...jsonKey(), serializable: true });

export const AUTH_CALLS: readonly MatrixCall[] = [
  grpc("Authenticate", "Auth/Authenticate", () => ({ name: "root", password: "secret" })),
  grpc("Range, serializable, no token", "KV/Range", key),
  grpc("Range, serializable, token", "KV/Range", key, undefined, ({ token }) => ({ token })),
  grpc("Range, serializable, Bearer token", "KV/Range", key, undefined, bearer),
  grpc("Range, no token", "KV/Range", () => ({ key: "key" })),
  grpc("Put, no token", "KV/Put", () => ({ key: "other" })),
  grpc("Status, no token", "Maintenance/Status", () => ({})),
  grpc("Snapshot, token", "Maintenance/Snapshot", () => ({}), undefined, plain),
  post("/v3/kv/range (token)", jsonLocalKey, plain),
  post("/v3/kv/range (Bearer token)", jsonLocalKey, bearer),
  post("/v3/kv/range (wrong Bearer token)", jsonLocalKey, () => ({ authorization: "Bearer wrong.1" })),
  post("/v3/lease/keepalive (no token)", jsonLease),
  post("/v3/maintenance/snapshot (no token)", () => ({})),
  webSocket("/v3/watch (no token)", () => [jsonWatch()], 1),
  webSocket(
    "/v3/watch (Bearer protocol)",
    () => [jsonWatch()],
    1,
    ({ token }) => ({ protocols: ["Bearer", token] }),
  ),
  webSocket(
    "/v3/watch (cookie)",
    () => [jsonWatch()],
    1,
    ({ token }) => ({ headers: { cookie: `a=b; token=${token}` } }),
  ),
  webSocket(
    "/v3/watch (Authorization header)",
    () => [jsonWatch()],
    1,
    (target) => ({ headers: plain(target) }),
  ),
  ...ALARM_PROBES,
];
