/** Links of runs so long that their replay takes a while: the page shows the run on its way, and can be left there. */
import { SUBJECT_SPECS } from "../app/playback/live/subjects.ts";
import { encodeLink } from "../app/shared/link/link.ts";
import { type RunRecording, SECOND } from "../engine/index.ts";
import { Run } from "../engine/scenario/run.ts";
import { hashIn, leader, shareLink, virtualTime } from "./cluster.ts";
import { expect, test } from "./harness.ts";

async function addressOf(recording: RunRecording): Promise<string> {
  const link = await encodeLink(recording);
  if (!link.ok) throw new Error(link.problem.why);
  return `/#${link.value}`;
}

test("a long run shows progress towards its link's position and can be stopped there; another link then loads fully", async ({
  page,
}) => {
  // Nobody waits until it is there, so nobody needs to know how it ends.
  const far = { n: 2_000_000, at: 30_000 * SECOND, hash: "0".repeat(16) };
  await page.goto(await addressOf({ spec: SUBJECT_SPECS.etcd, commands: [], ...far }));
  const progress = page.getByRole("progressbar", { name: "Replaying to 30,000 s" });
  await expect(progress).toBeVisible();
  await expect(leader(page)).toHaveCount(1);
  await page.getByRole("button", { name: "Stop here" }).click();
  await expect(progress).toHaveCount(0);
  await expect(page.getByRole("button", { name: "Step forward: event" })).toBeEnabled();
  expect(await virtualTime(page)).toBeLessThan(30_000);

  const run = new Run(SUBJECT_SPECS.raft);
  await run.advance(2_000 * SECOND);
  const { n, at } = run.position;
  await page.goto(await addressOf({ spec: run.spec, commands: [], n, at, hash: run.hash }));
  await expect.poll(() => virtualTime(page)).toBe(2_000);
  await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
  expect(hashIn(await shareLink(page))).toBe(run.hash);
});
