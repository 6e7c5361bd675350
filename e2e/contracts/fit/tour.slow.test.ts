/** The first lesson shows no part before the scene that explains it, at any moment of its playback. */
import { describe, expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import type { ProcessId } from "../../../engine/index.ts";
import { A, N1 } from "../../../engine/labs/cases/parts.ts";
import { DECLARED } from "../../../engine/api/lock-labs.ts";
import { TOUR } from "../../../engine/story/scripts/etcd/tour.ts";
import { Explorer } from "../narration/explore.ts";
import { textOf } from "./defects.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const ROOM = { width: 1302, height: 405 };
/** The moments of each segment of playback that are looked at. */
const PARTS = [0.01, 0.5, 0.99];

/** Each part's words, and the number of the first scene that has it. */
const FIRST_SCENES: readonly (readonly [part: string, words: RegExp, scene: number])[] = [
  ["the counter", /counter|计数器/, 1],
  ["a write", /wrote|写入/, 2],
  ["the lock", /lock|锁/, 3],
  ["the servers", /\bn\d\b|server|leader|服务器|领导者/i, 4],
  ["the log", /\blog\b|asks for the lock|\b[AB] asks|日志|请求/i, 5],
  ["an election", /vote|票/i, 7],
  ["a lease", /lease|TTL|\d s\b|租约/i, Infinity],
  ["a key", /\bkey|\/lock|revision|\brev\b|watch|键|监听/i, Infinity],
  ["fencing", /token|fenc|protects/i, Infinity],
  [
    "Raft's terms",
    /term|no-op|commit|follower|quorum|pre-vote|heartbeat|任期|空条目|提交|跟随者|多数派|预投票/i,
    Infinity,
  ],
];

type Player = Explorer["player"];

/** All that a reader can see or hear of the picture. */
function wordsOf({ state, story }: Player, lang: "en" | "zh-CN"): string[] {
  const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: story.script.staging };
  const picture = replayedScene(moment, ROOM, languageOf(lang), IMAGE_RULER);
  const { faces, model, chain, links } = picture.scene;
  const marks = marksIn(stillFaces(picture));
  expect(marks.filter(({ is }) => is === "bar")).toEqual([]);
  expect(links.filter(({ hasHeartbeats }) => hasHeartbeats)).toEqual([]);
  expect([chain, faces.store, faces.raft.trail]).toEqual([null, null, null]);
  return [
    ...marks.flatMap((mark) => (mark.is === "text" ? textOf(mark) : [])),
    ...model.lanes.title,
    ...(faces.clients?.cards.flatMap(({ client }) => [client.label, client.description]) ?? []),
    ...faces.raft.members.flatMap(({ disc, badge }) => [disc.label, badge.label]),
    ...faces.raft.logs.flatMap(({ label, cells }) => [label, ...cells.map((cell) => cell.label)]),
  ];
}

describe.each(["en", "zh-CN"] as const)("the tour in %s", (lang) => {
  it("shows each part first in the scene that explains it", async () => {
    const { player } = new Explorer(TOUR);
    const firsts = new Map<string, number>();
    for (const last of [1, TOUR.script.scenes.length - 1]) {
      await player.reach(last);
      for (const { starts, lasts } of player.state.timeScale)
        for (const part of PARTS) {
          player.scrub(starts + part * lasts);
          const scene = (player.state.chapter.scenes[player.state.scene]?.index ?? Number.NaN) + 1;
          const words = wordsOf(player, lang).join("|");
          for (const [name, pattern] of FIRST_SCENES)
            if (pattern.test(words) && !firsts.has(name)) firsts.set(name, scene);
        }
    }
    const expected = FIRST_SCENES.flatMap(([name, , scene]) => (scene === Infinity ? [] : [[name, scene]]));
    expect([...firsts]).toEqual(expected);
  });
});

it("shows the servers in an aside about them, and not in one about a client", async () => {
  const hasServersAfter = async (process: ProcessId): Promise<boolean> => {
    const { player } = new Explorer(TOUR);
    await player.reach(2);
    await player.dispatch({ type: "crash", process });
    const aside = player.state.chapter.scenes.find(({ index }) => index === null);
    expect(aside?.hides).toContain("details");
    return aside?.hides?.includes("servers") === false;
  };
  expect([await hasServersAfter(N1), await hasServersAfter(A)]).toEqual([true, false]);
});

it("does not call an expiry an unlock", async () => {
  const { player } = new Explorer(TOUR);
  await player.reach(5);
  await player.dispatch({ type: "crash", process: A });
  const { starts, lasts } = player.state.timeScale.at(-1)!;
  player.scrub(starts + lasts);
  expect(wordsOf(player, "en")).toContain("A has timed out");
  expect(wordsOf(player, "en")).not.toContain("A unlocks");
});

it("has clients without a lock that claim none, and that no list offers", () => {
  const { account } = new Explorer(TOUR).player.state.replay;
  expect(account.holds).toEqual([]);
  expect(account.spans.filter(({ kind }) => kind.includes("holder"))).toEqual([]);
  expect(DECLARED.map(({ lock }) => lock.id)).not.toContain(TOUR.spec.config.lab?.system);
});
