/** The reader's own run: its scenes, its split, its code, and the places that links name. */
import { encodeLink } from "../../../app/shared/link/link.ts";
import { SUBJECT_SPECS } from "../../../app/playback/live/subjects.ts";
import { leader, member, openCluster, openPanel, pause, virtualTime, withoutQuorum } from "../cluster.ts";
import { expect, press, test } from "../harness.ts";

test("a crash is narrated and announced; a scene seeks to its time; a disabled rule is struck out in the code", async ({
  page,
}) => {
  await openCluster(page);
  await openPanel(page, "Scenes");
  // At a known instant, so that the same election follows each time.
  await press(page, /^2 n5 leads term 1\./);
  await expect.poll(() => virtualTime(page)).toBe(0.214);
  await member(page, "n5").click();
  await press(page, "Play");
  await expect(page.locator("[data-announcements]")).toHaveText(/n[1-4] leads term 2\.$/);
  await press(page, /^3 You crashed n5\./);
  await expect(leader(page)).toHaveCount(0);
  await expect(page.getByRole("button", { name: "What if n5 had not crashed?" })).toBeVisible();
  await expect(page.locator("[data-panel=scenes]").getByRole("link").first()).toHaveAttribute(
    "href",
    /\/story\/crash-the-leader\//,
  );

  await openPanel(page, "Raft");
  await page.getByRole("checkbox", { name: "wait until quorum(acks)" }).click();
  await expect(page.getByRole("note")).toContainText("Commit without a quorum");
});

test("on a phone the cluster is split into two sides, and reconnected", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openCluster(page);
  await pause(page);
  await expect(page.getByRole("button", { name: "Crash the leader" })).toBeInViewport();
  await press(page, "More controls");
  await press(page, "Partition…");
  await press(page, "Partition");
  const sides = page.getByText("partition 3 | 2");
  await expect(sides).toBeVisible();
  await expect(withoutQuorum(page)).toHaveCount(2);
  await press(page, "Heal");
  await expect(sides).toHaveCount(0);
  await expect(withoutQuorum(page)).toHaveCount(0);
});

test("a put has four scenes under the console, and a link that names a panel opens it in its tab", async ({ page }) => {
  const link = await encodeLink({
    spec: SUBJECT_SPECS.etcd,
    commands: [],
    at: 0,
    n: 0,
    hash: "0".repeat(16),
    view: { speed: 1, tab: "storage" },
  });
  await page.goto(`/#${link.ok ? link.value : ""}`);
  await expect(page.getByRole("button", { name: "Storage", expanded: true })).toBeInViewport();
  await press(page, "Play");
  await expect(leader(page)).toHaveCount(1);
  await openPanel(page, "Console");
  await page.locator("[data-menu=try] > summary").click();
  await press(page, "put greeting hello");
  await page.getByText("Follow your last request").click();
  const life = page.getByRole("list", { name: "Your last request" }).getByRole("button");
  await expect(life).toHaveText([
    /etcdctl asks n\d: put greeting=hello/,
    /appends the put to its log|forwards the put to n\d/,
    /The put is committed/,
    /answers: OK/,
  ]);
  await life.nth(1).click();
  await expect(page.getByRole("heading", { name: /(?:appends|forwards) the put/ })).toBeVisible();
});
