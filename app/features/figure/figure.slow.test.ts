import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { INCIDENT_IDS } from "../../../engine/api/staged-incidents.ts";
import { costOfStaged } from "../../../engine/incidents/stage.ts";
import { SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { layOut } from "../../../engine/story/chapter.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import { computeInPage } from "../../playback/testing.ts";
import { toMarkup } from "../../shared/draw/svg.ts";
import { AnnotationSchema, misplacedTime } from "../../shared/link/annotation-schema.ts";
import { figureImage, stageBlock } from "../../views/figure/draw.ts";
import type { Figure } from "../../views/figure/figure.ts";
import { figureIn } from "../../views/figure/of-replay.ts";
import { textAlternative } from "../../views/figure/text-alternative.ts";
import { drawStyleOf } from "../../views/image/style.ts";
import { widthOf } from "../../views/image/text.ts";
import { lastSoundGrant, stageCrash } from "../../views/live/stack/before-copy/stage.ts";
import { ScriptedRun } from "../../views/picture/testing.ts";
import { clipOf, imageAt } from "../export/clip.ts";
import { choiceFor, makeFigure } from "./figure.ts";
import { curedRun, figureOfRun, scriptedRun } from "./testing.ts";

const STYLE = drawStyleOf({ lang: "en", theme: "light" });
const WRITER = "run etcd services=off writer=on";

const plain = (text: string) => text.replaceAll("\u00a0", " ");
const outline = ({ title, captions }: Figure) => [title, ...captions.map(({ heading }) => heading)].map(plain);
const rowsOf = (panel: Figure["main"]) => panel.groups.flatMap(({ rows }) => rows);

/** The boxes of an image's lines of text. */
function textsIn(svg: string) {
  return Array.from(svg.matchAll(/<text ([^>]*)>([^<]*)</g), ([, attributes, escaped]) => {
    const value = (name: string) => new RegExp(`(?:^| )${name}="([^"]*)"`).exec(attributes!)?.[1];
    const text = escaped!.replaceAll(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));
    const size = Number(value("font-size"));
    const width = widthOf(text, { size, bold: value("font-weight") === "700" });
    const x = Number(value("x")) - width * { start: 0, middle: 0.5, end: 1 }[value("text-anchor") ?? "start"]!;
    return { text, size, x, width, y: Number(value("y")) };
  });
}

function expectLegible(svg: string) {
  const [width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(svg)!.slice(1).map(Number);
  const texts = textsIn(svg);
  expect(svg).not.toMatch(/undefined|NaN|Infinity|\{\}/);
  expect(
    texts.filter(({ x, width: own, y, size }) => x < 0 || x + own > width! + 1 || y > height! || size < 11),
  ).toEqual([]);
  const overlapping = texts.filter((a, i) =>
    texts.some((b, k) => k < i && Math.abs(a.y - b.y) < 9 && a.x < b.x + b.width - 1 && b.x < a.x + a.width - 1),
  );
  expect(overlapping).toEqual([]);
}

describe("the first draft", () => {
  it.each([
    [
      "run etcd services=off; at 3; type put a 1; at 4; slow-disk n2 4; type put b 2; at 13",
      [
        "A slow disk on the leader stalled all writes for 1.7 s",
        "n2’s disk slows down.",
        "n1’s election timer runs out.",
        "n1 leads, and writes resume.",
        "Cost: writes stalled for 1.7 s.",
      ],
    ],
    [
      "run deadline=off; at 0.5; pause A; at 15; resume A; at 26",
      [
        "After a pause of the lock’s holder, an update was lost",
        "A is paused.",
        "A’s lock expires.",
        "A resumes.",
        "A writes 1, and an increment is lost.",
        "Cost: an update was lost.",
      ],
    ],
    [
      `${WRITER} sites=2,2,1 names=a1,a2,b1,b2,c1x; at 6; lose-site Frankfurt; at 26`,
      [
        "The loss of Frankfurt cost 61 failed writes",
        "Frankfurt is lost.",
        "The first write fails.",
        "Writes are still failing.",
        "Cost: 61 writes failed.",
      ],
    ],
    [
      "run; at 0.5; crash n1; at 3; crash n2; at 20",
      [
        "2 crashes stalled all writes for at least 18 s in all",
        "n2 crashes.",
        "n3 cannot reach a quorum.",
        "Writes do not resume.",
        "Cost: writes stalled for at least 18 s in all.",
      ],
    ],
    [
      "run; at 1; crash A; at 30",
      [
        "After a crash of the lock’s holder, clients waited 7.2 s for an unused lock",
        "A crashes.",
        "A’s lock expires.",
        "B gets the lock.",
        "Cost: clients waited 7.2 s for an unused lock.",
      ],
    ],
    [
      "run raft; at 1; crash n5; write x=1; at 2.6",
      [
        "A crash of the leader stalled all writes for 184 ms",
        "The leader, n5, crashes.",
        "n2 leads term 2.",
        "A write fails.",
        "Cost: writes stalled for 184 ms.",
      ],
    ],
    [
      "run program=redis-token-published; at 2; crash n1; at 8",
      [
        "After a crash of the primary, no primary ran for 405 ms",
        "n1 crashes.",
        "n2 is the primary, and writes resume.",
        "Cost: no primary ran for 405 ms.",
      ],
    ],
    [
      "run etcd; at 6; crash api-2; at 25",
      [
        "After a crash of api-2, api-2 lost a lease",
        "api-2 crashes.",
        "api-2’s lease expired.",
        "Cost: api-2 lost a lease.",
      ],
    ],
  ])("of %s", async (script, expected) => {
    expect(outline((await figureOfRun(await scriptedRun(script))).figure)).toEqual(expected);
  });

  it("tells how Redis got two holders", async () => {
    const scripted = await ScriptedRun.of("run program=redis-token-published; at 1");
    await stageCrash(scripted.player, lastSoundGrant(scripted.view) as number);
    await scripted.do("at 20");
    const { figure } = await figureOfRun({
      spec: scripted.spec,
      commands: scripted.run.commands,
      at: scripted.view.at,
    });
    expect(outline(figure)).toEqual([
      "After a crash of the primary and another fault, two clients claimed the lock for 1.2 s",
      "n1 crashes.",
      "The servers no longer list A.",
      "n2 is the primary, and writes resume.",
      "A and B both think they have the lock.",
      "Cost: two clients claimed the lock for 1.2 s.",
    ]);
    expect(figure.captions[1]?.text).toContain("n2 has taken over without A’s key.");
  });

  it("does not exist for a run without a fault", async () => {
    expect(
      await makeFigure(await scriptedRun("run etcd; at 3; type put a 1; at 5"), undefined, "en", computeInPage),
    ).toBeNull();
  });

  it("gives ZooKeeper no terms, no stall and no timers of Raft", async () => {
    const { figure } = await figureOfRun(await scriptedRun("run program=zookeeper-mended; at 2; crash n1; at 20"));
    expect(textAlternative(figure, "en")).toContain("n3 looks for a leader");
    expect(figureImage(STYLE, figure)).not.toMatch(/term \d|stall|no write can commit|heartbeat/);
  });

  it("counts the writes that reached no member while all were down", async () => {
    const { figure } = await figureOfRun(
      await scriptedRun(`${WRITER}; at 4; crash n1 n2 n3; at 14; restart n1 n2 n3; at 30`),
    );
    expect(figure.main.summary).toContain("103 writes failed");
  });

  it("does not say that a lock was kept before its TTL could have run out", async () => {
    const summaryAt = async (end: number) =>
      (await figureOfRun(await scriptedRun(`run; at 0.5; crash n2; at ${end}`))).figure.captions.at(-1)?.text;
    expect(plain((await summaryAt(2)) ?? "")).toBe(
      "The run ends 1.5 s after the last fault, so a later cost would not show.",
    );
    expect(await summaryAt(20)).toContain("A kept the lock.");
  });

  it("takes the worst of two incidents that are far apart, and says that there is another", async () => {
    const { figure } = await figureOfRun(
      await scriptedRun("run etcd services=off; at 4; pause n1; at 6; resume n1; at 200; crash n2; at 400"),
    );
    expect([figure.zero, figure.to - figure.from < 10 * SECOND]).toEqual([200 * SECOND, true]);
    expect(figure.footer).toContain("1 more fault outside this span");
  });

  it("counts every increment that one stale write undoes", async () => {
    const { figure } = await figureOfRun(
      await scriptedRun("run deadline=off; at 0.5; pause A; at 21; resume A; at 23"),
    );
    expect(outline(figure)).toEqual(
      expect.arrayContaining(["A writes 1, and 2 increments are lost.", "Cost: 2 updates were lost."]),
    );
    expect(textAlternative(figure, "en")).toMatch(/- counter: .*A writes 1/);
  });

  it("names a fault that has lasted from long before", async () => {
    const { figure } = await figureOfRun(await scriptedRun("run raft; at 1; split n1 n2; at 9; crash n5; at 12"));
    expect(figure.title).toContain("A crash of the leader and an earlier fault");
    expect(figure.captions[0]?.text).toContain("n1 and n2 were cut off already.");
    expect(textAlternative(figure, "en")).not.toContain("n3 and n4 are cut off");
  });

  it("blames a rolling restart's cost on the leader's turn, and two holders on the holder's pause", async () => {
    const paused = await figureOfRun(await scriptedRun("run; at 0.5; pause A; at 3; crash n1; at 20"));
    expect(paused.figure.captions[0]?.heading).toBe("A is paused.");
    expect((await figureOfRun(curedRun("run etcd", "rolling-restart"))).figure.title).toMatch(
      /^A crash of the leader stalled/,
    );
  });

  it("gives no all-clear while writes are under way", async () => {
    const { figure } = await figureOfRun(await scriptedRun(`${WRITER}; at 4; slow-disk n2 4; at 8`));
    expect(textAlternative(figure, "en")).not.toContain("No write failed");
    expect(figure.main.summary).toContain("a later cost would not show");
  });

  it("gives Redlock its TTL, and no timers of Raft", async () => {
    const { figure } = await figureOfRun(await scriptedRun("run program=redlock-published; at 1; pause A; at 12"));
    expect(textAlternative(figure, "en")).toMatch(/Lock, \d+.s TTL/);
    expect(figure.footer).not.toMatch(/heartbeat|PreVote/);
  });

  it("uses an author's labels", async () => {
    const run = await scriptedRun("run deadline=off; at 0.5; pause A; at 15; resume A; at 26");
    const { figure } = await figureOfRun({ ...run, story: { labels: { A: "billing", file: "invoice no." } } });
    expect(outline(figure)).toContain("billing resumes.");
    expect(textAlternative(figure, "en")).toMatch(/- billing: holds it.*- invoice no\.: /s);
  });
});

describe.each(INCIDENT_IDS)("the figure of the incident %s", (id) => {
  it.each(["run etcd", "run"])("has the costs of the page's table, for both runs (%s)", async (settings) => {
    const run = curedRun(settings, id);
    const { figure } = await figureOfRun(run);
    const failedIn = (panel: Figure["main"]) =>
      rowsOf(panel).reduce(
        (sum, row) => sum + (row.is === "writes" && row.kind === "failed-writes" ? row.times.length : 0),
        0,
      );
    const costs = run.view!.incident!.runs.map((staged) => costOfStaged(ALL_SYSTEMS, run.spec, staged));
    expect([failedIn(figure.main), failedIn(figure.compared!)]).toEqual(costs.map(({ failed }) => failed));
    expect(figure.main.stalls).toHaveLength(costs[0]!.stalls.length);
    expect(figure.compared!.name).toMatch(/^Cure: /);
    expectLegible(figureImage(STYLE, figure));
  });
});

it("compares a run with a branch that has no fault", async () => {
  const run = await scriptedRun(`${WRITER}; at 4; crash n2; at 15`);
  const futures = [{ commands: [], n: 0, at: 0 }];
  const { figure } = await figureOfRun({ ...run, futures, view: { compared: 0 } });
  expect(figure.compared).toMatchObject({ name: "Without the crash", stalls: [] });
  expect(rowsOf(figure.compared!).map(({ is }) => is)).toEqual(["lane", "heading", "writes"]);
});

it("lists only the kinds that it draws", async () => {
  const { figure } = await figureOfRun(await scriptedRun("run raft; at 1; crash n5; at 2"));
  const words = textsIn(figureImage(STYLE, figure)).map(({ text }) => text);
  expect(words).toEqual(expect.arrayContaining(["is down", "no write can commit"]));
  expect(words).toEqual(expect.not.arrayContaining(["waits for its disk"]));
});

describe("hard input", () => {
  it("nine members with long names keep them whole", async () => {
    const names = Array.from({ length: 9 }, (_, i) => `etcd-${i}.`.padEnd(63, "production.eu-central-1.internal."));
    const { figure } = await figureOfRun(
      await scriptedRun(
        `${WRITER} sites=3,3,3 names=${names.join()}; at 6; lose-site Frankfurt; lose-site Dublin; at 20`,
      ),
    );
    const svg = figureImage(STYLE, figure);
    expectLegible(svg);
    const drawn = textsIn(svg)
      .map(({ text }) => text)
      .join("");
    expect(names.filter((name) => !drawn.includes(name))).toEqual([]);
  });

  it("twelve long Chinese captions are drawn whole, and a thirteenth is refused", async () => {
    const run = await scriptedRun("run raft; at 1; crash n5; at 2");
    const captions = Array.from({ length: 13 }, (_, i) => ({
      at: 1 + i / 1_000,
      heading: "领导者".repeat(33),
      text: `${"<磁盘&变慢>".repeat(57)}${i % 10}`,
    }));
    const { figure } = await figureOfRun(
      { ...run, story: { title: "事故".repeat(50), captions: captions.slice(1) } },
      "zh-CN",
    );
    const svg = figureImage(drawStyleOf({ lang: "zh-CN", theme: "dark" }), figure);
    expectLegible(svg);
    expect(
      textsIn(svg)
        .map(({ text }) => text)
        .join(""),
    ).toContain(captions[12]!.text);
    await expect(figureOfRun({ ...run, story: { captions } })).rejects.toThrow(
      "at most 12 captions, and this story has 13. Remove 1",
    );
  });

  it("fifty clients leave six lanes, and the footer counts the others", async () => {
    const { figure } = await figureOfRun(await scriptedRun("run clients=50; at 6; pause A; at 18"));
    expect(figure.footer).toContain("44 more clients are not drawn.");
  });

  const FAULTS = [
    "crash N",
    "restart N",
    "pause N",
    "resume N",
    "stop N",
    "split N",
    "heal",
    "slow-disk N 2",
    "slow N M 2000",
    "lossy N M 60",
    "cut N M",
    "cut-one-way N M",
    "slow-network 900",
    "transfer N",
    "pause A",
    "resume A",
    "crash B",
    "cut A n1 n2 n3",
    "jump A 20",
  ];
  const SETTINGS = [
    WRITER,
    "run writer=on",
    "run deadline=off",
    "run raft",
    "run program=redis-token-published",
    "run program=zookeeper-mended",
    "run program=redlock-published",
  ];

  it.each(SETTINGS.flatMap((settings) => [1, 3, 20].map((count) => [settings, count] as const)))(
    "%s, with %i random faults, gives a valid story and a legible figure",
    async (settings, count) => {
      let seed = count + settings.length;
      const pick = <Item>(items: readonly Item[]): Item =>
        items[(seed = (seed * 48_271) % 2_147_483_647) % items.length]!;
      const unit = settings === "run raft" ? 0.2 : 1.5;
      const scripted = await ScriptedRun.of(`${settings}; at ${3 * unit}; pause n1`);
      for (let i = 1; i <= count; i += 1) {
        await scripted.do(`at ${(3 + i) * unit}`);
        const [n, m] = pick([
          ["n1", "n2"],
          ["n2", "n1"],
          ["n2", "n3"],
        ]);
        // A fault that does not fit the run's state is refused, and changes nothing.
        await scripted.do(pick(FAULTS).replace("N", n).replace("M", m)).catch(() => null);
      }
      await scripted.do(`at ${(count + 12) * unit}`);
      const run = { spec: scripted.spec, commands: scripted.run.commands, at: scripted.view.at };
      for (const lang of ["en", "zh-CN"] as const) {
        const { figure, story } = await figureOfRun(run, lang);
        expect([v.safeParse(AnnotationSchema, story).issues, misplacedTime(story, run.at)]).toEqual([undefined, null]);
        expectLegible(figureImage(drawStyleOf({ lang, theme: "light" }), figure));
      }
    },
  );
});

describe("as a story's view", () => {
  it("grows to the exported figure, with the cure's run, and keeps its size", async () => {
    const { run } = choiceFor(curedRun("run etcd", "lost-site"), "en");
    const made = await figureOfRun(curedRun("run etcd", "lost-site"));
    const bundle = await bundleOfRun({ ...run, story: { ...made.story, show: "figure" } }, computeInPage);
    if (!bundle.ok) throw new Error(JSON.stringify(bundle.problem));
    const { story, replay } = JSON.parse(JSON.stringify(bundle.value)) as typeof bundle.value;
    const chapter = layOut(story.script, 0, replay);
    expect(chapter.scenes.every(({ isFigure }) => isFigure)).toBe(true);
    const figure = figureIn(replay, chapter.scenes, undefined, "en")!;
    const [early, whole] = [figure.zero + SECOND, figure.to].map((at) => stageBlock(STYLE, figure, 700, at));
    expect(stageBlock(STYLE, figure, 1_000, figure.to).height).toBeLessThan(0.75 * whole!.height);
    expect(early!.height).toBe(whole!.height);
    expect(toMarkup(early!.draw(0))).not.toMatch(/is back|183 failed|leads term 2/);
    expect(toMarkup(whole!.draw(0))).toBe(toMarkup(stageBlock(STYLE, made.figure, 700, made.figure.to).draw(0)));
    expect(imageAt(clipOf(story.script, replay, chapter), chapter.to, { lang: "en", theme: "light" })).toContain(
      "Cure: Spread the members as 2+2+1",
    );
  });
});
