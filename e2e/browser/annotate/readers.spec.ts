/** How a user's own story is laid out for its readers. */
import { linkAfter } from "../../fixtures/states.ts";
import { storyLink } from "../embed/stories.ts";
import { expect, test } from "../harness.ts";

test.use({ viewport: { width: 1_280, height: 720 }, reducedMotion: "reduce" });

const heading = "The leader crashes while client A holds the lock, and nobody notices it for quite a long while";
const text = "The lease is renewed through a follower, which forwards the request to the leader. ".repeat(5);
const LINK = storyLink("e8-lock-etcd-mutex", {
  title: "Our outage",
  show: "stack",
  captions: [225, 400].map((length, i) => ({ at: i + 1, heading, text: text.slice(0, length) })),
});

test("a slide keeps the whole stack above a long caption", async ({ page }) => {
  await page.goto(`/?present#s=${LINK}`);
  const slide = page.getByRole("main");
  await expect(slide).toHaveAttribute("data-stands", "start");
  for (const stop of ["1", "2"]) {
    await page.keyboard.press("PageDown");
    await expect(slide).toHaveAttribute("data-stands", stop);
    const caption = (await slide.getByText("The lease is renewed").boundingBox())!;
    const bottom = () => page.locator("[data-picture]").evaluate((one) => one.getBoundingClientRect().bottom);
    await expect.poll(bottom).toBeLessThanOrEqual(caption.y);
    await expect(page.locator("[data-folded]")).toHaveCount(0);
  }
});

test("the corner shows the title only while the headline does not", async ({ page }) => {
  await page.goto(`/?play#s=${LINK}`);
  const [corner, headline] = [page.getByRole("heading", { level: 1 }), page.locator("[data-scene] h2")];
  await expect(corner).toHaveText("Our outage");
  await expect(headline).toHaveText("Our outage");
  await expect(corner).toHaveCSS("clip-path", "inset(50%)");
  await page.getByRole("button", { name: /^Next/ }).click();
  await expect(headline).toHaveText(heading);
  await expect(corner).toHaveCSS("clip-path", "none");
});

test("a slide and the editor's preview have the steps of the picture's numbers", async ({ page }) => {
  const story = { show: "stack", captions: [{ at: 4.5, heading: "Written" }] } as const;
  const link = await linkAfter("run etcd services=off; at 4; type put a 1; at 5", undefined, story);
  const steps = page.getByRole("list", { name: "Steps" });
  await page.goto(`/?annotate#${link}`);
  await expect(steps).toContainText("a majority commits");
  await page.goto(`/?present#${link}`);
  await expect(page.locator("[data-stands]")).toBeVisible();
  await page.keyboard.press("ArrowRight");
  await expect(steps).toContainText("a majority commits", { timeout: 20_000 });
});
