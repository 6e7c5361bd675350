/** The folded picture: its texts fit every room, whatever the numbers of servers and clients. */
import { expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import type { TextMark } from "../../../app/views/picture/marks/marks.ts";
import type { ReplayMoment } from "../../../app/views/picture/replayed-scene.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { SECOND } from "../../../engine/index.ts";
import type { LabSystem } from "../../../engine/labs/config.ts";
import { A, at, labOf, N1, who } from "../../../engine/labs/cases/parts.ts";
import type { Replay, ShownScene } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { picturePlot } from "../../../engine/story/scripts/locks/parts.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { fitDefects } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

/** A slide, laptops, embeds, phones and low frames. */
const ROOMS = "1856x800 1302x405 920x420 690x270 646x412 600x370 366x500 340x270"
  .split(" ")
  .map((name) => name.split("x").map(Number))
  .map(([width, height]) => ({ width: width!, height: height! }));

const LASTS = 16;
/** The queue forms, its holder pauses and loses the lock, it comes back to write, and a server crashes. */
const FAULTS = [
  at(2, { type: "pause", process: A }),
  at(11, { type: "resume", process: A }),
  at(13, { type: "crash", process: N1 }),
];
const SECONDS = [0.1, 1.5, 4, 10, 11.5, 13.2, 15.5];

const VARIANTS: Partial<Record<LabSystem, string>> = { "etcd-txn": "watch", "redis-token": "published" };

function replayOf(system: LabSystem, servers: number, clients: number) {
  const specs = Array.from({ length: clients }, (_, i) => who(i / 4));
  const params = { ttl: 4 * SECOND, beatEvery: SECOND, work: 30 * SECOND, writes: [0, 3 * SECOND] };
  const lab = labOf(system, VARIANTS[system] ?? "mended", specs, params, { servers, fenced: clients % 2 === 0 });
  return recordReplay(ALL_SYSTEMS, picturePlot(lab, LASTS, FAULTS));
}

/** A caption whose author has chosen the clients and their keys. */
function momentOf(replay: Replay, seconds: number): ReplayMoment {
  const scene = { from: 0, to: replay.endsAt, focus: "clients", moment: {} } as ShownScene;
  const timeScale = [{ from: 0, to: LASTS * SECOND, starts: 0, lasts: LASTS, scene: 0, speedChange: null }];
  return { replay, timeScale, playbackTime: seconds, at: seconds * SECOND, playing: false, scene };
}

const isWritten = ({ type, whole }: TextMark) => type.isMono === true || whole?.includes("/") === true;

it.each<[LabSystem, number, number]>([
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((servers): [LabSystem, number, number] => [
    "etcd-fair",
    servers,
    1 + (servers % 4),
  ]),
  ["etcd-fair", 3, 2],
  ["etcd-fair", 9, 4],
  ["etcd-txn", 3, 4],
  ["zookeeper", 3, 4],
  ["zookeeper", 9, 3],
  ["redis-token", 2, 2],
  ["redis-timestamp", 1, 4],
])("%s with %i servers and %i clients fits", (system, servers, clients) => {
  const replay = replayOf(system, servers, clients);
  const found = new Map<string, string>();
  for (const [i, seconds] of SECONDS.entries())
    for (const language of [languageOf("en"), languageOf("zh-CN")])
      for (const [font, ruler] of Object.entries(RULERS))
        for (const room of sampleOf(ROOMS, 3, i)) {
          const picture = replayedScene(momentOf(replay, seconds), room, language, ruler);
          const { layout } = picture.scene;
          const defects = [
            ...("tray" in layout ? [] : ["it is not folded"]),
            ...(layout.height > room.height ? ["it is too high"] : []),
            ...fitDefects(marksIn(stillFaces(picture)), layout, ruler, isWritten),
          ];
          for (const defect of defects) found.set(defect, `at ${seconds} s, ${room.width} px, ${font}`);
        }
  expect([...found].map((pair) => pair.join(": "))).toEqual([]);
});

it("five clients stay unfolded", () => {
  const moment = momentOf(replayOf("etcd-fair", 3, 5), 4);
  expect(replayedScene(moment, ROOMS[1]!, languageOf("en"), RULERS.Inter).scene.layout).not.toHaveProperty("tray");
});
