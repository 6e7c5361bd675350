/** An embedded challenge waits for its player, and shows only a "Best known" that it has checked. */
import type { FrameLocator } from "@playwright/test";
import { storedText } from "../../stored/stored.ts";
import { expect, test } from "./host.ts";

/** Had the run started by itself, the move would come later than 0 s. */
async function expectWaiting(frame: FrameLocator): Promise<void> {
  await frame.getByRole("button", { name: /^Isolate…/ }).press("Enter");
  await frame.getByRole("button", { name: "Isolate n3" }).press("Enter");
  await expect(frame.getByText("1 of 3 used")).toBeVisible();
  await expect(frame.locator("[aria-busy=true]")).toHaveCount(0);
  await expect(frame.getByRole("timer")).toHaveText("0.000 s");
}

test("a challenge waits on its reveal.js slide, and the clicker moves past it", async ({ page, hosts }) => {
  const reveal = `${hosts.examples}deck/reveal/reveal`;
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(
    hosts.page(`<link rel="stylesheet" href="${reveal}.css">
      <div class="reveal"><div class="slides">
        <section data-lockstep="challenge=lose-a-write"><script src="${hosts.site}lockstep-reveal.js"></script></section>
        <section>After</section>
      </div></div>
      <script src="${reveal}.js"></script><script>Reveal.initialize({ transition: "none" })</script>`),
  );
  const frame = page.frameLocator("iframe");
  await expect(page.locator("iframe")).toHaveJSProperty("clientWidth", 1041);
  await expect(frame.getByRole("button", { name: "Start again" })).toBeInViewport({ ratio: 0.99 });
  await expectWaiting(frame);
  await page.keyboard.press("PageDown");
  await expect(page.locator("section.present")).toHaveText("After");
});

test("a challenge with keys=slide waits, and leaves the clicker to the deck", async ({ page, hosts }) => {
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script>
      <script>document.onkeydown = ({ key }) => (document.title += " " + key)</script>
      <lockstep-story challenge="lose-a-write" size="talk" keys="slide" start="still"></lockstep-story>`),
  );
  await expectWaiting(page.frameLocator("iframe"));
  for (const title of ["Host PageDown", "Host PageDown PageDown"]) {
    await page.keyboard.press("PageDown");
    await expect(page).toHaveTitle(title);
  }
});

for (const start of ["visible", "now"] as const)
  test(`a challenge waits with start=${start}`, { tag: start === "visible" ? [] : "@long" }, async ({
    page,
    hosts,
  }) => {
    await hosts.mount(page, { challenge: "lose-a-write", start });
    await expectWaiting(page.frameLocator("iframe"));
  });

for (const works of [true, false])
  test(`a file's solution that ${works ? "works is" : "fails is not"} the best known`, {
    tag: !works ? [] : "@long",
  }, async ({ page, hosts }) => {
    const file = JSON.parse(storedText("challenges/lose-a-write.json")) as { readonly solution: readonly object[] };
    hosts.file("mine.json", JSON.stringify(works ? file : { ...file, solution: file.solution.slice(0, 1) }));
    await hosts.mount(page, { src: "mine.json" });
    const frame = page.frameLocator("iframe");
    await expect(frame.getByRole("timer")).toHaveText("0.000 s");
    await expect(frame.getByText("Best known")).toHaveCount(works ? 1 : 0);
  });
