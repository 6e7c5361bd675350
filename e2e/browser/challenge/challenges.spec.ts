/** Challenges on the site and in embeds, played as their hints say. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AxeBuilder } from "@axe-core/playwright";
import { type FrameLocator, mergeTests, type Page } from "@playwright/test";
import { packLink, unpackLink } from "../../../app/shared/link/link.ts";
import { revisionsOf } from "../../../engine/api/challenge.ts";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { FAST } from "../clock.ts";
import { member } from "../cluster.ts";
import { eventsOf, expect, serveFolder, test as withHosts } from "../embed/host.ts";
import { button } from "../harness.ts";
import { chooseInMenu, openMenu } from "../header.ts";
import { test as withPackage } from "../installed.ts";
import { variantOf } from "../tiers.ts";

const test = mergeTests(withHosts, withPackage);
type Place = Page | FrameLocator;

const fileOf = (id: string): Record<string, unknown> =>
  JSON.parse(readFileSync(new URL(`../../../engine/story/challenge/course/${id}.json`, import.meta.url), "utf8"));
const upload = (json: object) => ({
  name: "a.json",
  mimeType: "application/json",
  buffer: Buffer.from(JSON.stringify(json)),
});
const region = (place: Place, name: string) => place.getByRole("region", { name, exact: true });
const expectAccessible = async (page: Page) =>
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

async function linkOf(body: object): Promise<string> {
  const link = await packLink(body);
  return link.ok ? `#${link.value}` : "";
}

async function act(place: Place, verb: string, target?: string, how: "click" | "tap" = "click"): Promise<void> {
  const press = (name: RegExp) => region(place, "Actions").getByRole("button", { name })[how]();
  await press(new RegExp(`^${verb}`));
  if (target !== undefined) await press(new RegExp(`^${verb} ${target}$`));
  await expect(place.locator("[aria-busy=true]")).toHaveCount(0);
}

async function stepUntil(place: Place, text: string | RegExp): Promise<void> {
  await expect(async () => {
    await button(place, "Step forward").click();
    await expect(region(place, "Goal").or(place.getByRole("status")).filter({ hasText: text })).toBeVisible({
      timeout: 50,
    });
  }).toPass({ intervals: [0] });
}

test.use({ frameClock: FAST });

test("a write is lost step by step, a rewind clears the goals, and anyone can verify the link", async ({
  page,
  browser,
}) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await page.goto("/stories/");
  await page.locator(".all-steps").first().click();
  await page.getByRole("link", { name: "Lose a committed write" }).click();
  await expect(button(page, "Start again")).toBeInViewport({ ratio: 1 });
  await expect(button(page, /^Reconnect Nothing is isolated/)).toBeDisabled();
  await act(page, "Isolate", "n3");
  await act(page, "Write to", "n1");
  await stepUntil(page, "n1 committed x=1 in term 1");
  await act(page, "Reconnect");
  await act(page, "Isolate", "n1");
  await page.reload();
  await expect(region(page, "Faults")).toContainText(/2 of 3 used.*Isolate n3.*Isolate n1/);
  await act(page, "Start an election on", "n3");
  await button(page, "Play").click();
  await expect(region(page, "Solved")).toContainText("with 2 faults");
  await expect(page.getByText("Violated: Every later leader has all committed entries")).toBeVisible();
  await expectAccessible(page);
  await button(page, "Link to this solution").click();
  const link = await page.getByRole("textbox", { name: "Link to this solution" }).inputValue();
  await page.keyboard.press("Escape");
  await button(page, "Step back").click();
  await expect(region(page, "Goal")).toContainText("2 of 3 reached");
  await page.getByRole("link", { name: "Back to the course" }).click();
  await expect(page.locator(".course li[data-is=done]")).toContainText("Lose a committed write");

  const teacher = await browser.newPage();
  await teacher.goto(link);
  await expect(teacher.getByRole("alert")).toContainText("is accepted");
  expect(await teacher.evaluate(() => localStorage.getItem("lockstep.progress"))).toBeNull();
  await teacher.close();
});

test("the first challenge works by keyboard, and the budget holds on the stage too", async ({ page }) => {
  await page.goto("/?challenge=leaderless");
  await button(page, /^Crash…/).focus();
  for (const count of [1, 2, 3]) {
    await page.keyboard.press("Enter");
    await expect(button(page, `Crash n${count}`)).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(region(page, "Faults")).toContainText(`${count} of 3 used`);
  }
  await expect(button(page, "Crash… No faults left")).toBeFocused();
  await member(page, "n4").click();
  await expect(page.getByRole("status").filter({ hasText: "No faults left" })).toBeVisible();
  await member(page, "n1").click();
  await expect(page.getByText("This challenge does not offer that action")).toBeVisible();
  await expectAccessible(page);
  await page.getByRole("slider").press("End");
  await button(page, /^Next (lesson|challenge):/).press("Enter");
  await expect(page).toHaveURL(/story=split-vote/);
});

test.describe("by touch, on a phone", () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 740 }, colorScheme: "dark" });

  test("an update is lost", variantOf("a write is lost step by step"), async ({ page }) => {
    await page.goto("/?challenge=lose-an-update");
    await stepUntil(page, "A reads 0");
    await act(page, "Pause", "A", "tap");
    await stepUntil(page, "B writes 1");
    await act(page, "Resume", "A", "tap");
    await button(page, "Play").tap();
    await expect(region(page, "Goal")).toContainText("A wrote 1, but it should be 2");
    expect(await page.getByRole("main").evaluate(({ scrollWidth }) => scrollWidth)).toBe(360);
    await expectAccessible(page);
  });
});

const crashes = (count: number) => Array.from({ length: count }, (_, i) => ({ at: 0, do: "crash", on: `n${i + 1}` }));
const progressOf = (page: Page) => page.evaluate(() => localStorage.getItem("lockstep.progress"));
const textIn = (page: Page, name: string) => page.getByRole("textbox", { name }).inputValue();

async function openFile(page: Page, file: object): Promise<void> {
  await page.goto("/?challenge");
  await page.locator("[type=file]").setInputFiles(upload(file));
}

async function savedBy(page: Page, click: () => Promise<void>): Promise<object> {
  const [download] = await Promise.all([page.waitForEvent("download"), click()]);
  return JSON.parse(readFileSync(await download.path(), "utf8"));
}

async function crashAndFinish(page: Page, ...members: string[]): Promise<void> {
  for (const member of members) await act(page, "Crash", member);
  await page.getByRole("slider").press("End");
}

async function showSolution(page: Page, id: string): Promise<void> {
  for (const _ of fileOf(id)["hints"] as unknown[]) {
    await expect(button(page, "Show the solution")).toHaveCount(0);
    await button(page, /^(Hint|Next hint)$/).click();
  }
  await button(page, "Show the solution").click();
}

async function typeProgram(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox", { name: "The lock program" }).press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await button(page, "Check my fix").click();
}

test("an author replaces a failing solution by playing, and hands out nothing that contains it", async ({
  page,
  context,
}) => {
  const handout = { ...fileOf("leaderless"), title: "<b>Mine</b>", solution: undefined };
  await page.goto("/?challenge=<i>");
  await expect(page.getByRole("alert")).toHaveText("There is no challenge named “<i>”.");
  await page.locator("[type=file]").setInputFiles(upload({ ...handout, faults: -1 }));
  await expect(page.getByRole("alert")).toContainText("invalid value at faults");
  await page.locator("[type=file]").setInputFiles(upload({ ...handout, solution: crashes(1) }));
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("<b>Mine</b>");
  await expect(page.getByRole("alert")).toContainText(/Your solution fails.*does not reach the goal/);
  await expect(region(page, "Faults")).not.toContainText("Best known: 1");
  await button(page, "Start again").click();
  await crashAndFinish(page, "n3", "n4", "n5");
  await button(page, "Record as my solution").click();
  await expect(region(page, "Faults")).toContainText("Best known: 3");
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("Your solution works");
  await expectAccessible(page);
  const own = await savedBy(page, () => button(page, "Save with my solution").click());
  expect(own).toMatchObject({ ...handout, solution: [{ on: "n3" }, { on: "n4" }, { on: "n5" }] });
  expect(await savedBy(page, () => button(page, "Save for the class").click())).toEqual(handout);
  const link = page.url();
  const { hash } = new URL(link);
  expect(unpackLink(link)).toEqual({ ok: true, value: { challenge: handout } });
  await expect(region(page, "For the author").getByRole("link")).toHaveAttribute("href", link.replace("?", "?mark&"));
  await button(page, "Share").click();
  expect(await textIn(page, "Link to this challenge")).toBe(link);
  await page.getByRole("dialog").getByRole("button", { name: "Embed" }).click();
  await page.getByRole("radio", { name: "the code" }).check();
  await expect.poll(() => textIn(page, "Code to paste")).toContain(`s="${hash.slice("#s=".length)}"`);
  await expect(page.getByText("Link to this solution")).toHaveCount(0);

  // Links from earlier releases contain the solution.
  const student = await context.newPage();
  await student.goto(`/?challenge${await linkOf({ challenge: own })}`);
  await expect(student).toHaveURL(link);
  await expect(student.getByTitle("Fingerprint")).toHaveText(await page.getByTitle("Fingerprint").innerText());
  await crashAndFinish(student, "n1", "n2", "n3");
  expect(await savedBy(student, () => chooseInMenu(student, "Save this challenge’s file"))).toEqual(handout);
  await button(student, "Link to this solution").click();
  await expect(student.getByText(/For the author|I wrote this|my solution/)).toHaveCount(0);
  expect(unpackLink(await textIn(student, "Link to this solution"))).toEqual({
    ok: true,
    value: { challenge: handout, answer: expect.any(Array), engine: ENGINE_VERSION },
  });
  await student.keyboard.press("Escape");
  await button(student, "Continue with the solution saved in this browser").click();
  await expect(student.getByRole("alert")).toContainText("Your solution works");
});

test("moves and typed code survive their tab", async ({ page, context }) => {
  const program = (tab: Page) => tab.getByRole("textbox", { name: "The lock program" });
  await page.goto("/?challenge=leaderless");
  await act(page, "Crash", "n2");
  await page.goto("/?challenge=no-expiry");
  await program(page).press("ControlOrMeta+Home");
  await page.keyboard.insertText("// Half done\n");
  await expect(program(page)).toContainText("// Half done");
  await page.close();

  const next = await context.newPage();
  await next.goto("/?challenge=no-expiry");
  await expect(program(next)).toContainText("// Half done");
  await next.goto("/?challenge=leaderless");
  await expect(region(next, "Faults")).toContainText("0 of 3");
  await button(next, "Continue an earlier attempt").click();
  await expect(region(next, "Faults")).toContainText(/1 of 3.*Crash n2/);
  await expect(button(next, "Continue an earlier attempt")).toHaveCount(0);
});

test(
  "an author records a program, and is told when one fails",
  variantOf("an author replaces a failing solution"),
  async ({ page }) => {
    test.slow();
    const file = fileOf("no-expiry");
    await openFile(page, { ...file, solution: file["program"] });
    await expect(region(page, "For the author")).toContainText("Your solution fails");
    await openFile(page, { ...file, solution: undefined });
    await button(page, "I wrote this challenge").click();
    await typeProgram(page, (file["solution"] as string[]).join("\n"));
    await button(page, "Record as my solution").click();
    await expect(region(page, "For the author")).toContainText("Your solution works");
    expect(await savedBy(page, () => button(page, "Save with my solution").click())).toEqual(file);
  },
);

test("the course's solution never counts, and leaves the player's attempt alone", async ({ page }) => {
  await page.goto("/?challenge=leaderless");
  await act(page, "Crash", "n4");
  await showSolution(page, "leaderless");
  await expect(button(page, "Pause").or(region(page, "The course’s solution"))).toBeVisible();
  await page.getByRole("slider").press("End");
  await expect(region(page, "The course’s solution")).toBeVisible();
  await button(page, "Undo").click();
  await expect(region(page, "Actions")).toBeVisible();
  await button(page, "Step forward").click();
  await crashAndFinish(page, "n5");
  await expect(region(page, "The course’s solution")).toBeVisible();
  await expect(button(page, "Link to this solution")).toHaveCount(0);
  await button(page, "Start again").click();
  await expect(page.getByRole("alert")).toHaveCount(0);
  await expect(region(page, "Faults")).toContainText("0 of 3 used");
  expect(await progressOf(page)).toBeNull();
  await button(page, "Back to my own attempt").click();
  await expect(region(page, "Faults")).toContainText(/1 of 3 used.*Crash n4/);
  await crashAndFinish(page, "n1", "n2");
  await expect(button(page, "Link to this solution")).toBeVisible();
  expect(await progressOf(page)).toContain("leaderless");
});

test(
  "the course's fix does not count when it is checked again",
  variantOf("the course's solution never counts"),
  async ({ page }) => {
    test.slow();
    await page.goto("/?challenge=no-expiry");
    const editor = page.getByRole("textbox", { name: "The lock program" });
    const start = (await editor.textContent()) ?? "";
    await typeProgram(page, "// Mine");
    await showSolution(page, "no-expiry");
    await expect(region(page, "The course’s solution")).toBeVisible();
    await button(page, "Check my fix").click();
    await expect(region(page, "The course’s solution")).toBeVisible();
    await expect(button(page, "Link to this solution")).toHaveCount(0);
    await button(page, "Start again").click();
    await editor.press("ControlOrMeta+z");
    await expect(editor).toHaveText(start);
    expect(await progressOf(page)).toBeNull();
    await page.reload();
    await expect(editor).toHaveText("// Mine");
  },
);

for (const id of "leaderless lose-a-write two-leaders stage-figure-8 read-too-early old-value outlive-the-ttl".split(
  " ",
))
  test(`${id} plays to its goals in the picture`, {
    tag: ["stage-figure-8", "outlive-the-ttl"].includes(id) ? [] : "@long",
  }, async ({ page }) => {
    await page.goto(`/?challenge=${id}`);
    await showSolution(page, id);
    await expect(button(page, "Pause").or(region(page, "The course’s solution"))).toBeVisible();
    await page.getByRole("slider").press("End");
    await expect(region(page, "The course’s solution")).toBeVisible();
    await expect(page.locator("[data-picture] [data-log=n1]")).toBeAttached();
  });

test(
  "each member shows its own value, and the stale one answers a serializable read",
  variantOf("a challenge is embedded by its id"),
  async ({ page }) => {
    const store = page.locator("[data-panel=keys]");
    await page.goto("/?challenge=old-value");
    await expect(store).toContainText(/n1 day 2 n2 day 2 n3 day 2/);
    await act(page, "Isolate", "n3");
    await act(page, "Put “night” via", "n1");
    await stepUntil(page, "1 of 2 reached");
    await button(page, "Play").click();
    await expect(store).toContainText(/n1 night 3 n2 night 3 n3 day 2/);
    await button(page, "Pause").click();
    await act(page, "Serializable get from", "n3");
    await stepUntil(page, "Solved");
  },
);

test("stepping by message shows each one with its name, also those that change nothing", async ({ page }) => {
  await page.goto("/?challenge=two-leaders");
  await page.getByRole("combobox", { name: "Step by" }).selectOption("message");
  const moment = () => region(page, "Time").innerText();
  const seen = new Set<string>();
  while (!seen.has("Heartbeat")) {
    const before = await moment();
    await button(page, "Step forward").click();
    await expect.poll(moment).not.toBe(before);
    for (const text of await page.locator("[data-token]").allInnerTexts()) seen.add(text.trim());
  }
  expect([...seen]).toEqual(expect.arrayContaining(["Vote for me", "My vote", "no-op", "Stored", "AppendEntries"]));
});

test("a link opens on its own revision, and each revision keeps the player's moves", async ({ page }) => {
  await page.goto("/?challenge=leaderless");
  const bare = page.url();
  const toCurrent = page.getByRole("link", { name: "Open the current revision" });
  await act(page, "Crash", "n4");
  await page.goto(bare + (await linkOf({ challenge: "leaderless", answer: crashes(3) })));
  await expect(page.getByRole("alert")).toContainText("is accepted");
  expect(await progressOf(page)).toBeNull();
  await button(page, "Undo").click();
  await expect
    .poll(() => unpackLink(page.url()))
    .toEqual({ ok: true, value: { challenge: "leaderless", revision: 1 } });
  await page.reload();
  await expect(region(page, "Faults")).toContainText("2 of 3 used");
  await toCurrent.click();
  await expect(region(page, "Faults")).toContainText(/1 of 3 used.*Crash n4/);

  const revision = revisionsOf("leaderless").length;
  await page.goto(bare + (await linkOf({ challenge: "leaderless", answer: crashes(4), revision })));
  await expect(page.getByRole("alert")).toContainText("Action 4 exceeds the budget");
  await expect(toCurrent).toHaveCount(0);
  await button(page, "Back to my own attempt").click();
  await expect(region(page, "Faults")).toContainText(/1 of 3 used.*Crash n4/);
  await expect(page).toHaveURL(bare);
  await openMenu(page);
  await expect(page.getByRole("link", { name: "Check solution links" })).toHaveAttribute(
    "href",
    bare.replace("?", "?mark&"),
  );
});

test("progress is exported and imported", async ({ page }) => {
  await page.goto("/stories/");
  await page.locator(".progress summary").click();
  await page.locator(".progress input").setInputFiles(upload({ finished: "all" }));
  await expect(page.getByText("This is not a Lockstep progress file.")).toBeVisible();
  const progress = { progress: 1, finished: ["minority", "challenge=leaderless"], predictions: { lease: false } };
  await page
    .locator(".progress input")
    .setInputFiles(upload({ ...progress, finished: [...progress.finished, "gone", 7] }));
  await expect(page.locator(".course li[data-is=done]")).toHaveCount(2);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Export progress").click()]);
  expect(JSON.parse(readFileSync(await download.path(), "utf8"))).toEqual(progress);
});

test("a challenge is embedded by its id, and its rules bind the host page", async ({ page, hosts }) => {
  await hosts.mount(page, { challenge: "old-value" });
  const refused = await page.evaluate(() =>
    mounted.do({ type: "crash", process: "n1" }).catch(({ figures }) => figures.problem),
  );
  expect(refused).toBe("forbidden");
  const frame = page.frameLocator("iframe");
  await page.evaluate(() => mounted.seek(1));
  await act(frame, "Isolate", "n3");
  await act(frame, "Put “night” via", "n1");
  await page.evaluate(() => mounted.seek(2));
  await act(frame, "Serializable get from", "n3");
  await button(frame, "Play").click();
  await expect.poll(() => eventsOf(page, "verdict")).toMatchObject([{ says: "Solved" }]);
  await page.goto(await frame.getByRole("textbox").inputValue());
  await expect(page.getByRole("alert")).toContainText("is accepted");
});

test(
  "a teacher's file is embedded from a kit",
  variantOf("a challenge is embedded by its id"),
  async ({ page, installed }) => {
    writeFileSync(join(installed.folder, "mine.json"), JSON.stringify(fileOf("redisson-two-holders")));
    const { stdout, stderr } = installed.lockstep("export", "mine.json", "kit/", "--url", "/kit/");
    expect(stderr).toBe("");
    expect(JSON.parse(readFileSync(join(installed.folder, "kit/mine.lockstep.json"), "utf8"))).not.toHaveProperty(
      "solution",
    );
    writeFileSync(
      join(installed.folder, "index.html"),
      `<!doctype html><html lang="en">${stdout.slice(stdout.indexOf("<script"))}`,
    );
    await page.goto(await serveFolder(installed.folder));
    const frame = page.frameLocator("iframe");
    await expect(frame.getByText("Made with Lockstep")).toBeVisible();
    await expect(frame.getByText("An author’s challenge")).toHaveCount(0);
    await act(frame, "Isolate", "n2");
    await stepUntil(frame, "A claims it");
    await act(frame, "Crash", "n1");
    await stepUntil(frame, "A and B claim it");
    await expect(region(frame, "Solved")).toBeVisible();
  },
);

test("a setting is fixed after its counterexample, and the link is searched again", async ({ page }) => {
  test.slow();
  await page.goto("/?challenge=stop-in-time");
  await expect(region(page, "Smallest counterexample")).toContainText("cut off");
  await expectAccessible(page);
  await page.getByLabel("The holder stops").selectOption("When its own clock says so");
  await expect(region(page, "Goal")).toContainText("Not checked yet");
  await button(page, "Check my fix").click();
  await expect(region(page, "Solved")).toBeVisible();
  await page.goto(`/?challenge=stop-in-time${await linkOf({ challenge: "stop-in-time", answer: [1, 0, 0, 0] })}`);
  await expect(page.getByRole("alert").first()).toContainText("is not accepted");
});

test("a program is fixed in the editor, but not by skipping the counter", async ({ page }) => {
  test.slow();
  await page.goto("/?challenge=no-expiry");
  const solution = (fileOf("no-expiry")["solution"] as string[]).join("\n");
  await expect(region(page, "Smallest counterexample")).toContainText("crashes");
  await typeProgram(page, "export default (");
  await expect(page.getByText(/^Line 1: /)).toBeVisible();
  await typeProgram(page, solution.replace("critical(increment)", "critical(work)"));
  await expect(region(page, "Goal")).toContainText("A does not read, work() and write");
  await typeProgram(page, solution.replace('"PX"', '"EX"'));
  await expect(region(page, "Goal")).toContainText(/1 hour 23 minutes.*Is the unit right\?/);
  await typeProgram(page, solution);
  await button(page, "Link to this solution").click();
  await page.goto(await page.getByRole("textbox", { name: "Link to this solution" }).inputValue());
  await expect(page.getByRole("alert").first()).toContainText("is accepted");
});
