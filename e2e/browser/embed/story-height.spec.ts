/** A story's embed in an article's column: its height, the place of its caption, and the controls that its options allow. */
import { deflateRawSync } from "node:zlib";
import { LEGEND_HEIGHTS } from "../../../app/views/picture/faces/legend.ts";
import { expectCleanLayout } from "../layout/check.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { unpack } from "../../stored/page-facts.mjs";
import { expect, test } from "./host.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const TEXT = "The followers hear no heartbeat, so their timers run down, and the first to reach zero asks for votes.";

for (const width of [640, 800])
  test(`a user's story of the picture is at most 680 px high in a column of ${width} px`, {
    tag: width === 640 ? [] : "@long",
  }, async ({ page, hosts }) => {
    const story = {
      title: "Our outage",
      show: "stack",
      captions: [2.5, 4].map((at) => ({ at, heading: "No leader.", text: TEXT })),
    };
    const run = unpack(`#${await linkAfter("run; at 2; crash n1; at 6")}`);
    const link = deflateRawSync(JSON.stringify({ ...run, story })).toString("base64url");
    await page.goto(
      hosts.page(`<script src="${hosts.site}lockstep.js"></script>
        <div style="width:${width}px"><lockstep-story s="1.${link}"></lockstep-story></div>`),
    );
    const frame = page.frameLocator("iframe");
    const height = async () => (await page.locator("iframe").boundingBox())!.height;
    await expect.poll(height).toBeGreaterThan(600);
    await frame.getByRole("button", { name: /^Play/ }).click();
    await frame.getByRole("slider").press("End");
    await frame.getByRole("button", { name: "Previous scene" }).click();
    await expectCleanLayout(page, "own story", page.frames()[1]);
    expect(await height()).toBeLessThanOrEqual(680);
    const caption = (await frame.getByText(TEXT).boundingBox())!;
    const picture = (await frame.locator("[data-story-stack] > :last-child").boundingBox())!;
    // Only the two rows of the steps stand between them.
    expect(Math.abs(picture.y - LEGEND_HEIGHTS[2] - caption.y - caption.height)).toBeLessThan(12);
    await expect(frame.locator("[data-story-stack] > :last-child")).toHaveCSS("scale", "1");
  });

test("show and act choose a story's controls", async ({ page, hosts }) => {
  const frame = page.frameLocator("iframe");
  const parts = {
    play: frame.getByRole("button", { name: "Play", exact: true }),
    steps: frame.getByRole("button", { name: "Next scene" }),
    speed: frame.getByRole("combobox", { name: "Speed" }),
    timeline: frame.getByRole("slider"),
    faults: frame.getByRole("group", { name: "Faults" }),
  };
  for (const [options, shown] of Object.entries({
    "act=all": "play steps speed timeline faults",
    "act=play": "play steps speed timeline",
    "act=none": "",
    "show=play,timeline": "play timeline faults",
    "show=steps,transport&act=play": "steps speed",
  })) {
    await page.goto(hosts.page(hosts.frame(`story=minority&start=still&${options}`)));
    await expect(frame.locator("main:not([data-act=poster])")).toBeVisible();
    for (const [name, part] of Object.entries(parts))
      await expect(part, `${name} with ${options}`).toHaveCount(Number(shown.includes(name)));
  }
});
