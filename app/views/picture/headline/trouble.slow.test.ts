import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../i18n/language.ts";
import { describeStack, ScriptedRun } from "../testing.ts";

const EMPTY = "run etcd services=off; at 4";
const WRITING = "run etcd services=off writer=on; at 6";
const LATE_PUT = `${EMPTY}; slow-disk n2 6; at 4.2; type put --endpoints=n2:2379 a 1`;
const HANDOVER = `${EMPTY}; transfer n1; until campaigns`;

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

it.each([
  [`${EMPTY}; at 5`, "n2 leads, and no member has a fault. | The cluster can lose one voter and keep its quorum."],
  [`${WRITING}; at 7`, "n2 leads, and no member has a fault. | The cluster can lose one voter and keep its quorum."],
  [`${EMPTY}; crash n3; at 5`, "n3 is down. One more failure stops all writes. |"],
  ["run etcd services=off members=5; at 4; pause n3; at 5", "n3 is paused. Writes can still commit. |"],
  [`${EMPTY}; cut n1 n3; at 5`, "The link between n1 and n3 is cut. Writes can still commit. |"],
  [
    `${EMPTY}; cut-one-way n1 n3; cut-one-way n2 n3; at 5`,
    "n3 hears no other member. One more failure can stop all writes. |",
  ],
  [`${EMPTY}; slow n2 n1 300; at 5`, "Messages from n2 to n1 take up to 300 ms. Writes can still commit. |"],
  [
    "run etcd services=on; at 4; slow-disk n2 4; at 4.01",
    "n2’s disk takes up to 4 s for an fsync. That can cost the leader its place. |",
  ],
  // A put that a healthy cluster refuses too is no cost of the fault.
  [`${EMPTY}; crash n1; at 6; type put a 3 --lease=1234; at 12`, "n1 is down. One more failure stops all writes. |"],
  [
    `${WRITING}; slow-disk n2 4; at 7`,
    /^n2 waits for its disk, and sends no heartbeats\. \| Writes have stalled for 890 ms$/,
  ],
  [
    `${WRITING}; crash n1; crash n3; at 9`,
    /^n1 and n3 are down\. The cluster has no quorum\. \| Writes have stalled for 3 s/,
  ],
  [
    `${WRITING}; crash n2; at 13`,
    /^n2 crashed\. n3 now leads\. \| Writes stalled for 1\.7 s · \d+ failed · the leader changed once$/,
  ],
  [
    `${WRITING}; crash n2; at 17`,
    /^n2 is down\. One more failure stops all writes\. \| Writes stalled for 1\.7 s · 16 failed/,
  ],
  [`${LATE_PUT}; at 9.5`, /^etcdctl’s write timed out, but took effect\./],
  [
    `${LATE_PUT}; at 11`,
    "n2 waited for its disk. n1 now leads. | Writes stalled for 1.7 s · 1 failed, but took effect · the leader changed once",
  ],
  [
    "run; at 2; crash n1; at 4",
    /^n1 crashed\. n3 is elected for term 2\. A still holds the lock\. \| .* restarts the leases’ timers/,
  ],
  [
    `${WRITING}; slow-disk n1 3; at 8; crash n3; at 12`,
    /^n3 is down\. n1 waits for its disk\. The cluster has no leader\./,
  ],
  [
    "run; at 2; split n1; at 12; heal; at 15",
    /^n1 was cut off\. n3 now leads\. \| Writes stalled for .* · A kept the lock through the stall$/,
  ],
  [
    `${WRITING}; slow-network 400; at 9; slow-network 5; at 11`,
    /^Messages between members took up to 400 ms\. \| Writes took as long as 1\.\d s$/,
  ],
  [
    `${WRITING}; crash n1; at 8; slow-disk n3 2; at 14; restart n1; at 17`,
    /^n1 was down\. n3’s disk takes up to 2 s for an fsync\. \| Writes stalled/,
  ],
  [`${WRITING}; crash n1; pause n3; at 9; resume n3; at 13`, /^n1 is down\. n3 was paused\. \| Writes stalled/],
  // The isolated member has the highest term, and has not heard of the removal.
  ["run raft seed=7; at 1; crash n1; split n2; at 1.5; remove n5; at 4", /^No quorum.* \| 3 of 4 up/],
  // The winner's own cause does not explain a stall that two crashes began.
  [
    "run raft seed=7; at 1; slow n5 n1 500; split n2; at 1.4; crash n3 n4; at 3; heal; at 6",
    /· committed up to \d+ · no write could commit for/,
  ],
  [
    "run raft seed=7; at 1; crash n1 n2; at 1.2; write 1; at 1.5; pause n5; at 1.6; write 2 n3; at 3; resume n5; at 5.3",
    /· n5 was paused.* · no write could commit for/,
  ],
  ["run raft; at 1; crash n5; at 2", /· n5 crashed · no write could commit for \d+ ms$/],
  [
    "run etcd services=off members=5; at 6; crash n5; at 7; split n1 n2; at 13; heal; at 17",
    /^n5 is down\. n3 and n4 were cut off\. \| Writes stalled/,
  ],
  [HANDOVER, /^n2 hands over to n1, so no timer has to run out\./],
  [
    `${HANDOVER}; at 5`,
    /^n2 handed over to n1\. n1 now leads\. \| Writes stalled for \d+ ms · the leader changed once$/,
  ],
  [
    `${EMPTY}; type put a 1; at 5; type put a 2; at 6; type compaction 3; at 7; type watch a --rev 2; at 8`,
    /^Compaction has cancelled etcdctl’s watch\. \| It needed events from before revision 3/,
  ],
  [
    `${EMPTY}; at 8; type member add n4 --peer-urls=http://n4:2380; at 9`,
    "n2 applies the membership change “add voter n4”. | n4 is a member, but has not started. One more failure stops all writes.",
  ],
  [
    "run; at 2; crash n1; at 5",
    "n1 crashed. n3 now leads. | Writes stalled for 961 ms · the leader changed once · A kept the lock through the stall",
  ],
  [
    "run; at 2; crash n2; at 3",
    "A holds the lock. B and C are queued. | n2 is down. One more failure stops all writes.",
  ],
  [
    "run; at 2; crash n2; pause n3; at 5",
    /^The cluster has no quorum\..* \| n2 is down\. n3 is paused\. No write can commit/,
  ],
])("the headline after %s", async (script, expected) => {
  const { view } = await ScriptedRun.of(script);
  const [english = ""] = describeStack(view, "en");
  expect(english).toMatch(typeof expected === "string" ? new RegExp(`^${RegExp.escape(expected)}$`) : expected);
  // Only names, commands and units stay in English.
  expect(describeStack(view, "zh-CN")[0]?.replaceAll(/“.*”|etcdctl|fsync|revision/g, "")).not.toMatch(/[a-z]{3}/);
});

it.each([
  [`${LATE_PUT}; at 5.8; until campaigns`, ["✓ 1 n2 waits for its disk", "✓ 2 n1’s timer runs out"]],
  [HANDOVER, ["✓ 1 n2 hands over to n1", "▶ 2 n1 asks for votes"]],
  ["run raft; at 1; slow-network 180; at 6", ["✓ 1 votes come back too late", "✓ 2 3 timers run out"]],
])("the first steps after %s", async (script, expected) => {
  expect(describeStack((await ScriptedRun.of(script)).view, "en").slice(1, 3)).toEqual(expected);
});

it("no step says that a paused client wakes", async () => {
  const { view } = await ScriptedRun.of("run servers=5 writer=on; at 2; slow-network 250; at 4; pause B; at 7");
  expect(describeStack(view, "en")).toContain("▶ 5 B is paused");
});
