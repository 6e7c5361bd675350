/** The whole stack's contract must be able to fail: on a false sentence for each rule, and on planted mistakes. */
import { beforeAll, describe, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { leaderId } from "../../../app/shared/view/facts.ts";
import { type Command, type ProcessId, type RunSpec, SECOND } from "../../../engine/index.ts";
import { labRunConfig, usualProgramOf, withProgram } from "../../../engine/api/lock-labs.ts";
import { ETCD } from "./stack/etcd/contract.ts";
import { isTrue, ruleFor, sentencesIn } from "./stack/rule.ts";
import { RULES } from "./stack/sentences.ts";
import type { Shown } from "./stack/shown.ts";
import { QUEUE, TERMINALS, Watched } from "./stack/testing.ts";

const TXN = { seed: 1, config: labRunConfig(withProgram(QUEUE.config.lab!, usualProgramOf("etcd-txn"))) };
const IDS: Record<string, string> = { A: "c1", B: "c2" };

beforeAll(() => loadLang("en"));

/** @param script a number is a time to watch, `skip` passes one unseen, and `$` begins a typed line */
async function watchedAfter(spec: RunSpec, script: string, distort = (shown: Shown) => shown) {
  const watched = new Watched(ETCD, spec);
  watched.distort = distort;
  await watched.skip(spec.config.lab?.warmUp ?? 5 * SECOND);
  for (const line of script.split("; ")) {
    const [verb = "", operand = ""] = line.split(" ");
    if (verb === "$") watched.type(line.slice(2));
    else if (verb === "skip") await watched.skip(Number(operand) * SECOND);
    else if (operand === "") await watched.watch(Number(verb) * SECOND);
    else watched.run.command({ type: verb, process: (IDS[operand] ?? operand) as ProcessId } as Command);
  }
  await watched.check();
  return watched;
}

const STALLS = [
  "has no quorum",
  "is paused",
  "reaches no leader",
  "it cannot reach",
  "waits for a slow disk",
  "is down",
  "forwarded it to a former leader",
  "has not answered yet",
].map((cause) => `t2’s put went to n2, which ${cause}`);

/** The last sentence of each line is false. */
const LIES: readonly (readonly [RunSpec, script: string, lines: string[]])[] = [
  [
    QUEUE,
    "skip 1",
    [
      "The cluster has no leader",
      "No write can commit until a quorum elects a leader",
      "Nothing commits without a majority, so no key is put or deleted",
      "The cluster has no quorum",
      "n1 has lost its quorum",
      "n1 has no quorum",
      "Only n1 has this write, so nobody is told OK",
      "The answer waits until a majority has a copy",
      "n1’s last write is lost, but nobody was told OK, so no client relies on it",
      "n2 is down",
      "n2 reaches no leader",
      "The leader, n1, is paused",
      "n2 and n3 are paused",
      "n2 starts an election",
      "Several members start elections",
      "A split vote: no candidate has 2 votes",
      "The vote was split: nobody got 2 votes",
      "Two leaders, and only n1 can commit",
      "n1 still thinks that it leads, but it reaches no majority",
      "n2 is elected for term 1",
      "The new leader has every committed key",
      "The majority, n1, n2 and n3, carries on",
      "The leader brings n1 up to date",
      "n1’s log had fallen behind",
      "Writes wait for a slow disk",
      "n1 waits for a slow disk",
      "An fsync takes up to 3 s on n1",
      "B gave up: its last request failed",
      "B holds the lock",
      "A holds the lock, and is paused",
      "A holds the lock and does not know it",
      "A’s key still blocks the lock",
      "A is unlocking",
      "A has crashed, but still holds the lock on the servers",
      "B has crashed, but its key is still queued",
      "An orphaned key of A holds the lock",
      "A’s orphaned key blocks the lock",
      "A unlocks, and B is next",
      "The lock is free",
      "The clients’ work is over",
      "No client waits for it",
      "A and B are queued",
      "A is waiting",
      "5 clients are waiting",
      "B must wait for Raft",
      "A’s lease has expired",
      "B’s lease has expired, so it is no longer queued",
      "B’s key was deleted, so it is no longer queued",
      "B’s lease has ended, so it is no longer queued",
      "The leader looks for expired leases every 0.5 s, and then revokes them through the log",
      "The leader proposed its revocation as entry 8",
      "A’s key stays until the leader hears that a majority has it",
      "B tries to take the lock, and fails",
      "A thinks it holds the lock, but does not",
      "The servers have granted it to another client",
      "The servers have no holder",
      "A and B both think they hold the lock",
      "An earlier holder’s lease expired, and it did not notice",
      "The lock had expired",
      "A waiter mistook a timeout for its turn",
      "At least one client was not in the queue at all",
      "Two clients claimed the lock at once",
      "A overwrote B’s update",
      "A read 0, and later wrote 1 over the 1 that B had written meanwhile",
      "Fencing refused A’s write",
      "Its token, 2, is older than 3, which has already been seen",
      // No rule knows these.
      "The new leader is n9",
      "The servers have lost every key",
      "No client waits",
      "A holds the lock, and so does B",
      "A has crashed, but all is well",
    ],
  ],
  [
    TXN,
    "skip 1",
    [
      'If version("nonsense") = 999',
      'If version("nonsense") > 999',
      'If create_revision("lock") = 0. For B it was 12345, so Else ran',
      'If create_revision("lock") = 0. For A it was 2, so Else ran',
    ],
  ],
  [
    TERMINALS,
    "$ watch a; skip 1; $ put a 1; skip 1",
    [
      ...STALLS,
      "t2’s put went to n2, but is not in the leader’s log",
      "t2 sends “put b=1” to n2",
      "n9 has answered t2’s “put a=1”",
      "t2’s “put a=1” reached no log",
      "t2’s “put a=1” has had no answer",
      "t2’s write timed out, but took effect",
      "The client got an error, but the entry was in a log, and was committed all the same",
      "No write can commit",
      "Writes can commit again",
      "One more failure stops all writes",
      "One more failure can stop all writes",
      "That can cost the leader its place",
      "The cluster can lose 2 voters and keep its quorum",
      "The loss of any voter stops all writes",
      "n2 now leads",
      "none has failed so far",
      "Writes took as long as 9 s",
      "t2’s “put a=1” had no effect",
      "It is in the log, but made no revision",
      "etcdserver: requested lease not found",
      "etcdctl is waiting",
      "t2 ran “put a 2”",
      "t2’s “put a 1” failed",
      "t2 puts a = “2”",
      "t2 puts a = “1” and changes 1 more key",
      "t2 deletes a",
      "t2 wrote b",
      "It was the first write to that key after t2’s lease expired",
      "That is revision 3",
      "That is revision 2. Watch events were sent to t2",
      "It had no keys. Watch events were sent to t1",
      "t2’s lease expired",
      "It had no keys",
      "etcd deleted a in revision 2",
      "t2’s lease expires in 5 s",
      "t2’s lease has run out",
      "The leader revokes it through the Raft log, which deletes any keys attached to it",
      "No key is attached to it, so nothing will be deleted",
      "Unless a keep-alive renews it, etcd will delete its key",
      "n2 answers: FAILURE",
      'value("a") = "1" was false: the key does not exist',
      "So the failure branch ran",
    ],
  ],
  [
    TERMINALS,
    "crash n1; crash n3; skip 1",
    ["Writes can still commit", "Writes stalled for 1 s", "Writes have stalled for 2 s"],
  ],
  [
    QUEUE,
    "skip 0.5; crash n1; skip 3",
    [
      "n1 and n2 are down",
      "n2 was down",
      "n1 was paused",
      "n1 shut down",
      "n2 crashed",
      "n1 waited for its disk, then n1 crashed",
      "n1 handed over to n2",
      "n1 hands over to n2, so no timer has to run out",
      "n1 waits for its disk",
      "n1 waited for its disk",
      "n1 waits for its disk, and sends no heartbeats",
      "n1’s disk takes up to 4 s for an fsync",
      "n1 is cut off",
      "n1 was cut off",
      "n2 hears no other member",
      "n2 heard no other member",
      "No other member hears n2",
      "No other member heard n2",
      "The link between n2 and n3 is cut",
      "The link between n2 and n3 was cut",
      "n2 cannot hear n3",
      "n2 could not hear n1",
      "2 links are cut",
      "2 links were cut",
      "Messages between members take up to 3 s",
      "Messages on n2’s links took up to 3 s",
      "Up to 20% of messages between members are lost",
      "Up to 20% of messages from n2 to n3 were lost",
      "n1 now leads",
      "n2 leads again",
      "n3 leads again",
      "n2 leads, and no member has a fault",
      "n3 leads, and no member has a fault",
      "Writes stalled for 500 ms",
      "Writes stalled for 2.9 s",
      "Writes stalled twice, for 1.3 s in all",
      "7 failed",
      "the leader changed twice",
      "A keeps the lock",
      "B kept the lock through the stall",
      "the lock stayed with A meanwhile",
      "A lost the lock",
    ],
  ],
];

describe("false sentences", () => {
  it.each(LIES)("are rejected in run %#", async (spec, script, lines) => {
    const watched = await watchedAfter(spec, script);
    const facts = await watched.moment();
    expect(watched.failures()).toBe("");
    expect(lines.filter((line) => isTrue(sentencesIn(line).at(-1)!, { ...facts, line }, RULES))).toEqual([]);
  });

  it("reach every rule", () => {
    const reached = LIES.flatMap(([, , lines]) => lines.map((line) => ruleFor(sentencesIn(line).at(-1)!, RULES)));
    expect(RULES.filter((rule) => !reached.includes(rule)).map(([pattern]) => pattern)).toEqual([]);
  });
});

const eachCell = (shown: Shown, change: (cell: Shown["logs"][number]["cells"][number]) => object): Shown => ({
  ...shown,
  logs: shown.logs.map((log) => ({ ...log, cells: log.cells.map((cell) => ({ ...cell, ...change(cell) })) })),
});

const NO_QUORUM = "skip 0.5; crash n1; crash n2; skip 12; restart n1; skip 2; 0.5";

it.each<[string, RunSpec, script: string, (shown: Shown) => Shown, RegExp]>([
  [
    "a headline that ignores the steps",
    TERMINALS,
    "$ put greeting hello; 0.2; $ del nokey; 0.2",
    (shown) => ({ ...shown, title: "etcdctl puts greeting = “hello”.", detail: "That is revision 2." }),
    /puts greeting.* tells the event of .*nothing changes/,
  ],
  [
    "a watch event that was never sent",
    TERMINALS,
    "$ watch greeting; skip 1; $ put greeting hello; skip 1; $ lease grant 2; skip 2; 1",
    (shown) => ({ ...shown, detail: shown.detail.replace("no keys.", "no keys. Watch events were sent to t1.") }),
    /^Watch events were sent to t1$/,
  ],
  [
    "an entry that is renamed once it is applied",
    TXN,
    "0.2",
    (shown) => eachCell(shown, ({ outcome }) => (outcome === "tick" ? { verb: ["put"] } : {})),
    /^put A is not called try to put A elsewhere$/,
  ],
  [
    "an outcome on a member that has not applied the entry",
    TXN,
    "0.2",
    (shown) => eachCell(shown, ({ verb }) => (verb.includes("try") ? { outcome: "tick" } : {})),
    /has the mark tick$/,
  ],
  [
    "an expiry that reads like an unlock",
    QUEUE,
    "skip 2; pause A; skip 5.5; 2",
    (shown) => eachCell(shown, ({ verb }) => (verb.includes("expire") ? { verb: ["revoke lease", "revoke"] } : {})),
    /^revoke lease A$/,
  ],
  [
    "a token that names the client in place of the key",
    TERMINALS,
    "$ put greeting hello; 0.2",
    (shown) => ({
      ...shown,
      tokens: shown.tokens.map((one) => ({ ...one, text: one.text.replace("greeting", "t1") })),
    }),
    /^the token .* becomes “put greeting”$/,
  ],
  [
    "a count that stops at a majority",
    TERMINALS,
    "$ put greeting hello; 0.6",
    (shown) => ({
      ...shown,
      members: shown.members.map((one) => ({ ...one, count: one.count && { ...one.count, figure: ["2 of 3"] } })),
    }),
    /2 of 3 confirmed$/,
  ],
  [
    "a headline that names two of three believers",
    QUEUE,
    "skip 2; pause A; skip 8; pause B; skip 10; 0.5",
    (shown) => ({ ...shown, title: shown.title.replace("A, B and C all", "B and C both") }),
    /^B and C both think they hold the lock$/,
  ],
  [
    "a waiter that does not say that the key is an old one",
    QUEUE,
    NO_QUORUM,
    (shown) => ({
      ...shown,
      cards: shown.cards.map((card) => ({ ...card, says: card.says.map((text) => text.replace("’s old key", "")) })),
    }),
    /^B: I’m waiting for A\.$/,
  ],
  [
    "a number that was not computed",
    QUEUE,
    "0.1",
    (shown) => ({
      ...shown,
      cards: shown.cards.map((card) => ({ ...card, description: "It expired Infinity s ago." })),
    }),
    /Infinity/,
  ],
  [
    "a store that hides the fourth key",
    QUEUE,
    NO_QUORUM,
    (shown) => ({ ...shown, keys: shown.keys.slice(0, 2) }),
    /^4 keys fit$/,
  ],
  [
    "the store of a paused former leader",
    QUEUE,
    "skip 0.5; pause n1; skip 13; pause n2; skip 2.5",
    (shown) => {
      const member = leaderId(shown.view)!;
      return { ...shown, store: { member, revision: shown.view.etcd!.members.get(member)!.revision } };
    },
    /^n1’s store is the newest$/,
  ],
  [
    "stuck steps without their reason",
    TERMINALS,
    "pause n1; pause n3; $ put a 1; 0.6",
    (shown) => ({ ...shown, isReason: false }),
    /is followed by its reason/,
  ],
])("the contract catches %s", async (_, spec, script, distort, lie) => {
  expect((await watchedAfter(spec, script)).failures()).toBe("");
  expect([...(await watchedAfter(spec, script, distort)).lies.keys()]).toContainEqual(expect.stringMatching(lie));
});
