/** The lessons in the picture: each still shows what its caption names, and its texts fit every room. */
import { describe, expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { toMarkup } from "../../../app/shared/draw/svg.ts";
import { stageBlock } from "../../../app/views/figure/draw.ts";
import { figureIn } from "../../../app/views/figure/of-replay.ts";
import { drawStyleOf } from "../../../app/views/image/style.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { tokenFaces } from "../../../app/views/picture/faces/token.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { centreOf, nearestOn } from "../../../app/views/picture/marks/geometry.ts";
import type { TextMark } from "../../../app/views/picture/marks/marks.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { tokenContents } from "../../../app/views/picture/scene/token-content.ts";
import { present, type ProcessId, SECOND } from "../../../engine/index.ts";
import { chapterOf, filledTable, lengthOf } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { Explorer } from "../narration/explore.ts";
import { fitDefects, textOf } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const LAPTOP = { width: 1302, height: 405 };
const PHONE = { width: 336, height: 500 };
const IMAGE = { width: 978, height: 400 };
/** Laptops, a slide, embeds, phones and low frames. */
const ROOMS = [
  LAPTOP,
  { width: 1376, height: 545 },
  { width: 920, height: 420 },
  { width: 646, height: 412 },
  { width: 600, height: 370 },
  { width: 366, height: 500 },
  PHONE,
  { width: 690, height: 290 },
  { width: 340, height: 280 },
];

/** The most seconds that a lesson may take with Play, and the texts of each still. One after a minus must be absent. */
const LESSONS: Record<string, [seconds: number, ...stills: string[]]> = {
  tour: [
    100,
    "shared counter|0|read 0|-1|-wrote 1",
    "1|read 0|wrote 1|it should be 2|-2",
    "I have the lock.|0|read 0|-wrote 1",
    "n1|n2|n3|leader|A holds the lock",
    "A asks for the lock|B asks for the lock|I’m waiting for A.|0",
    "leader|I have the lock.",
    "crashed|leader|I have the lock.|A asks for the lock|0",
    "2|read 0|wrote 1|read 1|wrote 2|A unlocks|crashed|-it should be 2",
  ],
  "first-election": [
    80,
    "follower|term 0|-leader|-Votes for n5, term 1",
    "timeout 133 ms|-no-op",
    "candidate|Votes for n5, term 1|1 of 5 votes|Vote for me",
    "voted n5|My vote|2 of 5 votes",
    "leader|3 of 5 votes|3 of 5|· elected|-no-op",
    "Heartbeat|-Votes for n5, term 1",
  ],
  "crash-the-leader": [
    70,
    "leader|Heartbeat",
    "leader",
    "crashed|-Heartbeat|-leader",
    "Votes for n2, term 2|voted n2|My vote",
    "3 of 5 votes|· elected|term 2",
  ],
  "split-vote": [
    80,
    "timeout 150 ms|-timeout 149 ms|-timeout 151 ms",
    "1 of 5 votes|Vote for me|-follower",
    "No|denied|n1 voted no: already voted for n1 in this term.",
    "term 5|1 of 5 votes|-leader",
    "timeout 151 ms",
    "Votes for n5, term 1|· elected",
  ],
  "pre-vote": [
    85,
    "Heartbeat|quorum: 2 of 3|no quorum",
    "Votes for n3, term 6|1 of 3|term 1",
    "term 7|voted n3|Vote for me",
    "2 of 3 votes|· elected",
    "Would you vote?|Pre-votes for n3, term 2|-term 2",
    "Heartbeat|term 1|-term 2",
  ],
  "log-replication": [
    85,
    "A: write x|no-op|-matchIndex|-commitIndex|-applied",
    "AppendEntries: x|1 of 3|-matchIndex|-compared",
    "index 1 matches|compared|Stored|-matchIndex",
    "2 of 3|n1’s commitIndex: 2|matchIndex|applied|-nextIndex",
    "OK|3 of 3",
    "crashed|no answer: outcome unknown",
    "n2’s commitIndex: 3|term 2",
  ],
  minority: [
    125,
    "A: write a|1 of 5|not known to be committed",
    "3 of 5|a majority|OK",
    "write a|OK|write b|waiting for n5|2 of 5|no quorum",
    "Votes for n2, term 2|3 of 5 votes|stale leader",
    "B: write c|OK|a majority",
    "b|c",
    "“b” overwritten|was overwritten|-b",
    "index 3 was b|waiting for n5",
  ],
  "stale-read": [
    85,
    "applied|old",
    "Votes for n2, term 2|stale leader|no quorum",
    "write new|OK|new|old",
    "write new|read|got old: stale",
    "Do I still lead?|waiting for n1",
    "waiting for n1|B: read|got new",
  ],
  "vote-refused": [
    88,
    "OK|2 of 3|cut off from n1",
    "crashed|x",
    "Vote for me|last entry: term 1, index 1|-last entry: term 1, index 2",
    "No|voted no|last entry: term 1, index 1|last entry: term 1, index 2",
    "Votes for n2, term 3|voted n2|-compared",
    "Votes for n3, term 2|OK|-compared",
  ],
  "log-repair": [
    104,
    "write b|outcome unknown|b",
    "Votes for n3, term 3|conflicts with n3|c",
    "Votes for n1, term 2|ignored it|n2 and n3 ignored the request: its term, 2, is lower than the voter’s, 3.",
    "no match at index 4|compared|AppendEntries|-Votes for n1, term 2",
    "“b” overwritten",
    "in a snapshot|5 entries behind",
    "in a snapshot|e|-5 entries behind",
  ],
  "no-op": [
    50,
    "OK|crashed|not known to be committed",
    "n2’s commitIndex: 1|Votes for n2, term 2|-applied",
    "read|waiting for n2|n2’s commitIndex: 1",
    "n2’s commitIndex: 3|got x",
  ],
  "add-a-member": [
    90,
    "Voters: n1, n2, n3. A quorum is 2 of 3.|crashed|-n4",
    "learner|+n4|Voters: n1, n2, n3. A quorum is 2 of 3.",
    "write b|2 of 3",
    "learner|b",
    "voter|3 of 4|Voters: n1, n2, n3, n4. A quorum is 3 of 4.",
    "voter|Voters: n1, n2, n3, n4. A quorum is 3 of 4.|no quorum",
    "write b|waiting for n1|no quorum",
  ],
  "figure-7": [
    100,
    "(a)|(f)|7|-no-op",
    "5 of 7 votes|(c) voted no|(d) voted no|nextIndex|11",
    "No match|compared|was overwritten",
    "n1’s commitIndex: 11|12|compared",
    "compared|-was overwritten",
    "compared|was overwritten",
    "was overwritten",
    "Votes for n5 (d), term 8|n5’s commitIndex: 13",
  ],
  "figure-8-paper": [
    100,
    "S1|S5|“x”|2|2 of 5",
    "S3 voted n5|S4 voted n5|“y”|3",
    "n1’s commitIndex: 1|“z”|4|x|unknown",
    "S2 voted n5|last entry: term 3, index 2|last entry: term 2, index 2",
    "“x” overwritten|-“x”|x|unknown",
    "n1’s commitIndex: 3|3 of 5",
    "S2 voted no|S3 voted no|last entry: term 4, index 3",
  ],
  "figure-8": [
    110,
    "x|crashed",
    "x|y",
    "x|applied",
    "voted n2|last entry: term 2, index 2|last entry: term 1, index 2",
    "x|y|applied",
    "term 4|no-op",
    "voted no|last entry: term 4, index 3|last entry: term 2, index 3",
  ],
  revisions: [
    85,
    "price|10|create_revision|OK",
    "10|12|mod_revision|version",
    "read at revision 2: 10",
    "if mod_revision = 3: true|9|sale|on",
    "tombstone|15",
    "compacted|read at revision 2: error|15|-12",
  ],
  "fair-lock": [
    95,
    "lock/‹A›|lock/‹B›|lock/‹C›|has no key|5.0 s",
    "renewed: 4.0 → 6 s|TTL 6 s|6.0 s|4.0 s|-revision",
    "revision|2|3|4|holder",
    "last read: A, B, C|I’m waiting for A.|I’m waiting for B.|watches",
    "A’s update|renewed: 4.0 → 6 s",
    "deleted|its lease was revoked|watches|B wakes",
    "last read: B, C|I have the lock.",
    "C’s update|holder|4|-3",
  ],
  "transaction-lock": [
    92,
    "lock|does not exist|A 5.0 s|B 5.0 s",
    'txn|create_revision("lock") = 0|it is 0 now|put "lock" with lease|get "lock"|-ran for A',
    "it is 2 now|ran for A|ran for B",
    "2 tries",
    "deleted|it is 0 now|-ran for A",
    "ran for C|-ran for B",
    "5 tries|ran for B",
  ],
  lease: [
    93,
    "holder|9.9 s",
    "renewed: 7.0 → 10 s",
    "Crashed.|8.0 s",
    "2.0 s",
    "its lease expired|deleted|I have the lock.",
    "paused for 1 s|0.8 s",
    "A’s key is gone|No. Just expired|Yes, for 2 s more",
  ],
  watch: [
    78,
    "t2|watch app/|PUT|app/mode|other|-app/size",
    "n1’s store|night|deleted|watch stopped",
    "n3’s store|watch app/|PUT|n3 lacks these|-night",
    "day|no quorum|watching|-n3 has no quorum.|-night|-DELETE",
    "night|deleted|-n3 lacks these|-DELETE",
    "DELETE",
  ],
  "lease-and-leader": [
    77,
    "worker|lease 3498000100000001, TTL 10 s",
    "renewed: 6.1 → 10 s|-the leader copies",
    "7.1 s left, in n1’s memory",
    "no leader counts it down|up",
    "11.0 s left, in n3’s memory",
    "deleted|expired",
    "v1|v2|deleted|expired",
    "v2|v3|v4|lease 3498000100000004, TTL 6 s|expired|-deleted",
  ],
  "service-discovery": [
    86,
    "/services/shop/c1 = c1:80|5.0 s",
    "C watches|I see A.|-Wrong",
    "/services/shop/c2 = c2:80|C’s watch fires",
    "deleted|I see B.",
    "no such lease|-/services/shop/c1 = c1:80",
    "deleted",
    "/services/shop/c1 = c1:80|I see A, B.",
  ],
  "failure-detection": [
    91,
    "/alive/c1 = c1:80|/alive/c2 = c2:80|watches /alive/*",
    "renew: lost|2.0 s",
    "deleted|C’s watch fires",
    "Crashed.|I see B.|But B has crashed.|/alive/c2 = c2:80",
    "deleted|I see nobody.|But A is alive.",
    "renewed: 4.5 → 6 s",
    "deleted|I see A.",
  ],
  "zookeeper-lock": [
    99,
    "lock_…00|0|A’s znode gets the next number",
    "last read: A|I have the lock.",
    "lock_…00|0|1|2",
    "watches|I’m waiting for A.|I’m waiting for B.",
    "deleted|B’s watch fires|last read: B, C",
    "Crashed.|lock_…00|1|session",
    "deleted|the leader expires B’s session|I have the lock.",
  ],
  "setnx-lock": [
    114,
    "SETNX → 1|deadline|5.0 s",
    "Crashed.|deadline|5.0 s",
    "C sends GET|deadline 5.0 is ahead|2.7 s",
    "deadline 5.0 has passed|6.5 s",
    "expected 5.0, got 5.0|expected 5.0, got 10.4|10.6 s|written by C",
    "DEL → 1|I have the lock.",
    "deadline 5.0 has passed|2.2 s|7.2 s|5 s fast",
    "No|Yes, for 4 s more",
  ],
  "same-fault": [
    124,
    "1 of 3|no copy gets through",
    "I give up.|I have the lock.",
    "1 of 3|no copy gets through",
    "I have the lock.|I’m waiting for A.|lock_0000000000",
    "I have the lock.|no replica has it",
    "one lock|sentinel",
    "etcd|ZooKeeper|Redis|Only B|Only A|A and B|-one lock",
    "etcd|ZooKeeper|Redis|If A pauses instead, can it overwrite B’s update?|-one lock",
  ],
  fencing: [
    80,
    "I have the lock.|empty|just before: write the file|-token 2",
    "B’s update|No. Just expired|Yes, for 13 s more|A’s key is gone",
    "A’s update|B’s update is lost",
    "token 2|checks tokens",
    "token 3|highest token: 3",
    "B’s update|A is refused: 2 < 3",
  ],
  "job-election": [
    90,
    "A’s update|leads",
    "watches|I’m on standby.",
    "I am in charge.",
    "1.0 s",
    "No. Just expired|Yes, for 4 s more",
    "own deadline: 2.5 s",
    "I step down.|I am in charge.|-No. Just expired",
  ],
  "pause-open-write": [
    125,
    "I have the lock.|I’m waiting for A.|watches",
    "paused for 13 s|just before: write the file",
    "A’s key is gone|B’s update|paused for 14 s",
    "A’s update|B’s update is lost",
    "token 2|token 3|A is refused: 2 < 3|highest token: 3",
    "3 of 3|put",
    "the leader revokes A’s lease|deleted",
    "n1|holder|B|revision 3",
  ],
  "fencing-token": [
    88,
    "I have the lock.|I’m waiting for A.",
    "Crashed.|A writes|empty",
    "A writes|B’s update|A’s key is gone",
    "A’s update|B’s update is lost",
    "token 2|A writes|checks tokens",
    "token 3|highest token: 3",
    "A is refused: 2 < 3|B’s update",
  ],
  "fence-the-read": [
    72,
    "has read 0|checks tokens",
    "paused for 4 s|A’s key is gone",
    "has read 0|token 3|checks tokens",
    "1|highest token: 2",
    "1|it should be 2",
    "highest token: 3|0",
    "A is refused: 2 < 3|1|-it should be 2",
  ],
  "slow-disk": [
    85,
    "fsync 1.1 of 4 s · sends nothing",
    "leader|term 2",
    "all sent to n2|45 failed, but applied",
    "16 failed|45 failed, but applied",
    "crashed|2 of 3 voters answer, 2 needed",
    "Cure: Shut the slow member down|20 failed",
  ],
  "lost-site": [
    85,
    "zone-b is lost",
    "2 of 5 voters answer, 3 needed",
    "180 failed|2 failed, but applied",
    "3 of 5 voters answer, 3 needed",
    "80 failed|all sent to n3 and n4",
    "Cure: Spread the members as 2+2+1",
  ],
  "latency-spikes": [
    85,
    "every link: 1.5 s|leader",
    "1 of 3 voters answers in time, 2 needed|-leader",
    "111 failed",
    "leads term 1",
    "crashed|32 failed",
    "Cure: Lengthen the timers",
  ],
  "deaf-member": [
    85,
    "n3 hears nobody",
    "candidate|term 2",
    "term 14|n3 returns with a higher term",
    "no write can commit",
    "all sent to n3",
    "Cure: Turn PreVote on",
  ],
  "rolling-restart": [
    85,
    "crashed|leader",
    "crashed|-leader",
    "13 failed",
    "leader|term 2|voted n1",
    "Cure: Stop them gracefully",
  ],
  "replace-a-member": [
    85,
    "crashed",
    "not started|2 of 4 voters answer, 3 needed",
    "137 failed|20 failed, but applied",
    "removed",
    "not started|2 of 3 voters answer, 2 needed",
    "Cure: Remove the dead member first",
  ],
};

/** The chapters that answer a common question, by their last scene. Each has a limit of its own. */
const ANSWERS: Record<string, number[]> = { "lease-and-leader": [6, 7] };

const playerOf = (id: string) =>
  new Explorer(
    present(
      NARRATED_STORIES.find((story) => story.id === id),
      id,
    ),
  ).player;

function pictureOf(
  { state, story }: Explorer["player"],
  room = LAPTOP,
  language = languageOf("en"),
  ruler = Object.values(RULERS)[0]!,
) {
  const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: story.script.staging };
  return replayedScene(moment, room, language, ruler);
}

function textsOf(picture: ReturnType<typeof pictureOf>): string[] {
  const { chain, model } = picture.scene;
  const drawn = marksIn(stillFaces(picture)).flatMap((mark) => (mark.is === "text" ? textOf(mark) : []));
  return [...drawn, ...(chain ? model.steps.map(({ text }) => text) : [])];
}

/** Null unless a table of outcomes takes the picture's place. */
function tableTextsOf({ state, story }: Explorer["player"]): string[] | null {
  const { columns, rows } = filledTable(story.script.staging, state.chapter.scenes[state.scene]?.index, state.replay);
  const texts = rows.flatMap(({ question, cells }) => [question[0], ...cells.map(({ label }) => label[0])]);
  return rows.length === 0 ? null : [...columns, ...texts];
}

/** Null unless the incident's figure takes the picture's place. */
function figureTextsOf({ state: { chapter, scene, replay, at } }: Explorer["player"]): string[] | null {
  const figure = chapter.scenes[scene]?.isFigure ? figureIn(replay, chapter.scenes, undefined, "en") : null;
  const svg = figure && toMarkup(stageBlock(drawStyleOf({ lang: "en", theme: "light" }), figure, 960, at).draw(0));
  return svg === null
    ? null
    : Array.from(svg.matchAll(/<text [^>]*>([^<]*)/g), ([, text]) => text!.replaceAll("\u00a0", " "));
}

/** A key's name and a command may be cut short. */
const isWritten = ({ type, whole }: TextMark) => type.isMono === true || /\/|^steady-writer/.test(whole ?? "");

describe.each(Object.entries(LESSONS))("%s", (id, [seconds, ...stills]) => {
  const player = playerOf(id);
  const { script } = player.story;

  it("shows what each caption names", async () => {
    expect(stills).toHaveLength(script.scenes.length);
    for (const [index, still] of stills.entries()) {
      await player.reach(index);
      const texts = tableTextsOf(player) ?? figureTextsOf(player) ?? textsOf(pictureOf(player));
      const wrong = still.split("|").filter((text) => texts.includes(text.replace(/^-/, "")) === text.startsWith("-"));
      expect.soft(wrong, `scene ${index + 1}: ${texts.join("|")}`).toEqual([]);
    }
  });

  it("fits", async () => {
    const found = new Map<string, string>();
    for (const index of script.scenes.keys()) {
      await player.reach(index);
      for (const language of [languageOf("en"), languageOf("zh-CN")])
        for (const [font, ruler] of Object.entries(RULERS))
          for (const room of sampleOf([IMAGE, ...ROOMS], 5, index)) {
            const picture = pictureOf(player, room, language, room === IMAGE ? IMAGE_RULER : ruler);
            for (const defect of fitDefects(marksIn(stillFaces(picture)), picture.scene.layout, ruler, isWritten))
              found.set(defect, `scene ${index + 1} at ${room.width} in ${font}`);
          }
    }
    expect([...found].map((pair) => pair.join(": "))).toEqual([]);
  });

  it("plays within its time, and speaks of a lock only if it has one", async () => {
    let length = 0;
    const answers = [0];
    const said = new Set(script.scenes.flatMap(({ title, text }) => [title[0], text[0]]));
    for (const last of new Set(script.scenes.map((_, index) => chapterOf(script, index).at(-1)!))) {
      await player.reach(last);
      if (ANSWERS[id]?.includes(last)) answers.push(lengthOf(player.state.timeScale));
      else length += lengthOf(player.state.timeScale);
      for (const { starts, lasts } of player.state.timeScale) {
        player.scrub(starts + lasts / 2);
        for (const text of textsOf(pictureOf(player))) said.add(text);
      }
    }
    expect(Math.max(...answers)).toBeLessThanOrEqual(12);
    expect(length).toBeLessThanOrEqual(seconds);
    const mayName = ["lock", "store"].includes(player.state.replay.account.subject);
    expect([...said].filter((text) => !mayName && /\b(lock|queue|holder)/.test(text))).toEqual([]);
  });
});

it("a dimmed scene has no trail, and its calls travel under their names", async () => {
  const player = playerOf("fair-lock");
  await player.reach(3);
  const names = new Set<string>();
  player.play();
  for (await player.show(3); player.state.scene === 3; player.pass(0.1)) {
    const { scene } = pictureOf(player);
    expect(scene.faces.raft.trail).toBeNull();
    for (const { marks, pointAt } of tokenFaces(scene, true)) {
      expect(pointAt(0)).not.toEqual(pointAt(1));
      for (const mark of marks) if (mark.is === "text") names.add(textOf(mark));
    }
  }
  expect([...names]).toEqual(expect.arrayContaining(["get", "A, B, C", "watch", "watching"]));
});

it.each(Object.entries(RULERS))("on a phone, the client's OK stands at its own wire, in %s", async (_, ruler) => {
  const player = playerOf("log-replication");
  await player.reach(3);
  const { scene } = pictureOf(player, { width: 366, height: 378 }, languageOf("en"), ruler);
  const { id, path } = present(
    tokenContents(scene).find(({ text }) => text === "OK"),
    "the answer",
  );
  const { box } = present(
    tokenFaces(scene, false).find((token) => token.id === id),
    "its face",
  );
  expect(nearestOn(path, centreOf(box)).away).toBeLessThanOrEqual(box.height);
});

const isFolded = (player: Explorer["player"]) => "tray" in pictureOf(player).scene.layout;

it.each(["lease", "fair-lock", "transaction-lock", "zookeeper-lock", "setnx-lock", "fencing-token", "fence-the-read"])(
  "%s is folded in every scene, and unfolds while a server is down",
  async (id) => {
    const player = playerOf(id);
    for (const index of player.story.script.scenes.keys()) {
      await player.reach(index);
      expect(isFolded(player), `scene ${index + 1}`).toBe(true);
    }
    await player.reach(1);
    const { at } = player.position();
    await player.dispatch({ type: "crash", process: "n1" as ProcessId });
    await player.seek(at + 1_000);
    expect(isFolded(player)).toBe(false);
    await player.seek(at + 2 * SECOND);
    await player.dispatch({ type: "restart", process: "n1" as ProcessId });
    await player.seek(at + 5 * SECOND);
    expect(isFolded(player)).toBe(true);
  },
);

it("a scene about Raft unfolds a folded lesson", async () => {
  const player = playerOf("pause-open-write");
  await player.reach(5);
  expect(isFolded(player)).toBe(false);
});

it("the fair lock's clients arrive in the order in which they are served", () => {
  const { programs } = playerOf("fair-lock").state.replay;
  for (const verb of ["grant", "put"]) {
    const times = programs.map(({ wire }) => wire.find(({ summary }) => summary.startsWith(verb))!.at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  }
});

it("no client of the ZooKeeper lesson tries to create /locks once the lesson has begun", () => {
  const { replay, chapter } = playerOf("zookeeper-lock").state;
  const creates = replay.programs.map(({ wire }) =>
    wire.filter(({ at, requestName }) => at >= chapter.from && requestName === "create"),
  );
  expect(creates.map(({ length }) => length)).toEqual([1, 1, 1]);
});

it("a fault that spoils the first scene keeps the picture", async () => {
  const player = playerOf("watch");
  player.scrub(0);
  await player.dispatch({ type: "crash", process: "n1" as ProcessId });
  const { missed, scenes } = player.state.chapter;
  expect([missed[0], ...new Set(scenes.map(({ show }) => show))]).toEqual([0, "stack"]);
});

it("a silent member has the remark on its quorum, also on a phone, and the watcher's terminal does not", async () => {
  const player = playerOf("watch");
  await player.reach(3);
  for (const room of [LAPTOP, PHONE, { width: 664, height: 350 }]) {
    const picture = pictureOf(player, room);
    const ofRaft = marksIn(picture.scene.faces.raft).flatMap((mark) => (mark.is === "text" ? textOf(mark) : []));
    expect(ofRaft).toContain("no quorum");
    expect(textsOf(picture).filter((text) => text.includes("quorum"))).toEqual(["no quorum"]);
  }
});

it("a phone has room for one terminal, and shows the watcher that a put has woken", async () => {
  const player = playerOf("watch");
  await player.reach(0);
  const texts = textsOf(pictureOf(player, PHONE));
  expect(texts).toContain("watching");
  expect(texts).not.toContain("OK");
});

it("a lesson draws no empty places in its queue", async () => {
  const player = playerOf("same-fault");
  await player.reach(0);
  expect(pictureOf(player).scene.faces.store?.between.marks).toEqual([]);
});

it("another member's table does not show the watch as its own", async () => {
  const player = playerOf("watch");
  await player.reach(3);
  await player.dispatch({ type: "crash", process: "n3" as ProcessId });
  expect(textsOf(pictureOf(player))).toEqual(expect.arrayContaining(["n1’s store", "The watch on app/ went to n3."]));
});

it("the lesson on SET NX PX shows its command and its token", async () => {
  const player = playerOf("redis-lock");
  await player.reach(0);
  expect(textsOf(pictureOf(player))).toEqual(
    expect.arrayContaining(["SET lock 0dd6d05a", "NX PX 30000 → OK", "0dd6d05a"]),
  );
  expect(textsOf(pictureOf(player, PHONE))).toEqual(expect.arrayContaining(["SET NX PX", "0dd6d05a"]));
});
