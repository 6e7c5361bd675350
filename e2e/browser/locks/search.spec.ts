/** "Find a failure" in the lock sandbox. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { button, expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "../layout/check.ts";
import { pickLock } from "../lock-picker.ts";
import { variantOf } from "../tiers.ts";

const counterexample = (page: Page) => page.getByRole("region", { name: "Smallest counterexample" });
const cells = (page: Page, state: string) => page.locator(`td > [data-state=${state}]`);
const LOST_INCREMENT = { name: /loses an increment\.$/ };

async function finished(page: Page): Promise<void> {
  await expect(page.locator("[data-status=done]")).toBeVisible({ timeout: 0 });
}

async function openSearch(page: Page, lock?: string): Promise<void> {
  await page.goto("/?sandbox=locks&find");
  if (lock === undefined) return;
  await pickLock(page, lock);
  await expect(page.locator("[data-status=running]").or(cells(page, "does-not-apply").first()).first()).toBeVisible();
}

async function sharedLinks(page: Page): Promise<readonly [story: string, debug: string]> {
  await counterexample(page).getByRole("button", { name: "Share" }).click();
  const link = (name: RegExp) => page.getByRole("textbox", { name }).inputValue();
  const links = [await link(/^As a story/), await link(/^In the debugger/)] as const;
  await page.keyboard.press("Escape");
  return links;
}

test.describe(() => {
  test.use({ cores: 2 });

  test("a card leads to a story, the debugger and a fix, and is the same for whoever gets its link", async ({
    page,
    context,
  }) => {
    test.slow();
    const headline = { name: "The work outlasts the lock, which is not renewed." };
    await page.goto("/?sandbox&story=failover-forgets&find");
    await finished(page);
    await expect(page.getByRole("heading", headline)).toBeVisible();
    const verdicts = (tab: Page) => tab.locator("td > [data-state]").allTextContents();
    const [url, card] = [page.url(), await verdicts(page)];

    await page.getByRole("button", { name: /^Primary crash, One holder at a time: Violated/ }).click();
    await expect(
      page.getByRole("heading", { name: /^A (failover|restart) of Redis gives this lock to two clients/ }),
    ).toBeVisible();
    await button(page, "Step through it").click();
    await page.getByRole("combobox", { name: "Speed" }).selectOption("max");
    // It stands at the fault, before the second client has the lock.
    await expect(page.getByText("A holds the lock.", { exact: true }).first()).toBeVisible();
    await button(page, "Play").click();
    await expect(page.getByRole("button", { name: /^Invariant violated/ })).toBeVisible();

    const other = await context.newPage();
    await other.goto(url);
    await finished(other);
    expect(await verdicts(other)).toEqual(card);
    await button(other, /^Shorten the work to 5 s.*That removes this failure\./).click();
    await expect(other.getByRole("button", { name: /^None, One holder at a time: Held/ })).toBeVisible();
    await other.getByRole("button", { name: /^Client pause, One holder at a time/ }).click();
    await button(other, "Watch it").click();
    await expect(other.getByText("The run starts.").first()).toBeVisible();
  });
});

test("an unchanged lock shows its recorded verdicts before any search, and a changed one does not", async ({
  page,
}) => {
  const recorded = page.locator("td > [data-recorded]");
  await page.goto("/?sandbox=locks");
  await expect(page.getByRole("heading", { name: "Lock queue" })).toBeVisible();
  // The search's workers never get their requests, so every verdict on screen is a recorded one.
  await page.evaluate(() => {
    globalThis.Worker = class extends Worker {
      override postMessage(): void {}
    };
  });
  await button(page, "Find a failure").click();
  await expect(recorded).toHaveCount(24);
  await expect(page.getByRole("combobox", { name: "Fencing" })).toHaveValue("off");
  await expect(page.getByRole("row", { name: /^Client pause/ })).toContainText(
    /Violated recorded.*Unavoidable recorded/,
  );
  await expect(page.getByText("The dashed verdicts are recorded.")).toBeVisible();
  await page.getByRole("combobox", { name: "Fencing" }).selectOption("writes");
  await expect(recorded).toHaveCount(0);
  await page.getByRole("combobox", { name: "Fencing" }).selectOption("reads");
  await expect(recorded).toHaveCount(24);
  await button(page, "Cancel").click();
  await expect(recorded).toHaveCount(0);
});

test(
  "fencing only the writes loses an increment, and the links replay it",
  variantOf("a card leads to a story, the debugger and a fix"),
  async ({ page }) => {
    test.slow();
    await page.goto("/?sandbox=locks&find=writes");
    await finished(page);
    await expect(page.getByRole("heading", LOST_INCREMENT)).toBeVisible();
    await expect(page.getByText(/^Counter at the end: \d+, should be \d+$/)).toBeVisible();
    await expect(page.getByText("It is not a proof.")).toBeVisible();
    const [story, debug] = await sharedLinks(page);

    await button(page, /^Fence reads and writes/).click();
    await expect(page.getByRole("heading", { name: /^Only a pause gave this lock two holders/ })).toBeVisible({
      timeout: 0,
    });
    await expect(cells(page, "violated")).toHaveCount(0);
    await expect(page.getByText("it still does if only the writes are fenced")).toBeVisible();

    await page.goto(debug);
    await expect(page.getByRole("button", { name: /^Invariant holds/ })).toBeVisible();
    await page.getByRole("combobox", { name: "Speed" }).selectOption("max");
    await button(page, "Play").click();
    await expect(page.getByRole("button", { name: /^Invariant violated/ })).toBeVisible();
    await expect(page.getByRole("alert").filter({ hasText: /./ })).toHaveCount(0);

    await page.goto("about:blank");
    await page.goto(story);
    await expect(page.getByRole("heading", LOST_INCREMENT).first()).toBeVisible();
    await expect(page.getByText(/[A-Z] reads \d\./).first()).toBeAttached();
  },
);

test("Cancel keeps the results so far, and the sandbox's run survives a reload and Back", async ({ page }) => {
  test.slow();
  await page.goto("/?sandbox=locks");
  const fencing = page.getByRole("combobox", { name: "Check fencing tokens" });
  await fencing.selectOption("writes");
  await expect(page.getByRole("group", { name: "Shared counter" })).toHaveAttribute("data-fenced");
  await button(page, "Find a failure").click();
  // The page itself clicks, because the search may end before a slow test runner does.
  await page.waitForFunction(() => {
    const cancel = [...document.querySelectorAll("button")].find(({ textContent }) => textContent === "Cancel");
    if (document.querySelector("td > button") === null || cancel === undefined) return false;
    cancel.click();
    return true;
  });
  await expect(button(page, "Start again")).toBeVisible();
  await expect(cells(page, "pending")).toHaveCount(0);
  await expect(cells(page, "not-tested").first()).toBeVisible();
  await page.locator("td > button").first().click();
  await expect(button(page, "Watch it")).toBeVisible();

  await expect(page).toHaveURL(/find=writes#s=/);
  await page.reload();
  await pickLock(page, "SET NX PX");
  await expect(page.getByText("this lock issues no token")).toBeVisible();
  await page.goBack();
  await expect(fencing).toHaveValue("writes");
  await expect(page.getByRole("heading", { name: "Lock queue" })).toBeVisible();
  await page.goForward();
  await expect(page.getByText("this lock issues no token")).toBeVisible();
  await button(page, "Back to the sandbox").click();
  await expect(page.getByRole("heading", { name: "Lock queue" })).toBeVisible();
});

test("a lock without tokens is offered a program with them, a comparison, and its lines", async ({ page }) => {
  test.slow();
  await openSearch(page, "SET NX PX");
  await finished(page);
  await page.getByRole("button", { name: /^Client pause, Counter stays right: Violated/ }).click();
  await expect(button(page, /That program issues a fencing token, .* That removes this failure\./)).toBeVisible();

  await page.getByRole("combobox", { name: "Compare with" }).selectOption("redis-token-counted");
  await expect(page.getByText(/^The cards differ in \d+ cells/)).toBeVisible({ timeout: 0 });
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await button(page, "By line").click();
  await expect(page.getByRole("row", { name: /WAIT.*switched off by the settings/ })).toBeVisible();
  await page
    .getByRole("button", { name: /^Client pause, line \d+: Violated/ })
    .last()
    .press("ArrowRight");
  await expect(
    page.getByRole("button", { name: /^Client crash, line \d+: Held/ }).and(page.locator(":focus")),
  ).toBeVisible();
  await page.keyboard.press("Enter");
  await button(page, "Step through it").click();
  await expect(page.getByRole("heading", { name: /has crashed, but still holds the lock/ })).toBeVisible();
});

test("a wider search adds pairs of faults", async ({ page }) => {
  test.slow();
  await openSearch(page, "Version column");
  await button(page, "Widen the search").click();
  await expect(page.getByText(/with at most one fault, [1-9][\d,]* with two$/)).toBeVisible();
});

test("without Web Workers, the search says that it cannot run", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "Worker"));
  await openSearch(page);
  await expect(page.getByText("The search needs Web Workers")).toBeVisible();
  await button(page, "Back to the sandbox").click();
  await expect(button(page, "Find a failure")).toBeVisible();
});

const LOCKS = [
  "Lock API",
  "ZooKeeper lock",
  "SETNX",
  "Redlock",
  "Lock table",
  "Kubernetes Lease",
  "Service discovery",
  "Version column",
];

for (const lock of LOCKS)
  test(
    `${lock}: the search finishes, and a run opens as a story`,
    variantOf("a card leads to a story, the debugger and a fix"),
    async ({ page }) => {
      test.slow();
      await openSearch(page, lock);
      await finished(page);
      await expect(cells(page, "pending")).toHaveCount(0);
      await cells(page, "violated").or(cells(page, "held")).last().click();
      await button(page, "Watch it").click();
      await expect(page.getByText("The run starts.").first()).toBeVisible();
    },
  );

for (const [theme, lang] of [
  ["light", "en"],
  ["dark", "zh-CN"],
])
  test(
    `clean layout, and no axe violations: ${theme}, ${lang}`,
    variantOf("a lock without tokens is offered a program"),
    async ({ page }) => {
      test.slow();
      await page.goto(`/?sandbox=locks&find=writes&theme=${theme}&lang=${lang}`);
      await finished(page);
      const sizes = [
        { width: 1920, height: 1080 },
        { width: 1366, height: 700 },
        { width: 900, height: 700 },
        { width: 360, height: 740 },
      ];
      await atEachSize(page, sizes, async () => {
        await expectCleanLayout(page, `search ${lang}`);
        expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
      });
    },
  );

test("a lab of terminals has nothing to search, and is offered one that has", async ({ page }) => {
  await page.goto("/?sandbox&story=pg-row-deadlock&find");
  await expect(page.getByRole("heading", { name: "There is nothing to search." })).toBeVisible();
  await button(page, /three clients compete\.$/).click();
  await expect(cells(page, "held").first()).toBeVisible();
});

test("settings that fail without a fault give a counterexample without one", async ({ page }) => {
  await page.goto("/?sandbox&story=late-release-published&find");
  await expect(page.getByRole("heading", { name: /^The work outlasts the lock/ })).toBeVisible();
  await expect(counterexample(page)).toContainText("but its lock has a TTL of 1 s and is not renewed.");
  await button(page, "Step through it").click();
  await expect(page.getByRole("heading", { name: "A and B both think they hold the lock" })).toBeVisible();
});

test(
  "the button searches an unfenced story, says what it changed, and its run is unfenced too",
  variantOf("an unchanged lock shows its recorded verdicts"),
  async ({ page }) => {
    test.slow();
    await page.goto("/?sandbox&story=pause-open-write");
    await button(page, "Find a failure").click();
    await expect(page.getByText(/^The search differs from your setup: a counter replaces the file/)).toBeVisible();
    await finished(page);
    await page.getByRole("button", { name: /^Client pause, Counter stays right: Violated/ }).click();
    await button(page, "Step through it").click();
    await expect(page.getByRole("combobox", { name: "Check fencing tokens" })).toHaveValue("off");
  },
);

test(
  "a known bug's words stay inside its cell",
  variantOf("a lock without tokens is offered a program"),
  async ({ page }) => {
    test.slow();
    await openSearch(page);
    await finished(page);
    const known = cells(page, "known-bug");
    await expect(known.first()).toContainText("beyond the search");
    for (const width of [1_280, 1_100, 900, 800]) {
      await page.setViewportSize({ width, height: 800 });
      const overflows = () => known.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
      await expect.poll(overflows, `at ${width} px`).toBe(0);
    }
  },
);
