/** Generates random programs with authentication on, which send requests as root, two ordinary users and no user. */
import {
  b64,
  RandomChoices,
  type EtcdProgram,
  type EtcdRecorder,
  EVERYTHING,
  keyOf,
  KV,
  LEASE,
  prefixOf,
  rangeOf,
  type RequestRange,
  runSequentially,
} from "./builders.ts";

const AUTH = "/v3/auth/";
const USERS = ["root", "ann", "bob"];
const KEYS = ["a", "a1", "b", "c"];
const PASSWORD = "pw";

type Call = readonly [path: string, request: object];

export function rightsProgram(seed: number): EtcdProgram {
  return {
    name: `rights-${seed}`,
    about: "what root, ordinary users and nobody may do",
    seed,
    flags: ["--bcrypt-cost", "4"],
    run: async (recorder) => {
      const draw = new RandomChoices(seed, "rights");
      await setUp(recorder, draw);
      const turns = ["root", "ann", "bob", null, "root", "ann"];
      await runSequentially(turns.length, async (turn) => {
        await recorder.logIn(turns[turn] ?? null, PASSWORD);
        await runSequentially(20, () => recorder.call(...(draw.percent(70) ? storeCall(draw) : otherCall(draw))));
        if (turns[turn] !== "root") await watch(recorder, draw);
      });
    },
  };
}

async function setUp(recorder: EtcdRecorder, draw: RandomChoices): Promise<void> {
  const perm = (): object => ({ ...span(draw), permType: draw.pick(["READ", "WRITE", "READWRITE"]) });
  const calls = USERS.flatMap((name): Call[] => [
    [`${AUTH}user/add`, { name, password: PASSWORD }],
    [`${AUTH}role/add`, { name }],
    [`${AUTH}user/grant`, { user: name, role: name }],
    ...draw.many(2, 3, (): Call => [`${AUTH}role/grant`, { name, perm: perm() }]),
  ]);
  calls.push([`${LEASE}grant`, { ID: "1", TTL: "600" }], [`${AUTH}enable`, {}]);
  await runSequentially(calls.length, (i) => recorder.call(...(calls[i] as Call)));
}

function span(draw: RandomChoices): RequestRange {
  const key = draw.pick(KEYS);
  return draw.pick([keyOf(key), keyOf(key), keyOf(key), prefixOf(key), rangeOf(key, "\0"), rangeOf("a", "c")]);
}

const lease = (draw: RandomChoices): string => draw.pick(["1", "1", "2"]);

function put(draw: RandomChoices): object {
  return {
    ...keyOf(draw.pick(KEYS)),
    value: b64("v"),
    prev_kv: draw.percent(40),
    ...(draw.percent(40) && { lease: lease(draw) }),
  };
}

function txn(draw: RandomChoices): object {
  const operation = draw.weighted<object>([
    [3, () => ({ request_put: put(draw) })],
    [1, () => ({ request_range: span(draw) })],
    [1, () => ({ request_delete_range: { ...span(draw), prev_kv: draw.percent(50) } })],
    [3, () => ({ request_txn: txn(draw) })],
  ]);
  const compare = draw.percent(25) ? [{ ...span(draw), target: "VERSION", version: "0" }] : [];
  return { compare, [draw.percent(80) ? "success" : "failure"]: [operation] };
}

function storeCall(draw: RandomChoices): Call {
  return draw.weighted<Call>([
    [5, () => [`${KV}put`, put(draw)]],
    [2, () => [`${KV}range`, span(draw)]],
    [1, () => [`${KV}deleterange`, { ...span(draw), prev_kv: draw.percent(50) }]],
    [7, () => [`${KV}txn`, txn(draw)]],
    [2, () => [`${LEASE}grant`, { ID: lease(draw), TTL: "600" }]],
    [2, () => [`${LEASE}timetolive`, { ID: lease(draw), keys: draw.percent(60) }]],
    [2, () => [`${LEASE}${draw.pick(["revoke", "keepalive"])}`, { ID: lease(draw) }]],
    [1, () => [`${LEASE}leases`, {}]],
  ]);
}

function otherCall(draw: RandomChoices): Call {
  return draw.pick<Call>([
    [`${KV}compaction`, { revision: "1", physical: true }],
    ["/v3/cluster/member/list", {}],
    ["/v3/cluster/member/promote", { ID: "7" }],
    ["/v3/cluster/member/remove", { ID: "7" }],
    ["/v3/maintenance/status", {}],
    ["/v3/maintenance/alarm", {}],
    ["/v3/maintenance/alarm", { action: "DEACTIVATE", alarm: "NOSPACE" }],
    ["/v3/maintenance/defragment", {}],
    ["/v3/maintenance/hashkv", {}],
    ["/v3/maintenance/transfer-leadership", { targetID: "7" }],
    [`${AUTH}status`, {}],
    [`${AUTH}user/list`, {}],
    [`${AUTH}user/get`, { name: draw.pick(USERS) }],
    [`${AUTH}role/get`, { role: draw.pick(USERS) }],
  ]);
}

async function watch(recorder: EtcdRecorder, draw: RandomChoices): Promise<void> {
  recorder.watchOpen("w");
  await runSequentially(3, () =>
    recorder.watchSend("w", { create_request: draw.percent(90) ? span(draw) : EVERYTHING }),
  );
  await recorder.watchDrain("w");
  recorder.watchClose("w");
}
