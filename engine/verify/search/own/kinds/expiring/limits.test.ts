import { expect, it } from "vitest";
import { present } from "../../../../../base/assert.ts";
import type { InjectedLabFault, LimitKind } from "../../../lab-types.ts";
import { A, B, change, fault, labWith, type RunParts, request, runWith, serverFault, turn } from "../testing.ts";
import { ETCD_KEY_RULES, REDIS_KEY_RULES } from "./rules.ts";

/** Null if the client still has its lock, and undefined if no limit explains the loss. */
type Loss = LimitKind | null | undefined;

function lossAt(at: number, parts: RunParts, injected: InjectedLabFault[], rules = REDIS_KEY_RULES): Loss {
  return rules.lossOf(runWith({ ...parts, injected }), present(parts.believed?.[0], "a section"), at);
}

const EXPIRED = turn(200, 109, "expired");
const UNSEEN = { ...EXPIRED, held: [], changes: [change("created", 9, null, request(A, 8, 3))] };
const PAUSE = fault("pause", 20, 150);
const FAILOVER = serverFault("leader-crash", 5, 6);
const RIVAL_PAUSE = fault("pause", 20, 150, { client: B });

it.each<[string, InjectedLabFault[], Loss]>([
  ["no fault", [], undefined],
  ["a pause", [RIVAL_PAUSE, PAUSE], "lease-expired"],
  ["a partition", [fault("partition", 20)], "lease-expired"],
  ["a delayed request", [fault("delayed-request", 5, null, { duration: 50 })], "lease-expired"],
  ["a server's crash", [serverFault("leader-crash", 20, 150)], "lease-expired"],
  ["a lost reply", [fault("lost-reply", 20)], undefined],
  ["a rival's pause", [RIVAL_PAUSE], undefined],
  ["a pause that ends before the grant", [fault("pause", 2, 8)], undefined],
  ["a pause that ends at the grant", [fault("pause", 2, 9)], "lease-expired"],
  ["a pause that begins at the expiry", [fault("pause", 109)], "lease-expired"],
  ["a pause that begins after the expiry", [fault("pause", 110)], undefined],
  ["a jump of the server's clock at the grant", [PAUSE, serverFault("clock-jump", 9)], "server-clock"],
  ["a jump of the server's clock at the expiry", [serverFault("clock-jump", 109)], "server-clock"],
  ["a jump of the server's clock before the grant", [serverFault("clock-jump", 8)], undefined],
  ["a jump of the server's clock after the expiry", [serverFault("clock-jump", 110)], undefined],
  ["a jump of the holder's clock", [RIVAL_PAUSE, fault("clock-jump", 5)], "client-clock"],
  ["a jump of a rival's clock", [fault("clock-jump", 20, null, { client: B })], undefined],
])("the limit that explains an expiry after %s", (_, injected, loss) => {
  expect(lossAt(120, EXPIRED, injected)).toBe(loss);
});

const deletedBeside = (...changes: [Parameters<typeof change>[0], number][]) => ({
  ...turn(200, 109, "deleted"),
  changes: changes.map(([what, at]) => change(what, at, A)),
});

it.each<[string, RunParts, InjectedLabFault[], Loss]>([
  ["still lasts", turn(200, 121, "expired"), [PAUSE], null],
  ["expires at that instant", turn(200, 120, "expired"), [PAUSE], "lease-expired"],
  ["was lost in a failover", turn(200, 50, "forgotten"), [FAILOVER], "server-forgot"],
  ["was released while a write was held up", turn(40, 41, "released"), [PAUSE], "lease-expired"],
  ["was released after a fault had ended", turn(40, 41, "released"), [fault("pause", 20, 30)], undefined],
  ["was deleted", deletedBeside(["expired", 50], ["deleted", 109]), [PAUSE], undefined],
  ["lost its majority by an expiry", deletedBeside(["deleted", 50], ["expired", 109]), [PAUSE], "lease-expired"],
  ["came from a replaced primary", UNSEEN, [PAUSE, FAILOVER], "server-forgot"],
  ["is unknown to the oracle without a failover", UNSEEN, [PAUSE, serverFault("clock-jump", 5)], undefined],
  ["is unknown to the oracle before a failover", UNSEEN, [serverFault("leader-crash", 121)], undefined],
  ["was never granted", { ...UNSEEN, changes: [] }, [FAILOVER], undefined],
])("the limit for a lock that %s", (_, parts, injected, loss) => {
  expect(lossAt(120, parts, injected)).toBe(loss);
});

it("etcd loses no lock to a failover or to a jump of its wall clock", () => {
  expect(lossAt(120, UNSEEN, [FAILOVER], ETCD_KEY_RULES)).toBeUndefined();
  expect(lossAt(120, EXPIRED, [serverFault("clock-jump", 20)], ETCD_KEY_RULES)).toBeUndefined();
});

const HIDDEN = { ...EXPIRED, held: [], lab: labWith({ holder: "unknown" }), requests: [request(A, 8, 3)] };

it.each<[string, number, InjectedLabFault[], Loss]>([
  ["no fault", 500, [], null],
  ["a pause, 90% of the TTL after the request", 98, [PAUSE], "lease-expired"],
  ["a pause, sooner than that", 97, [PAUSE], null],
  ["a pause that held the request up", 92, [fault("pause", 2, 8)], "lease-expired"],
  ["a pause that ended before the request", 500, [fault("pause", 2, 7)], null],
  ["a failover", 50, [serverFault("leader-crash", 50)], "server-forgot"],
  ["a jump of the server's clock", 50, [serverFault("clock-jump", 20)], "server-clock"],
  ["a jump of any client's clock", 50, [fault("clock-jump", 2, null, { client: B })], "client-clock"],
])("the limit for a hidden holder after %s", (_, at, injected, loss) => {
  expect(lossAt(at, HIDDEN, injected)).toBe(loss);
});

it("a hidden holder that sent no request is timed from its entry", () => {
  expect([99, 100].map((at) => lossAt(at, { ...HIDDEN, requests: [] }, [PAUSE]))).toEqual([null, "lease-expired"]);
});

it("a program without a lock has none to lose", () => {
  expect(lossAt(120, { ...HIDDEN, lab: labWith({ holder: "none" }) }, [PAUSE])).toBeNull();
});
