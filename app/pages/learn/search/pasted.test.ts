import { expect, it } from "vitest";
import { RUNNING_STORIES } from "../../../../engine/story/scripts/running/index.ts";
import { LESSONS, SIGN_KINDS, SIGNS } from "../../signs/signs.ts";
import { messageOf, signIn } from "./pasted.ts";
import { Index } from "./search.ts";

const INDEX = new Index([
  { id: "lease", names: ["A lease expires"], text: "The requested lease is not found once it has expired." },
  { id: "kubernetes-lease", names: ["Kubernetes"], text: "A controller renews its lease." },
  { id: "quota", names: ["Database space exceeded"], text: "The mvcc store is full." },
  { id: "noise", names: ["Level, caller, warn, ts, msg"], text: "etcdserver server.go rpc error code desc" },
  ...Object.keys(LESSONS).map((id) => ({ id, names: [], text: "" })),
]);
const idsOf = (query: string): string[] => INDEX.search(query).entries.map(({ id }) => id);

const zap = (msg: string, fields: object = {}): string =>
  JSON.stringify({
    level: "warn",
    ts: "2026-03-04T09:12:44.031Z",
    caller: "etcdserver/server.go:1429",
    msg,
    ...fields,
  });
const failedCall = (error: string): string =>
  zap("retrying of unary invoker failed", { target: "etcd-endpoints://0xc000452000/10.0.0.1:2379", attempt: 0, error });
const rpc = (code: string, desc: string): string => `rpc error: code = ${code} desc = ${desc}`;

it.each([
  [zap("slow fdatasync", { took: "4.002s", "expected-duration": "1s" }), "slow-disk"],
  [zap("apply request took too long", { took: "2s", error: "context deadline exceeded" }), "slow-disk"],
  [zap("prober detected unhealthy status", { rtt: "0s", error: "context deadline exceeded" }), "lost-site"],
  [zap("leadership transfer failed", { error: "etcdserver: unhealthy cluster" }), "rolling-restart"],
  [zap("8e9e05c52164694d stepped down to follower since quorum is not active"), "latency-spikes"],
  [
    zap(
      "8e9e05c52164694d [logterm: 2, index: 81, vote: 0] ignored MsgVote from 91bc3c398fb3c146 [logterm: 2, index: 40] at term 2: lease is not expired (remaining ticks: 9)",
    ),
    "deaf-member",
  ],
  ["2026-03-04 09:12:44.03 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms)", "slow-disk"],
  [failedCall(rpc("Unavailable", "etcdserver: unhealthy cluster")), "replace-a-member"],
  [failedCall(rpc("Unknown", "raft proposal dropped")), "rolling-restart"],
  [rpc("Unavailable", "etcdserver: request timed out, possibly due to connection lost"), "lost-site"],
  ['histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[5m])) > 0.5', "slow-disk"],
  ['[FIRING:1] etcdMemberCommunicationSlow (To="91bc3c398fb3c146" severity="warning")', "latency-spikes"],
  ["leader is overloaded likely from slow disk", "slow-disk"],
  ["No leader", "lost-site"],
  ["proposal dropped", "rolling-restart"],
  ["E0304 leaderelection.go:332] failed to renew lease kube-system/kcm: context deadline exceeded", "kubernetes-lease"],
  [failedCall(rpc("ResourceExhausted", "etcdserver: mvcc: database space exceeded")), "quota"],
  [zap("failed to keep alive", { error: "requested lease not found" }), "lease"],
])("%s finds %s first", (line, id) => {
  expect(idsOf(line)[0]).toBe(id);
});

it.each<[string, (text: string) => string]>([
  ["alone", (text) => text],
  ["as JSON", (text) => zap(text, { "local-member-id": "8e9e05c52164694d" })],
  ["in the console's form", (text) => `2026-03-04T09:12:44.031Z\twarn\twal/wal.go:886\t${text}\t{"took": "4s"}`],
  ["from journald", (text) => `Mar 04 09:12:44 cp-1 etcd[812]: ${zap(text)}`],
  ["from kubectl", (text) => `[pod/etcd-cp-1/etcd] ${zap(text)}`],
  ["within Docker's JSON", (text) => JSON.stringify({ log: `${zap(text)}\n`, stream: "stderr" })],
  ["after many words", (text) => `${"key 17 ".repeat(2_000)}${zap(text)}`],
  ["in upper case and curly quotes", (text) => zap(text).toUpperCase().replaceAll('"', "”")],
])("every sign is recognized %s", (_, lineOf) => {
  expect(SIGNS.map(({ text }) => signIn(lineOf(text))?.text)).toEqual(SIGNS.map(({ text }) => text));
});

it("lists every lesson that shares a sign, and calls no word of the line unknown", () => {
  const line = failedCall(rpc("DeadlineExceeded", "context deadline exceeded"));
  expect(idsOf(line).slice(0, 6)).toEqual(Object.keys(LESSONS));
  expect(INDEX.search(line).unknown).toEqual([]);
});

it.each(["", "lease", "lease expired", "leader election", "database snapshot", "领导者"])("%j is no sign", (query) => {
  expect(signIn(query)).toBeUndefined();
});

it("reads the message of a JSON line that has curly quotes and is cut off", () => {
  expect(messageOf("{“level”:“info”,“msg”:“compacted Raft lo")).toBe("compacted Raft lo");
});

it("has signs of every kind for each lesson on running etcd", () => {
  expect(Object.keys(LESSONS)).toEqual(RUNNING_STORIES.map(({ id }) => id));
  for (const id of Object.keys(LESSONS)) {
    const own = SIGNS.filter(({ lessons }) => lessons.some((lesson) => lesson === id));
    expect(new Set(own.map(({ kind }) => kind))).toEqual(new Set(SIGN_KINDS));
  }
});
