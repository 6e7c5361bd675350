/** The picture of an annotated run, as an image, a slide or an embed shows it. */
import { describe, expect, it } from "vitest";
import { clipOf, framesOf, imageAt } from "../../../app/features/export/clip.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { NARROW, WIDE } from "../../../app/views/image/frame.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { legendOf, legendRowsIn, withExplainedNumbers } from "../../../app/views/picture/faces/legend.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { type Box, centreOf, clamp, distance } from "../../../app/views/picture/marks/geometry.ts";
import type { Scene } from "../../../app/views/picture/scene.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { layOut, type PartLabels, playbackTimeAt } from "../../../engine/api/replay.ts";
import { SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordedPlot, type TimedAnnotation } from "../../../engine/story/annotation.ts";
import { ownStory } from "../../../engine/story/own-story.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { RULERS } from "./fonts.ts";

await loadLang("en");

const LIGHT = { lang: "en", theme: "light" } as const;
const IMAGE: Room = { width: 978, height: 400 };
/** A phone, an embed of 688 px, an image, and a slide at 1080p. */
const ROOMS: Room[] = [{ width: 336, height: 560 }, { width: 646, height: 380 }, IMAGE, { width: 1_400, height: 620 }];
const ETCD = "run etcd services=off";
const TWO_PUTS = "at 4; type put /registry/a ok; at 6; slow-disk n2 4; type put /registry/b new; at 9";

/** @param times the seconds at which the story has captions */
async function storyOf(script: string, times: readonly number[], labels: PartLabels = {}) {
  const { spec, run, view, origin } = await ScriptedRun.of(script);
  const annotation: TimedAnnotation = {
    origin: origin / SECOND,
    start: 0,
    end: (view.at - origin) / SECOND,
    show: "stack",
    captions: times.map((at) => ({ at, heading: "Caption" })),
    labels,
  };
  const plot = recordedPlot({ spec, commands: run.commands }, annotation);
  const replay = recordReplay(ALL_SYSTEMS, plot);
  const story = ownStory(plot, annotation, replay);
  const clip = clipOf(story.script, replay, layOut(story.script, 0, replay));
  const sceneAt = (seconds: number, room: Room = IMAGE): Scene => {
    const at = seconds * SECOND;
    const scene = clip.scenes.findLast(({ from }) => from <= at);
    const moment = { ...clip, at, playbackTime: playbackTimeAt(clip.timeScale, at), playing: false, scene };
    return replayedScene(moment, room, languageOf("en"), RULERS.Inter).scene;
  };
  return { clip, sceneAt };
}

const panelHeight = ({ layout }: Scene): number => layout.cards[0]!.height;
const lanesHeight = ({ layout: { lanes, laneHeight } }: Scene): number =>
  lanes.at(-1)!.box.y + laneHeight - lanes[0]!.box.y;

describe("the console and the store", () => {
  it.each([
    [`${ETCD}; ${TWO_PUTS}`, 96],
    [`${ETCD} writer=on sites=2,2,1; at 5; lose-site Frankfurt; at 9`, 60],
  ])("give way to the members throughout “%s”", async (script, height) => {
    const { sceneAt } = await storyOf(script, [4.5, 6.2]);
    for (const scene of [1, 4.5, 6.2, 9].map((seconds) => sceneAt(seconds))) {
      expect(panelHeight(scene)).toBeCloseTo(height);
      expect(lanesHeight(scene)).toBeGreaterThan(2 * height);
    }
  });

  it("keep their room from the start if the store fills up later", async () => {
    const puts = Array.from({ length: 8 }, (_, i) => `at ${4 + i / 2}; type put key${i} 1`).join("; ");
    const { sceneAt } = await storyOf(`${ETCD}; ${puts}; at 9`, [3, 9]);
    expect([3, 9].map((seconds) => panelHeight(sceneAt(seconds)))).toEqual([182, 182]);
  });

  it("are left out before the members are, in a story about a lost site", async () => {
    const { sceneAt } = await storyOf(`${ETCD} writer=on sites=3,3,3; at 5; lose-site Frankfurt; at 7`, [6]);
    for (const room of [...ROOMS, { width: 646, height: 250 }])
      expect(sceneAt(6, room).faces.raft.members).toHaveLength(9);
  });
});

describe("the trail's numbers", () => {
  const STEPS = ["etcdctl asks", "the leader copies", "a majority commits", "the key is written"];

  it.each([WIDE, NARROW])("have their words in an image that is $width px wide", async (frame) => {
    const { clip } = await storyOf(`${ETCD}; ${TWO_PUTS}`, [4.5]);
    const svg = imageAt(clip, 4.5 * SECOND, LIGHT, frame);
    expect(STEPS.filter((step) => !svg.includes(step))).toEqual([]);
  });

  it("do not move the picture of an animation when they appear", async () => {
    const { clip } = await storyOf(`${ETCD}; ${TWO_PUTS}`, [3, 4.5]);
    const span = { from: 3 * SECOND, to: 5 * SECOND };
    const frames = framesOf(clip, span, LIGHT, { seconds: 4, perSecond: 5 }).map((frame) => frame());
    expect(new Set(frames.map((svg) => svg.includes(STEPS[0]!))).size).toBe(2);
    expect(new Set(frames.map((svg) => /scale\([^"]*/.exec(svg)?.[0])).size).toBe(1);
  });

  it.each([
    [{ width: 978, height: 400 }, [1, 2, 3, 4, 5]],
    [{ width: 646, height: 380 }, [1, 2, 3, 4, 5]],
    [{ width: 280, height: 560 }, [5]],
    [{ width: 646, height: 330 }, []],
  ])("in a room of %o, only %j are drawn, because the others have no words", async (room, numbers) => {
    const whole = (await storyOf("run; at 7", [6.2])).sceneAt(6.2, room);
    const { steps } = whole.model;
    const { faces } = withExplainedNumbers(whole, steps, legendOf(whole, steps, legendRowsIn(room)));
    expect(faces.numbers.map(({ n }) => n)).toEqual(numbers);
  });
});

describe("labels and names", () => {
  const covers = (box: Box, disc: Box): boolean => {
    const { x, y } = centreOf(disc);
    const nearest = { x: clamp(x, box.x, box.x + box.width), y: clamp(y, box.y, box.y + box.height) };
    return distance(nearest, { x, y }) < disc.width / 2;
  };
  const STEMS = ["etcd-cp-0", "etcd-control-plane.eu-central-1.compute.internal.example.com-0", "W".repeat(62)];
  const CLUSTERS = [3, 4, 5, 7, 9].flatMap((count): [string, number][] => [
    [`${ETCD} members=${count}`, count],
    [`run servers=${count}`, count],
    [`run raft members=${count}`, count],
  ]);

  it.each([...CLUSTERS, [`${ETCD} sites=2,2,1`, 5], [`${ETCD} sites=3,3,3`, 9]])(
    "cover no election timer in “%s”",
    async (settings, count) => {
      const found: string[] = [];
      for (const stem of STEMS) {
        const labels = Object.fromEntries(Array.from({ length: count }, (_, i) => [`n${i + 1}`, stem + (i + 1)]));
        const { sceneAt } = await storyOf(`${settings}; at 4; crash n1; at 5`, [3.9, 4.9], labels);
        for (const room of ROOMS)
          for (const { members, sites } of [3.9, 4.9].map((seconds) => sceneAt(seconds, room).faces.raft)) {
            const boxes = marksIn([members.map(({ note }) => note), sites]).flatMap((one) =>
              "box" in one ? one.box : [],
            );
            for (const { id, disc } of members) {
              if (boxes.some((box) => covers(box, disc.box))) found.push(`${id} at ${room.width} px`);
            }
          }
      }
      expect(found).toEqual([]);
    },
  );

  it.each([
    [ETCD, "etcd-cp-0", /^etcd-cp-0\d’s store$/],
    [ETCD, "W".repeat(62), /^…W*\d’s store$/],
    ["run", "etcd-cp-0", /^etcd-cp-0\d’s store$/],
  ])("name the store in “%s”", async (settings, stem, title) => {
    const { sceneAt } = await storyOf(`${settings}; at 4`, [4], { n1: `${stem}1`, n2: `${stem}2`, n3: `${stem}3` });
    expect(sceneAt(4).model.store.title).toMatch(title);
  });
});
