import { describe, expect, it } from "vitest";
import { specOf } from "../../../../app/playback/live/open-url.ts";
import { replayOf } from "../../../../scripts/test/replays.ts";
import { INCIDENT_IDS } from "../../../incidents/incident.ts";
import { stageIncident } from "../../../incidents/stage.ts";
import { ALL_SYSTEMS } from "../../../run/systems.ts";
import { layOut } from "../../chapter.ts";
import { timeScaleOf } from "../../pace.ts";
import { runPlot } from "../../run-plot.ts";
import { plotOf } from "../../story.ts";
import { lengthOf } from "../../time-scale.ts";
import { RUNNING_STORIES } from "./index.ts";

/** The numbers in a sentence, without those of names such as n2, and of releases. */
const numbersIn = (text: string) => new Set(text.match(/(?<![\w.])\d+(?:\.\d+)?/g)?.map(Number));

const numbersOf = (value: unknown): number[] =>
  typeof value === "number" ? [value] : typeof value === "object" ? Object.values(value ?? {}).flatMap(numbersOf) : [];

describe.each(RUNNING_STORIES.map((story, i) => [story.id, story, INCIDENT_IDS[i]!] as const))("%s", (_, story, id) => {
  const { scenes } = story.script;

  it("plays the runs of its incident on the etcd page", () => {
    const page = specOf({ sandbox: "etcd", services: true }, 7);
    const played = ["", "cure"].map((branch) => {
      const plot = plotOf(story, branch);
      const { commands } = runPlot(ALL_SYSTEMS, plot, []);
      return { ...plot.spec, commands };
    });
    const staged = stageIncident(ALL_SYSTEMS, id, page).runs;
    expect(played).toEqual(staged.map(({ config, commands }) => ({ seed: page.seed, config, commands })));
  });

  it("claims every number of its captions, and has the same numbers in Chinese", () => {
    for (const { title, text, claims } of scenes) {
      const stated = numbersIn(`${title[0]} ${text[0]}`);
      const claimed = numbersOf(claims).flatMap((number) => [number, number / 1_000]);
      expect(
        [...stated].filter((number) => !claimed.includes(number)),
        title[0],
      ).toEqual([]);
      expect(numbersIn(`${title[1]} ${text[1]}`), title[0]).toEqual(stated);
    }
  });

  it("asks one question, ends on the figure of both runs, and plays within two minutes", () => {
    const chapters = scenes.flatMap(({ chapter, branch }, i) =>
      i === 0 || chapter ? layOut(story.script, i, replayOf(plotOf(story, branch))) : [],
    );
    expect(chapters.flatMap((chapter) => chapter.scenes).filter(({ ask }) => ask)).toHaveLength(1);
    expect(chapters.at(-1)!.scenes).toMatchObject([{ isFigure: true }]);
    expect(replayOf(plotOf(story, "figure")).figure?.compared?.name[0]).toMatch(/^Cure: /);
    const seconds = chapters.map((chapter) => lengthOf(timeScaleOf(chapter, story.script.speed, { asks: true })));
    expect(seconds.reduce((sum, one) => sum + one)).toBeLessThan(120);
  });
});
