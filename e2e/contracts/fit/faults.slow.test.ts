/** What the picture says of faults that are not crashes. */
import { expect, it } from "vitest";
import { pictureOf } from "./pictures.ts";
import { STATES } from "../../fixtures/states.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf } from "../../../app/i18n/language.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { tokenContents } from "../../../app/views/picture/scene/token-content.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";

async function sceneAfter(script: string, room = { width: 1_300, height: 560 }) {
  const { view } = await ScriptedRun.of(script);
  return pictureOf(view, { room, language: languageOf("en"), ruler: IMAGE_RULER, hasControls: true }).scene;
}
const textsIn = (faces: unknown) =>
  marksIn(faces).flatMap((mark) => (mark.is === "text" ? mark.lines.join("").replaceAll(/\s/g, " ") : []));

const ETCD = "run etcd services=off; at 6";

it.each([
  [STATES.rest, []],
  [`${ETCD}; slow-disk n2 4; at 7`, []],
  [`${ETCD}; cut n1 n2`, []],
  [`${ETCD}; slow-network 40`, []],
  [STATES["slow-disk"], ["fsync 0.8 of 4 s · sends nothing"]],
  [STATES["zookeeper-slow"], ["fsync 0.9 of 4 s"]],
  [STATES["bad-links"], ["n1 can’t hear n2", "n2 → n3: 300 ms", "n3 → n1: 30% lost"]],
  [STATES.deaf, ["n2 hears nobody"]],
  [`${ETCD}; cut-one-way n1 n2; cut-one-way n1 n3`, ["nobody hears n1"]],
  [`${ETCD}; slow n2 n1 3000; slow n1 n2 3000`, ["n1 ↔ n2: 3 s"]],
  [`${ETCD}; slow n2 n1 1500; slow n1 n2 1500; slow n2 n3 1500; slow n3 n2 1500`, ["n2 ↔ all: 1.5 s"]],
  ["run etcd members=5; at 6; cut n1 n2 n3 n4 n5", ["n1 is cut off"]],
  [STATES["slow-network"], ["every link: 300 ms"]],
  ["run; at 0.9; cut-one-way n3 C", ["C can’t hear n3"]],
])("after %s, the tags are %j", async (script, tags) => {
  expect(textsIn((await sceneAfter(script)).faces.raft.faults)).toEqual(tags);
});

it.each([
  [STATES.behind, "n5: fsync 4 s"],
  [STATES.learning, "n4: learner"],
])("on a phone, what has no room beside its member names that member: %s", async (script, text) => {
  const { faces } = await sceneAfter(script, { width: 366, height: 620 });
  expect(textsIn(faces.raft.faults)).toContain(text);
});

it.each([
  [STATES.rest, []],
  [`${ETCD}; crash n3`, ["2 of 3 voters answer, 2 needed"]],
  [`${ETCD}; cut n2 n1 n3`, ["2 of 3 voters answer each other, 2 needed"]],
  [`${ETCD}; crash n1 n3`, ["1 of 3 voters answers, 2 needed"]],
  [`${ETCD}; slow n2 n3 3000`, ["2 of 3 voters answer in time, 2 needed"]],
  // The leader still commits through these links.
  [`${ETCD}; slow-network 650`, []],
  [STATES.replacing, ["2 of 3 voters answer, 2 needed"]],
  [STATES.learning, []],
  [STATES["zookeeper-reconnected"], ["2 of 3 servers answer, 2 needed"]],
])("after %s, the count of voters is %j", async (script, texts) => {
  const { faces } = await sceneAfter(script, { width: 1_800, height: 800 });
  expect(textsIn(faces.raft.foot?.turnout)).toEqual(texts);
});

it("removed and unstarted members have no links, and a learner is square", async () => {
  const [replacing, learning] = [await sceneAfter(STATES.replacing), await sceneAfter(STATES.learning)];
  expect(replacing.members.map(({ label }) => label).slice(2)).toEqual(["n3: removed", "n4: not started"]);
  expect(replacing.links.map(({ id }) => id)).toEqual(["n1 n2"]);
  expect(learning.faces.raft.members.map(({ disc }) => "radius" in disc.marks[0]!)).toEqual([
    false,
    false,
    false,
    true,
  ]);
});

it("a log that is behind shows what it has not received, stored and applied", async () => {
  const writes = "type put a 1 --endpoints=n2:2379; at 6.2; type put b 2 --endpoints=n2:2379; at 6.4";
  const { faces } = await sceneAfter(`run etcd services=off members=5; at 6; cut n1 n2 n3 n4 n5; ${writes}; at 7`);
  expect(textsIn({ marks: faces.raft.logs[0]!.marks })).toEqual(["2 not received"]);
  const waiting = await sceneAfter(STATES["slow-disk"]);
  expect(waiting.faces.raft.logs.map(({ stages }) => textsIn(stages))).toEqual([[], ["applied", "in memory"], []]);
  expect(waiting.logs[1]?.cells.at(-1)?.label).toMatch(/, not on disk yet, not applied yet$/);
});

it("a snapshot travels as a snapshot, and not as its last entry", async () => {
  const scene = await sceneAfter(`${ETCD}; crash n1; type put a 1; at 7; snapshot n2; at 8; restart n1; until resends`);
  expect(tokenContents(scene)).toMatchObject([{ glyph: "snapshot", text: "snapshot" }]);
});

it("a client is not said to reach a member that is down", async () => {
  const { cards } = await sceneAfter("run; at 0.9; split n1 n2 A; crash n2; at 3");
  expect(JSON.stringify(cards[0])).toContain('"reaches only n1"');
});
