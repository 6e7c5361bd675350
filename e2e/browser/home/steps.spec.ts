/** On the home page, the numbered steps light up one by one. */
import type { Page } from "@playwright/test";
import { button, expect, test } from "../harness.ts";

// With a faster clock, a busy machine may draw no frame of a step.
test.use({ viewport: { width: 1366, height: 700 } });

/** Records each step that becomes the current one, and each picture in which a member and the steps disagree. */
async function watchSteps(page: Page) {
  return await page.evaluateHandle(() => {
    const seen = { steps: [] as string[], contradictions: [] as string[] };
    const look = () => {
      const current = document.querySelector("[data-chain] [data-state=now]");
      const number = current?.querySelector("[data-text]")?.textContent;
      const step = `${current?.parentElement?.dataset["chain"]} ${number}`;
      if (current && seen.steps.at(-1) !== step) seen.steps.push(step);
      const hasCandidate = document.querySelector("[data-member][aria-label*=': candidate']") !== null;
      if (hasCandidate !== ["election 3", "election 4"].includes(step)) seen.contradictions.push(step);
    };
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true });
    return seen;
  });
}

const stepsOf = (chain: string): string => [1, 2, 3, 4, 5].map((number) => `${chain} ${number}`).join();

test("through an election, a handover and an expiry", async ({ page }) => {
  await page.goto("/");
  const seen = await watchSteps(page);
  const steps = async () => (await seen.jsonValue()).steps.join();
  await button(page, "Crash the leader").click();
  await expect.poll(steps).toContain(stepsOf("election"));
  await expect.poll(steps).toContain(stepsOf("write"));
  await expect(page.getByRole("heading", { name: /^B holds the lock\./ })).toBeVisible();
  await button(page, "Pause the holder").click();
  await expect.poll(steps).toContain(stepsOf("expiry"));
  expect((await seen.jsonValue()).contradictions).toEqual([]);
});
