import { beforeAll, describe, expect, it } from "vitest";
import { inMicros, MS, SECOND } from "../../../engine/index.ts";
import { A, at, labOf, N1, who } from "../../../engine/labs/cases/parts.ts";
import { layOut, type Replay, type ShownScene } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { MEMBER_RESTART } from "../../../engine/story/scripts/etcd/member-restart.ts";
import { labPlot } from "../../../engine/story/scripts/locks/parts.ts";
import { loadLang } from "../../i18n/language.ts";
import { type Clip, clipOf, imageAt, uncaptionedClip, STILL_SECONDS } from "./clip.ts";
import { NARROW, WIDE } from "../../views/image/frame.ts";
import { drawMoment, drawPosters, posterPaths, type PosterSubject } from "./posters.ts";

const LIGHT = { lang: "en", theme: "light" } as const;
const FRAMES = { wide: WIDE, narrow: NARROW };
const { script } = MEMBER_RESTART;

/** A holds the lock, and C and B queue. A's pause outlasts its lease, and then the leader crashes. */
let lock: Replay;
/** A put reaches n3. Then n2 crashes before its fsync and n3 after it, and both restart at 145 ms. */
let put: Replay;

function lockReplay(starts: number[], seconds: number, servers = 3): Replay {
  const times = { work: 60 * SECOND, ttl: 3 * SECOND, beatFirst: SECOND, beatEvery: SECOND };
  const clients = starts.map((start) => who(start));
  const faults = [at(0.9, { type: "pause", process: A }), at(4.5, { type: "crash", process: N1 })];
  const plot = labPlot(labOf("etcd-fair", "mended", clients, times, { servers }), seconds, faults);
  return recordReplay(ALL_SYSTEMS, { ...plot, hasStack: true });
}

beforeAll(async () => {
  lock = lockReplay([0.1, 0.5, 0.3], 4.6);
  put = recordReplay(ALL_SYSTEMS, MEMBER_RESTART);
  await loadLang("en");
});

const stillOf = (replay: Replay): Clip =>
  uncaptionedClip(["T", "T"], replay, { from: 0, to: replay.endsAt }, STILL_SECONDS);
const membersClip = (): Clip => clipOf(script, put, layOut(script, 0, put));

/** The image's texts in the order of drawing, each between two bars. */
const textsOf = (svg: string): string =>
  `|${Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text]) => text).join("|")}|`;
const textsAt = (clip: Clip, seconds: number, frame = WIDE): string =>
  textsOf(imageAt(clip, inMicros(seconds), LIGHT, frame));

const dashedAt = (clip: Clip, seconds: number): number =>
  imageAt(clip, inMicros(seconds), LIGHT).split('stroke-dasharray="3 2"').length - 1;

const withoutStack = ({ hasStack: _hasStack, views: _views, ...replay }: Replay): Replay => replay;

function withScene(replay: Replay, fields: Partial<ShownScene>): Clip {
  const scene = { ...membersClip().scenes[0]!, from: 0, to: replay.endsAt, stillTime: 0, ...fields };
  return { ...stillOf(replay), scenes: [scene] };
}

describe("a clip without scenes", () => {
  const paceOf = (replay: Replay, from: number, to: number) =>
    uncaptionedClip(["", ""], replay, { from: inMicros(from), to: inMicros(to) }, 10).timeScale;
  const secondsOf = (segments: Clip["timeScale"]) => segments.reduce((sum, { lasts }) => sum + lasts, 0);

  it("gives most of its seconds to the writes that travel", () => {
    const pace = paceOf(lock, 0, 4.4);
    expect(secondsOf(pace)).toBeCloseTo(10);
    expect(secondsOf(pace.filter(({ speedChange }) => speedChange === "slow"))).toBeGreaterThan(5);
  });

  it.each([
    ["without the stack", () => paceOf(withoutStack(lock), 0, 4.4)],
    ["in which nothing is written", () => paceOf(lock, 1, 2)],
    ["of one instant", () => paceOf(lock, 1, 1)],
  ])("%s has one pace", (_, pace) => expect(pace()).toMatchObject([{ starts: 0, lasts: 10 }]));
});

describe("an image", () => {
  it.each([
    ["a run with the stack", () => stillOf(lock), "|Clients|"],
    ["a scene with the stack", () => withScene(lock, { show: "stack" }), "|Clients|"],
    ["a scene with the clients", () => withScene(lock, { show: "lock" }), undefined],
    ["a run without the stack", () => stillOf(withoutStack(lock)), undefined],
    ["a story that opens its members", membersClip, "|MVCC store|"],
  ])("of %s has its own picture", (_, clip, mark) => {
    expect(/\|(?:Clients|MVCC store)\|/.exec(textsAt(clip(), 0.1))?.[0]).toBe(mark);
  });
});

describe("the whole stack", () => {
  it.each([
    [0.8, "wide", "|n1|term 1|leader|n2|term 1|follower|"],
    [0.8, "wide", "|A|I have the lock.|"],
    [0.8, "wide", "|grant|1|A|put|A|grant|C|put|C|grant|B|put|B|Raft|"],
    [0.8, "wide", "|A|revision 2|lease|2.3 s|"],
    [0.05, "wide", "|no-op|"],
    [4.6, "wide", "|A|token 2|paused|I have the lock.|No. It expired"],
    [4.6, "wide", "|no leader|"],
    [0.8, "narrow", "|A|I have the lock.|"],
  ] as const)("at %s s, %s, says %s", (seconds, frame, expected) => {
    expect(textsAt(stillOf(lock), seconds, FRAMES[frame])).toContain(expected);
  });

  it("has tiles for the clients and counts the keys that do not fit, and has all seven members", () => {
    const starts = Array.from({ length: 9 }, (_, i) => (i + 1) / 20);
    const texts = textsAt(stillOf(lockReplay(starts, 0.8, 7)), 0.8).replaceAll("|", " ");
    expect(texts).toMatch(/n7 .* D E F G H I .* \+6 more/);
  });

  it("has the terminal, the plain keys and the put's steps in a run without a lock", () => {
    expect(textsAt(stillOf(put), 0.12)).toMatch(/\|etcdctl asks\|.*put shop\/open yes\|OK\|.*\|shop\/open\|yes\|/);
  });

  it.each([
    ["lock", ["Raft", "n1’s store"]],
    ["keys", ["Raft", "Clients"]],
  ] as const)("without the layer %s has %j", (hidden, layers) => {
    const texts = textsAt(withScene(lock, { show: "stack", hides: [hidden] }), 0.8);
    expect(texts.match(/(?<=\|)(?:Clients|n1’s store|Raft)(?=\|)/g)).toEqual(layers);
  });

  it.each(["A", "n2", "lock", "keys", "logs"])("outlines %s if the caption points at it", (highlight) => {
    const clip = withScene(lock, { show: "stack", moment: { isAuthored: true, highlight } });
    expect(imageAt(clip, inMicros(0.8), LIGHT, NARROW).match(/(?<=data-highlighted=")\w+/g)).toEqual([highlight]);
  });

  it.each([
    [0.8, false],
    [4.6, true],
  ])("at %s s hatches a client that is wrong: %s", (seconds, isHatched) => {
    expect(/<rect[^>]*fill="url\(/.test(imageAt(stillOf(lock), inMicros(seconds), LIGHT))).toBe(isHatched);
  });
});

describe("opened members", () => {
  it.each([
    [0.05, "wide", "|$ etcdctl put shop/open yes|n2 · follower|t1|API server|gRPC|idle|↓ propose|Raft|in memory|1|"],
    [0.05, "wide", "|n3 · follower|t1|API server|gRPC|a client is waiting|"],
    [0.05, "wide", "|fwd|"],
    [0.04, "wide", "|n3 · follower|t1|↓ call|"],
    [0.135, "wide", "|$ etcdctl put shop/open yes|OK|n2 · crashed|t1|API server|gRPC|stopped|"],
    [0.135, "wide", "|WAL|on disk|1|2 ✓ durable|apply, once committed ↓|MVCC store|on disk*|rev 2: shop/open = yes|"],
    [0.135, "wide", "|* In etcd, a bbolt file."],
    [0.135, "narrow", "|$ etcdctl put shop/open yes|OK|n1|leader|t1|n2|crashed|t1|n3|crashed|t1|n3 · crashed|"],
    [0.135, "narrow", "|* In etcd, a bbolt file."],
  ] as const)("at %s s, %s, say %s", (seconds, frame, expected) => {
    expect(textsAt(membersClip(), seconds, FRAMES[frame])).toContain(expected);
  });

  it.each([
    [0.05, 0],
    [0.057, 2],
    [0.06, 1],
  ])("at %s s have %i dashed entries, which are not committed or not durable", (seconds, count) => {
    expect(dashedAt(membersClip(), seconds)).toBe(count);
  });

  it.each([
    ["wide", ["n2", "n1", "n3"]],
    ["narrow", ["n1"]],
  ] as const)("in a %s image of the leader's fsync are %j", (frame, ids) => {
    expect(imageAt(membersClip(), 60 * MS, LIGHT, FRAMES[frame]).match(/(?<=data-inside=")\w+/g)).toEqual(ids);
  });
});

describe("a poster", () => {
  const text = { en: { title: "Title", caption: "Outcome" }, "zh-CN": { title: "标题", caption: "结果" } };
  const caseOf = (more = {}): PosterSubject => ({ account: lock.account, endsAt: lock.endsAt, text, ...more });
  const storyOf = (poster: number) => ({ script: { ...script, poster }, replay: put, chapter: layOut(script, 0, put) });

  it.each([
    ["a story", "poster", () => storyOf(0.135), /^\|What survives a crash\?\|.*\|0\.135 s · Lockstep\|$/],
    ["a story", "verdict", () => storyOf(0.135), /\|0\.263 s · Lockstep\|$/],
    ["a story's first chapter", "poster", () => storyOf(9), /\|0\.263 s · Lockstep\|$/],
    ["a case", "poster", caseOf, /^\|Title\|.*\|Outcome\|Lockstep\|$/],
    [
      "a case with an opening",
      "verdict",
      () => caseOf({ opening: { replay: lock, at: 800 * MS } }),
      /^\|Title\|.*\|Clients\|.*\|0\.800 s · Lockstep\|$/,
    ],
  ] as const)("of %s shows its %s", (_, moment, subject, expected) => {
    expect(textsOf(drawMoment(subject(), moment, { ...LIGHT, frame: WIDE }))).toMatch(expected);
  });

  it("is drawn in each language, theme and size", () => {
    const posters = new Map(drawPosters("x", caseOf()));
    const looks = ["en.light", "en.dark", "zh-CN.light", "zh-CN.dark"];
    const paths = looks.flatMap((look) => [`story/x/poster.${look}.svg`, `story/x/poster.${look}.narrow.svg`]);
    expect([[...posters.keys()], posterPaths("x")]).toEqual([paths, paths]);
    expect(posters.get("story/x/poster.zh-CN.dark.narrow.svg")).toMatch(/width="340".*标题/s);
  });
});
