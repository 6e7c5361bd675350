import { expect, it } from "vitest";
import type { Mistake } from "../../../lab-types.ts";
import type { KeyChange } from "../../facts.ts";
import {
  A,
  B,
  change,
  fault,
  hold,
  labWith,
  mistake,
  type RunParts,
  request,
  runWith,
  section,
  turn,
} from "../testing.ts";
import { REDIS_KEY_RULES } from "./rules.ts";

type Row = [string, RunParts, Mistake?];

function check(...[, parts, expected]: Row): void {
  expect(REDIS_KEY_RULES.mistakesOf(runWith(parts))).toEqual(expected ? [expected] : []);
}

const SET = request(A, 8, 3);
const DEL = request(A, 40, 5, "DEL");
const CREATED = change("created", 9, null, SET);
const TWO_ROUNDS = labWith({ params: { rounds: 2 } });

const byRival = (what: KeyChange["what"], at: number) => change(what, at, A, request(B, at - 1, 7));
const trespass = (kind: Mistake["kind"], at: number) => mistake(kind, at, 7, B, { other: A });
const changed = (...changes: KeyChange[]) => ({ ...turn(40, 60, "released"), changes: [CREATED, ...changes] });
const ownChange = (what: KeyChange["what"], at: number) => change(what, at, A, request(A, at - 1, 5));
const retaken = (at: number, place?: string) => change("created", at, null, SET, place);

it.each<Row>([
  ["a rival deletes it during the section", changed(byRival("deleted", 39)), trespass("deletes-other", 39)],
  ["a rival overwrites it during the section", changed(byRival("overwrote", 20)), trespass("overwrites-other", 20)],
  ["a rival renews it during the section", changed(byRival("renewed", 20)), trespass("renews-other", 20)],
  ["a rival deletes it before the section", changed(byRival("deleted", 9)), trespass("deletes-other", 9)],
  ["a rival deletes it after the section", changed(byRival("deleted", 40))],
  ["a rival finds it expired", changed(byRival("expired", 20))],
  ["a replica deletes it", changed(change("deleted", 20, A))],
  ["a rival deletes it, and it has no owner", changed({ ...byRival("deleted", 20), owner: null })],
  ["a rival overwrites it after the first round", { ...changed(byRival("overwrote", 50)), lab: TWO_ROUNDS }],
  [
    "a rival deletes it after its owner has taken it for the next round",
    { ...changed(retaken(45), byRival("deleted", 50)), lab: TWO_ROUNDS },
    trespass("deletes-other", 50),
  ],
  ["a rival deletes it after a late grant in the only round", changed(retaken(45), byRival("deleted", 50))],
  [
    "a rival deletes it after a renewal, and a grant on another server",
    { ...changed(retaken(10), ownChange("renewed", 30), retaken(45, "n2"), byRival("deleted", 50)), lab: TWO_ROUNDS },
  ],
  [
    "its owner deletes it during the section",
    { ...changed(ownChange("deleted", 39)), ...turn(40, 39, "deleted") },
    mistake("releases-early", 39, 5),
  ],
  ["its owner deletes it as the section ends", { ...changed(ownChange("deleted", 40)), ...turn(40, 40, "released") }],
  ["its owner deletes it on one server, and keeps a majority", changed(ownChange("deleted", 20))],
  ["its owner overwrites it", { ...changed(ownChange("overwrote", 20)), ...turn(40, 20, "overwritten") }],
  ["its owner deletes it in a section that the oracle has missed", { ...changed(ownChange("deleted", 20)), held: [] }],
  ["the servers do not show the holder", { ...changed(byRival("deleted", 20)), lab: labWith({ holder: "unknown" }) }],
])("who may change the key: %s", check);

const UNGRANTED = { believed: [section(A, 10, 40)], requests: [request(A, 2, 2), SET, request(A, 9, 4, "read"), DEL] };
const grantsOn = (...places: string[]) => ({
  ...UNGRANTED,
  lab: labWith({ servers: 4 }),
  independent: true,
  changes: places.map((place) => retaken(9, place)),
});
const NO_GRANT = mistake("no-grant", 10, 3);

it.each<Row>([
  ["blames the last request to a server", UNGRANTED, NO_GRANT],
  [
    "blames a request of that instant",
    { ...UNGRANTED, requests: [SET, request(A, 10, 4)] },
    mistake("no-grant", 10, 4),
  ],
  ["blames a catch block first", { ...UNGRANTED, fallbacks: [request(A, 10, 6)] }, mistake("no-grant", 10, 6)],
  ["ignores other catch blocks", { ...UNGRANTED, fallbacks: [request(A, 5, 6), request(B, 10, 6)] }, NO_GRANT],
  [
    "blames a request that comes too late",
    { ...UNGRANTED, requests: [request(B, 10, 2), request(A, 11, 4, "write"), request(A, 12, 3), DEL] },
    NO_GRANT,
  ],
  [
    "has no line without a request",
    { ...UNGRANTED, requests: [] },
    { ...mistake("no-grant", 10, 0), cause: "skips-lock" },
  ],
  ["is not excused by a rival's hold", { ...UNGRANTED, ...turn(40, 41), held: [hold(B, 9, 41)] }, NO_GRANT],
  ["is not excused by an earlier hold", { ...UNGRANTED, held: [hold(A, 1, 5)] }, NO_GRANT],
  ["is sound if a server granted the key", { ...UNGRANTED, changes: [CREATED, change("expired", 9, A)] }],
  [
    "is sound if the client overwrote and renewed the key",
    { ...UNGRANTED, changes: [change("overwrote", 9, null, SET), ownChange("renewed", 10)] },
  ],
  ["is sound if the grant came at that instant", { ...UNGRANTED, changes: [retaken(10)] }],
  ["is not excused by a later grant", { ...UNGRANTED, changes: [retaken(11)] }, NO_GRANT],
  ["is not excused by a renewal", { ...UNGRANTED, changes: [ownChange("renewed", 9)] }, NO_GRANT],
  ["is not excused by a rival's grant", { ...UNGRANTED, changes: [byRival("created", 9)] }, NO_GRANT],
  ["is not excused by a key that it deleted", { ...UNGRANTED, changes: [CREATED, ownChange("deleted", 9)] }, NO_GRANT],
  [
    "is not excused by the grant for an earlier section",
    { ...UNGRANTED, believed: [section(A, 2, 5), section(A, 10, 40)], changes: [retaken(1)] },
    NO_GRANT,
  ],
  [
    "is not excused by a place in a queue",
    { ...UNGRANTED, changes: [CREATED], lab: labWith({ holder: "prefix" }) },
    NO_GRANT,
  ],
  ["is sound with three of four independent servers", grantsOn("n1", "n2", "n3")],
  ["is not excused by two of four independent servers", grantsOn("n1", "n2"), NO_GRANT],
  ["is sound with one of four replicated servers", { ...grantsOn("n1"), independent: false }],
])("a section without a hold %s", check);

const EXPIRED = { ...turn(200, 109, "expired"), changes: [CREATED, change("expired", 109, A)] };
const RENEWING = { ...EXPIRED, lab: labWith({ params: { beatFirst: 0, work: 190 } }) };
const OUTLASTS = mistake("work-outlasts", 109, 3);
const pausedWith = (work: number) => ({
  ...EXPIRED,
  injected: [fault("pause", 109), fault("pause", 150)],
  lab: labWith({ clients: [{ startAt: 0, params: { work } }, { startAt: 0 }] }),
});

it.each<Row>([
  ["without a fault", EXPIRED, OUTLASTS],
  ["before the first fault", { ...EXPIRED, injected: [fault("pause", 110)] }, OUTLASTS],
  ["under a fault, with work below the TTL", pausedWith(99)],
  ["under a fault, with work as long as the TTL", pausedWith(100), OUTLASTS],
  [
    "under a fault, with long work for the second client only",
    {
      believed: [section(B, 10, 200, 9)],
      held: [hold(B, 9, 109, "expired")],
      injected: [fault("pause", 20)],
      lab: labWith({ clients: [{ startAt: 0 }, { startAt: 0, params: { work: 190 } }] }),
    },
    mistake("work-outlasts", 109, 0, B),
  ],
  [
    "between other changes",
    { ...EXPIRED, changes: [CREATED, ownChange("deleted", 20), byRival("created", 30), ownChange("renewed", 110)] },
    OUTLASTS,
  ],
  ["just as the section ends", { ...EXPIRED, ...turn(109, 109, "expired") }],
  [
    "before the first renewal",
    {
      ...RENEWING,
      requests: [request(A, 10, 2), request(A, 11, 4, "read"), request(B, 20, 7), request(A, 150, 6, "PEXPIRE")],
    },
    mistake("slow-renewal", 109, 6),
  ],
  ["with no renewal during the work", { ...RENEWING, requests: [request(A, 200, 5)] }, mistake("slow-renewal", 109, 3)],
  ["because a fault holds the renewal up", { ...RENEWING, injected: [fault("partition", 20)] }],
])("a key that expires during the work: %s", check);

const LEFT = { ...turn(40, 109, "expired"), changes: [CREATED], requests: [SET], finished: [A] };
const touchedBy = (client: typeof A, at: number) => [CREATED, change("renewed", at + 1, A, request(client, at, 5))];

it.each<Row>([
  ["is deleted", { ...LEFT, ...turn(40, 41, "released") }],
  ["is left to expire", { ...LEFT, changes: EXPIRED.changes }, mistake("never-released", 40, 3)],
  ["is still there at the end", { ...LEFT, ...turn(40, null) }, mistake("never-released", 40, 3)],
  ["survives an attempt to release it", { ...LEFT, requests: [SET, DEL] }, mistake("never-released", 40, 5)],
  ["gets a shorter expiry", { ...LEFT, changes: touchedBy(A, 40) }],
  ["was last renewed inside the section", { ...LEFT, changes: touchedBy(A, 39) }, mistake("never-released", 40, 3)],
  [
    "is taken by a rival later",
    { ...LEFT, changes: [CREATED, byRival("created", 120)] },
    mistake("never-released", 40, 3),
  ],
  ["expires after a fault", { ...LEFT, injected: [fault("partition", 39)] }],
  ["may yet be released", { ...LEFT, finished: [B] }],
  ["belongs to a section that has not ended", { ...LEFT, ...turn(null, null) }],
])("after the work, the key %s", check);

const endless = (one: KeyChange) => ({ ...one, isEndless: true });
const CRASHED = { ...turn(40, null), injected: [fault("crash", 20)] };
const renewedAt = (at: number) => ({
  ...CRASHED,
  requests: [SET, request(A, at, 6), request(A, 900, 9, "GET")],
  changes: [CREATED, change("renewed", at + 1, A, request(A, at, 6))],
});
const keptAliveAt = (...times: number[]) => ({
  ...CRASHED,
  held: [{ ...hold(A, 9), leases: [9, 100, 501].map((from) => ({ from, expiresAt: from + 100, span: 100 })) }],
  requests: times.map((at) => request(A, at, 6)),
});

it.each<Row>([
  ["has an expiry", { ...CRASHED, changes: [CREATED] }],
  [
    "never had an expiry",
    { ...CRASHED, changes: [endless(CREATED), byRival("created", 9), change("expired", 9, B)] },
    mistake("never-expires", 9, 3),
  ],
  ["got its expiry from a second command", { ...CRASHED, changes: [endless(CREATED), ownChange("renewed", 11)] }],
  [
    "lost its expiry in a renewal",
    { ...CRASHED, changes: [CREATED, endless(ownChange("renewed", 15)), endless(ownChange("renewed", 18))] },
    mistake("never-expires", 15, 5),
  ],
  ["is absent after a release", { ...turn(40, 41, "released"), changes: [endless(CREATED)] }],
  ["is renewed two TTLs after the work", renewedAt(240)],
  [
    "is renewed for a second time, long after the work",
    { ...renewedAt(500), changes: [CREATED, ownChange("renewed", 30), ownChange("renewed", 501)] },
    mistake("renews-forever", 40, 6),
  ],
  ["is renewed later than that", renewedAt(241), mistake("renews-forever", 40, 6)],
  ["is renewed soon after a long fault", { ...renewedAt(241), injected: [fault("partition", 20, 200)] }],
  ["is renewed during the work", { ...renewedAt(800), ...turn(null, null) }],
  ["is renewed by a client that never enters", { ...renewedAt(241), believed: [] }, mistake("renews-forever", 20, 6)],
  ["has a lease that is kept alive", keptAliveAt(8, 500), mistake("renews-forever", 40, 6)],
  ["has a lease that a new leader extends", keptAliveAt(8)],
])("the key that remains at the end %s", check);
