/** The picture of a described cluster: its names replace the ids, and no line crosses one. */
import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { placeIn } from "../../../app/pages/home/still/room.ts";
import { repairLabel, repairsOf } from "../../../app/views/live/stack/choices.ts";
import { siteOffers } from "../../../app/views/live/stack/sites/offers.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { tokenContents } from "../../../app/views/picture/scene/token-content.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { MS } from "../../../engine/index.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { runsThrough } from "./defects.ts";
import { RULERS } from "./fonts.ts";
import { pictureOf } from "./pictures.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const ETCD = "run etcd services=off writer=on";
const ROOMS = [
  [1366, 768],
  [390, 844],
  [688, 500],
  [1024, 650],
  [360, 720],
].map(([width, height]) => placeIn({ width: width!, height: height! }).room);

const pictureIn = (view: ScriptedRun["view"], room = ROOMS[0]!, lang: "en" | "zh-CN" = "en") =>
  pictureOf(view, { room, language: languageOf(lang), ruler: RULERS["DejaVu Sans"], hasControls: true });
const textsIn = (faces: unknown) => marksIn(faces).flatMap((mark) => (mark.is === "text" ? mark.lines.join("") : []));

/** Every wording and accessible name, whether or not this room shows it. */
function wordsIn(tree: unknown, field = ""): string[] {
  if (typeof tree === "string") return /^(?:id|from|to|part|member|name)$/.test(field) ? [] : [tree];
  if (typeof tree !== "object" || tree === null || field === "sync" || field === "candidacy") return [];
  return Object.entries(tree).flatMap(([name, value]) => wordsIn(value, Array.isArray(tree) ? field : name));
}

const SCRIPTS = [
  "run sites=2,2,1; at 1; lose-site Stockholm; at 5; lose-site Dublin; at 16; restore-site Dublin; at 22",
  "run sites=1,1,1; at 5.5; split n1 A; at 9; heal; at 11; slow-disk n2 3; pause n3; at 19",
  "run sites=2,1; at 1; cut-one-way n1 n3; slow n1 n2 400; at 4; crash n1; at 8; restart n1; at 10; transfer n2; at 11",
  `${ETCD} sites=2,2,1; at 5; type get a; at 5.3; type put a 1; at 6; remove n4; at 7; slow-disk n5 4; at 13`,
  `${ETCD} sites=4,3,2; at 5; split n9; at 7; lose-site Frankfurt; type put a 1; at 13`,
];

it.each(SCRIPTS)("%s", async (script) => {
  const [settings, ...lines] = script.split("; ");
  const run = new ScriptedRun(settings!);
  const found = new Set<string>();
  let moments = 0;
  const inspect = () => {
    moments += 1;
    const { view } = run;
    const lang = moments % 3 === 0 ? "zh-CN" : "en";
    const { scene, head } = pictureIn(view, ROOMS[moments % ROOMS.length], lang);
    const { members, logs, cards, faces } = scene;
    const offers = repairsOf(view).map((repair) => repairLabel(repair, view, lang));
    const labels = [faces.raft.faults, faces.raft.sites].flat().map((tag) => tag?.label);
    const said = [head.title, head.detail, head.stages?.map(({ text }) => text), offers, labels, textsIn(faces)];
    const tokens = tokenContents(scene).map(({ text }) => text);
    for (const text of wordsIn([said, tokens, members, logs, cards])) if (/\bn\d\b/.test(text)) found.add(text);
    const ofMembers = faces.raft.members.map(({ note }) => note.marks.at(-1)!).filter((mark) => mark.is === "text");
    const ofSites = marksIn(faces.raft.sites?.filter(({ part }) => part)).filter((mark) => mark.is === "text");
    expect([ofMembers.length, ofSites.length]).toEqual([members.length, view.topology.sites.length]);
    // A long name of a site reaches above the logs, where a trail may pass behind it.
    for (const [lines, names] of [
      [faces.raft.links, [...ofMembers, ...ofSites]],
      [faces.raft.trail, ofMembers],
    ] as const)
      for (const line of marksIn(lines).filter((mark) => mark.is === "line"))
        for (const name of names) if (runsThrough(line, name.box)) found.add(`a line crosses ${name.lines[0]}`);
  };
  for (const line of lines) {
    const until = line.startsWith("at ") ? run.origin + Number(line.slice(3)) * 1_000 * MS : 0;
    const from = Math.max(run.view.at, run.origin || 4_000 * MS);
    const times = Array.from({ length: Math.max(0, (until - from) / (61 * MS)) }, (_, i) => from + i * 61 * MS);
    for (const at of sampleOf(times, 4)) {
      await run.advance(at);
      inspect();
    }
    await run.do(line);
    inspect();
  }
  expect([...found]).toEqual([]);
});

it("names each pair's latency once, each client's site, and a lost site", async () => {
  const { view } = await ScriptedRun.of("run sites=2,2,1; at 1; lose-site Stockholm; at 4");
  const { scene, head } = pictureIn(view);
  expect(textsIn(scene.faces.raft.sites)).toEqual([
    "Frankfurt",
    "Dublin",
    "12 ms to Frankfurt",
    "Stockholm is lost",
    "25 ms to Frankfurt · 31 ms to Dublin",
  ]);
  expect(scene.faces.clients!.cards.map(({ facts }) => textsIn(facts).at(-1))).toEqual([
    "in Frankfurt",
    "in Dublin",
    "in Stockholm",
  ]);
  expect(scene.faces.raft.faults).toEqual([]);
  expect(head.title).toMatch(/^Stockholm was lost, and the leader with it\. ip-10-0-\S+ now leads\.$/);
  expect(repairsOf(view)).toEqual([{ type: "restore-site", site: 2 }]);
  expect(siteOffers(view, "en").map(({ label }) => label)).toContain("Bring back Stockholm");
});

it("says that the holder was lost with its site", async () => {
  const { view } = await ScriptedRun.of("run sites=2,2,1; at 1; lose-site Frankfurt; at 2");
  expect(pictureIn(view).head).toMatchObject({
    title: "A has crashed, but still holds the lock on the servers.",
    detail: "Frankfurt is lost. One more failure stops all writes.",
  });
});

it("leaves a key alone that is called like a member, and gives the steady writer no tokens", async () => {
  const { view } = await ScriptedRun.of("run etcd services=off sites=1,1,1; at 5; type put n1 n2; at 6");
  const { scene, head } = pictureIn(view);
  expect([head.title, scene.logs[0]!.cells.at(-1)!.name]).toEqual(["etcdctl puts n1 = “n2”.", "n1"]);
  const busy = await ScriptedRun.of(`${ETCD} sites=1,1,1; at 5; slow-network 200; at 6`);
  expect([busy.view.etcd!.legs.size > 0, pictureIn(busy.view).scene.hops]).toEqual([true, []]);
});
