/** Links of runs so long that their replay takes a while: the first moments are usable while the rest loads. */
import { SUBJECT_SPECS } from "../../../app/playback/live/subjects.ts";
import { encodeLink } from "../../../app/shared/link/link.ts";
import { runFileOf, type RunRecording, SECOND } from "../../../engine/index.ts";
import { Run } from "../../../engine/run/run.ts";
import { expectLoadedHash, leader, virtualTime } from "../cluster.ts";
import { expect, test } from "../harness.ts";

async function addressOf(recording: RunRecording): Promise<string> {
  const link = await encodeLink(recording);
  if (!link.ok) throw new Error(link.problem.why);
  return `/?sandbox=raft#${link.value}`;
}

test("a long run can be used and cancelled while it loads, from its story's page on; another link then loads fully", async ({
  page,
}) => {
  // This run takes minutes to load, so its last event and its hash are never checked.
  const far = { n: 50_000_000, at: 86_000 * SECOND, hash: "0".repeat(16) };
  const buffer = Buffer.from(runFileOf({ spec: SUBJECT_SPECS.raft, commands: [], ...far }));
  const cancel = page.getByRole("button", { name: "Cancel" });
  await page.goto("/?play#story-file");
  await page
    .locator("input[type=file]")
    .setInputFiles({ name: "far.lockstep.json", mimeType: "application/json", buffer });
  await expect(page.getByText(/^[1-9][\d,.]* s of 86,000 s$/)).toBeVisible();
  await cancel.click();
  await expect(page.getByRole("alert")).toContainText(/stopped at [1-9][\d,.]* s of 86,000 s/);
  await page.getByRole("button", { name: "Open in the sandbox" }).click();

  const progress = page.getByRole("progressbar", { name: "Loading up to 86,000 s" });
  const loaded = async (): Promise<number> => Number(await progress.getAttribute("value"));
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0);
  await page.getByRole("slider").press("End");
  await expect(leader(page)).toHaveCount(1);
  await page.getByRole("button", { name: "Step forward: event" }).click();
  await expect.poll(loaded).toBeGreaterThan(await loaded());
  // On a phone the stage is taller than the screen.
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(progress).toBeInViewport({ ratio: 1 });
  await expect(cancel).toBeInViewport({ ratio: 1 });
  await cancel.click();
  await expect(progress).toHaveCount(0);
  await expect(page.getByText(/^Loading stopped at [1-9][\d,.]* s of 86,000.0 s/)).toBeVisible();
  await page.getByRole("slider").press("Home");
  await expect.poll(() => virtualTime(page)).toBe(0);

  const run = new Run(SUBJECT_SPECS.raft);
  await run.advance(2_000 * SECOND);
  const { n, at } = run.position;
  await page.goto(await addressOf({ spec: run.spec, commands: [], n, at, hash: run.hash }));
  await expect.poll(() => virtualTime(page)).toBe(2_000);
  await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
  await expectLoadedHash(page, run.hash);
});
