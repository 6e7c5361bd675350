/** The stills that the home, Raft and etcd pages show until their scripts arrive. */
import type { Page } from "@playwright/test";
import { member } from "../cluster.ts";
import { button, expect, hold, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";

const SCRIPTS = /assets\/(?!_virtual_worker).*\.js/;
const ENGINE = /worker-program/;
const CRASHED = "The cluster has no leader.";

const still = (page: Page) => page.locator(".still");

async function openStill(page: Page, query: string) {
  const scripts = await hold(page, SCRIPTS);
  const engine = await hold(page, ENGINE);
  await page.goto(`/?${query}`, { waitUntil: "commit" });
  await expect(still(page)).toBeVisible();
  const goLive = async (): Promise<void> => {
    scripts();
    await expect(member(page, "n1")).toBeVisible();
  };
  return { goLive, engine };
}

/** Runs in the page. Each visible text with its colour, and the middle of the place that it takes. */
function visibleTexts(): { text: string; x: number; y: number }[] {
  return [...document.querySelectorAll("#root *")].flatMap((element) => {
    const own = [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : []));
    const words = element instanceof HTMLInputElement ? element.value : own.join("").trim();
    if (words === "" || element.closest(".sr-only, select") || !element.checkVisibility({ opacityProperty: true }))
      return [];
    const range = document.createRange();
    range.selectNodeContents(element);
    const { x, y, width, height } = (element instanceof HTMLInputElement ? element : range).getBoundingClientRect();
    return { text: `${words} in ${getComputedStyle(element).color}`, x: x + width / 2, y: y + height / 2 };
  });
}

async function expectSameAfter(page: Page, goLive: () => Promise<void>): Promise<void> {
  const before = await page.evaluate(visibleTexts);
  await goLive();
  const after = await page.evaluate(visibleTexts);
  expect(before.length).toBeGreaterThan(30);
  expect(before.map(({ text }) => text)).toEqual(after.map(({ text }) => text));
  expect(before.filter(({ x, y }, i) => Math.hypot(x - after[i]!.x, y - after[i]!.y) > 6)).toEqual([]);
}

const PAGES = ["", "sandbox=raft", "sandbox=etcd&stack"];
/** The first two sizes have no still of their own, and the last has a larger root font. */
const LOOKS = [
  { width: 390, height: 715, query: "lang=zh&theme=dark", hasInter: false, tag: [] },
  { width: 1_354, height: 785, query: "", hasInter: true, tag: [] },
  { width: 1_366, height: 768, query: "theme=dark", hasInter: false, tag: ["@long"] },
  { width: 1_366, height: 700, query: "lang=zh", hasInter: true, tag: ["@long"] },
  { width: 390, height: 844, query: "", hasInter: false, tag: ["@long"] },
  { width: 360, height: 740, query: "", hasInter: true, tag: ["@long"] },
  { width: 768, height: 1_024, query: "", hasInter: false, tag: ["@long"] },
  { width: 1_920, height: 1_080, query: "", hasInter: false, tag: ["@long"] },
];

for (const { width, height, query, hasInter, tag } of LOOKS)
  test.describe(`${width} by ${height}, ?${query}, in ${hasInter ? "Inter" : "the system's font"}`, () => {
    test.use({ viewport: { width, height }, hasInter });

    for (const name of PAGES)
      test(`the still of ?${name} has the live page's words in their places`, { tag }, async ({ page }) => {
        const { goLive } = await openStill(page, `${name}&${query}`);
        await page.evaluate(() => document.fonts.ready);
        await expectSameAfter(page, goLive);
      });

    test("so has the still after a crash", { tag }, async ({ page }) => {
      const { goLive } = await openStill(page, query);
      await page.locator("button[data-crashes]").first().click();
      await expect(still(page).locator("button[data-look=down]")).toBeVisible();
      await expectSameAfter(page, goLive);
    });
  });

test("it follows the stored theme, and its links keep the URL's language", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("lockstep.theme", "dark"));
  await openStill(page, "lang=zh");
  await expect(page.locator("html")).toHaveCSS("color-scheme", "dark");
  await expect(page.getByRole("link", { name: "Raft" })).toHaveAttribute("href", /\/\?sandbox=raft&lang=zh$/);
});

test("the keyboard crashes the leader on the still, which is announced, and no frame goes back", async ({ page }) => {
  const { goLive, engine } = await openStill(page, "");
  const crash = button(page, "Crash the leader");
  await page.getByRole("link", { name: "Take the tour" }).press("Tab");
  await expect(crash).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.locator("#root > [role=status]")).toHaveText(
    /^The cluster has no leader\..* Simulation starting…$/,
  );
  await expect(crash).toBeFocused();
  // Observers run between tasks, so this sees every state that could have been painted.
  const looks = await page.evaluateHandle(() => {
    const seen = new Set<string | null | undefined>();
    const look = () => seen.add(document.querySelector("[aria-label^=n1][data-look]")?.getAttribute("data-look"));
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  await goLive();
  await expect(page.getByRole("heading", { name: CRASHED })).toBeVisible();
  await expect(crash).toBeFocused();
  engine();
  await expect(page.getByRole("heading", { name: /is elected for term 2|now leads/ })).toBeVisible();
  expect(await looks.evaluate((seen) => [...seen])).toEqual(["down"]);
});

test("L on the still gives the same link as a crash that the engine makes at that moment", async ({ context }) => {
  const linkAfterCrash = async (isEarly: boolean): Promise<string> => {
    const page = await context.newPage();
    // The page then opens paused.
    await page.emulateMedia({ reducedMotion: "reduce" });
    const { goLive, engine } = await openStill(page, "");
    if (isEarly) {
      await page.keyboard.press("l");
      await expect(page.getByRole("heading", { name: CRASHED })).toBeVisible();
    }
    await goLive();
    engine();
    await expect(page.getByText("Starting…")).toBeHidden();
    if (!isEarly) await button(page, "Crash the leader").click();
    await expect(button(page, "Restart n1")).toBeVisible();
    await button(page, "Share").click();
    const link = page.getByRole("dialog").getByRole("textbox").first();
    await expect(link).toHaveValue(/#s=1\./);
    return await link.inputValue();
  };
  expect(await linkAfterCrash(true)).toBe(await linkAfterCrash(false));
});

test(
  "a crash that the still has shown survives one reload, and then another",
  variantOf("the keyboard crashes the leader on the still"),
  async ({ page }) => {
    const { goLive, engine } = await openStill(page, "");
    await button(page, "Crash the leader").click();
    await page.reload({ waitUntil: "commit" });
    await goLive();
    await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
    await page.reload({ waitUntil: "commit" });
    engine();
    await expect(page.getByRole("heading", { name: /is elected for term 2|now leads/ })).toBeVisible();
    await expect(page.getByRole("button", { name: /^n\d: crashed/ })).toHaveCount(1);
  },
);

test("other clicks are marked and wait for the engine, and so does a crash that follows one", async ({ page }) => {
  const { goLive, engine } = await openStill(page, "");
  const disc = (id: string) => page.locator(`button[data-look][aria-label^=${id}]`);
  for (const id of ["n2", "n1"]) {
    await disc(id).dblclick();
    await expect(disc(id)).toHaveCSS("outline-style", "dashed");
  }
  await goLive();
  for (const id of ["n2", "n1"]) await expect(disc(id)).toHaveAttribute("aria-busy", "true");
  engine();
  for (const id of ["n2", "n1"]) await expect(member(page, id)).toHaveAccessibleName(/crashed/);
});

test(
  "Run on the still of etcd's page runs its command",
  variantOf("commands that are typed on it"),
  async ({ page }) => {
    const { goLive, engine } = await openStill(page, "sandbox=etcd&stack");
    await still(page).getByText("Run", { exact: true }).click();
    await goLive();
    engine();
    await expect(page.getByRole("log").first()).toContainText(/put greeting hello.*OK/s);
  },
);

test("commands that are typed on it run in order, and a line that is half typed goes on", async ({ page }) => {
  const { goLive, engine } = await openStill(page, "sandbox=etcd&stack");
  await still(page).locator("input").click();
  await page.keyboard.type("put early bird\nget ear");
  await goLive();
  engine();
  const log = page.getByRole("log").first();
  await expect(log).toContainText(/\$ put early bird.*OK/s);
  await page.keyboard.type("ly\n");
  await expect(log).toContainText(/OK.*get early.*bird/s);
});

test("a write on the still of Raft's page reaches a member, which refuses it before the first election", async ({
  page,
}) => {
  const { goLive, engine } = await openStill(page, "sandbox=raft");
  await still(page).getByText("Write x=1").click();
  await goLive();
  engine();
  await expect(page.getByRole("main")).toContainText(/x=1\W+refused/);
  await expect(page.getByText(/already/)).toHaveCount(0);
});

test("a page without a still has its theme before its scripts too", async ({ page }) => {
  await hold(page, SCRIPTS);
  await page.goto("/?sandbox=locks&theme=dark", { waitUntil: "commit" });
  await expect(page.locator("html")).toHaveCSS("color-scheme", "dark");
});

for (const name of PAGES.slice(1))
  test(`the page of ?${name} is never without its picture once it has one`, async ({ page }) => {
    const { goLive } = await openStill(page, name);
    const blanks = await page.evaluateHandle(() => {
      const texts: string[] = [];
      const look = () => document.querySelector("[aria-label^=n1]") ?? texts.push(document.body.textContent);
      new MutationObserver(look).observe(document.body, { subtree: true, childList: true });
      return texts;
    });
    await goLive();
    expect(await blanks.jsonValue()).toEqual([]);
  });

test("the live page has its styles in the same order with a still as without one", async ({ page, context }) => {
  const sheetsOf = (shown: Page) =>
    shown.locator("link[rel=stylesheet]").evaluateAll((links: HTMLLinkElement[]) => links.map(({ href }) => href));
  await openStill(page, "sandbox=etcd&stack");
  const plain = await context.newPage();
  await hold(plain, /\/stills\//);
  await plain.goto("/?sandbox=etcd&stack", { waitUntil: "commit" });
  await expect(member(plain, "n1")).toBeVisible();
  const ofStill = await sheetsOf(page);
  expect((await sheetsOf(plain)).slice(0, ofStill.length)).toEqual(ofStill);
});

// The browser reports the failed request, so these pages are not watched.
for (const [problem, answer] of [
  ["is missing", { status: 404 }],
  ["is damaged", { contentType: "text/javascript", body: 'export default "AAAA";' }],
] as const)
  test(`if the still ${problem}, the page opens without it`, { tag: problem === "is damaged" ? [] : "@long" }, async ({
    context,
  }) => {
    const page = await context.newPage();
    await page.route(/\/stills\//, (route) => route.fulfill(answer));
    const scripts = await hold(page, SCRIPTS);
    await Promise.all([page.waitForResponse(/\/stills\//), page.goto("/?sandbox=raft", { waitUntil: "commit" })]);
    await expect(page.locator("#root")).toHaveText("Lockstep");
    scripts();
    await expect(page.getByRole("heading", { name: /leads|is elected/ })).toBeVisible();
  });

test(
  "a still that arrives after the live page is not shown",
  variantOf("if the still is damaged"),
  async ({ page }) => {
    const arrive = await hold(page, /\/stills\//);
    await page.goto("/", { waitUntil: "commit" });
    await member(page, "n1").click();
    const response = page.waitForResponse(/\/stills\//);
    arrive();
    await response;
    await expect(page.getByRole("heading", { name: /is elected for term 2|now leads/ })).toBeVisible();
    await expect(still(page)).toHaveCount(0);
  },
);

test("only a page that starts at its opening requests a still", async ({ page }) => {
  const requestsStill = async (url: string): Promise<boolean> => {
    await page.goto("/icon.svg");
    await page.goto(url);
    return (await page.locator("link[href^='stills/']").count()) > 0;
  };
  for (const url of [
    "/?sandbox=raft&members=3",
    "/?sandbox=raft&seed=2",
    "/?sandbox=raft&present",
    "/?sandbox=etcd&stack&services=0",
    "/?sandbox=etcd&stack=0",
    "/?story=lease",
    "/?autoplay",
    "/#s=1.x",
  ]) {
    expect(await requestsStill(url), url).toBe(false);
    await page.goto("/icon.svg");
    await page.evaluate(() => sessionStorage.clear());
  }
  expect(await requestsStill("/?sandbox=raft&utm_source=x")).toBe(true);
  await member(page, "n2").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/term [1-9]/);
  // The same URL now continues the tab's run.
  expect(await requestsStill("/?sandbox=raft")).toBe(false);
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
});
