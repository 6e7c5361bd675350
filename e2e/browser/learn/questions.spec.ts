/** The common questions and the sliders on Learn, and the way from there to the cases. */
import { QUESTIONS } from "../../../engine/api/catalogue.ts";
import { FAST } from "../clock.ts";
import { expect, test } from "../harness.ts";

const UNRELATED = [
  "what is the minimum lease for an apartment",
  "why does my kafka leader crash",
  "who wins if the presidential election is a tie",
  "how do I read old revisions in etcd",
  "租房的租约最短多久",
];

test.describe(() => {
  test.use({ frameClock: FAST });

  test("under a path prefix, a typed question leads to its answer and its run", async ({ page, prefixed }) => {
    await page.goto(`${prefixed}stories/`);
    const answer = page.locator(".rows [data-answers]");
    await page.getByRole("searchbox").fill("my write timed out, was it applied?");
    await expect(answer).toContainText("the outcome is unknown");
    await answer.getByRole("link").click();
    await expect(page).toHaveURL(`${prefixed}question/unacknowledged-write/`);
    await expect(page.locator('meta[property="og:description"]')).toHaveAttribute("content", /^Yes: if the leader/);
    const run = page.frameLocator("iframe");
    await expect(run.getByText("n1 replicates “x”, and crashes.").first()).toBeVisible();
    await run.getByRole("button", { name: /^Play/ }).click();
    await expect(run.getByText("The next leader commits it.").first()).toBeVisible();
  });
});

test("each question gets its own answer in both languages, and an unrelated one gets none", async ({ page }) => {
  await page.goto("/stories/");
  const answersTo = async (query: string) => {
    await page.getByRole("searchbox").fill(query);
    return page.locator("[data-answers]").evaluateAll((rows) => rows.map((row) => row.getAttribute("data-id")));
  };
  for (const { id, title } of QUESTIONS)
    for (const query of title) expect.soft(await answersTo(query), query).toEqual([`question/${id}`]);
  for (const query of UNRELATED) expect.soft(await answersTo(query), query).toEqual([]);
  expect(await answersTo("would my boss approve of redlock")).toEqual([]);
  await expect(page.locator('.rows [data-id="question/redlock"]')).toBeVisible();
});

test("Learn links to the sliders, and its old anchors lead to the cases", async ({ page, prefixed }) => {
  await page.goto(`${prefixed}stories/`);
  await page.getByRole("link", { name: /^How long a pause is too long/ }).click();
  await expect(page).toHaveURL(/\/a\/b\/\?control=pause/);
  await page.goto(`${prefixed}stories/?lang=zh-CN#redlock`);
  await expect(page).toHaveURL(`${prefixed}cases/?lang=zh-CN#redlock`);
  await expect(page.locator("#redlock .row").first()).toBeVisible();
});
