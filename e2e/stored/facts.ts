import type { Locator, Page } from "@playwright/test";
import { expect } from "../browser/harness.ts";
import { type Release, storedBy } from "./stored.ts";

export const LOADING = { timeout: 45_000 };

/** The window in which the releases' facts were seen. */
export const WINDOW = { width: 1_366, height: 768 };

/** The facts that a release showed at once, and that are now a click or two away. */
const CLICKS: readonly (readonly [fact: RegExp, target: string])[] = [
  [/^Entry 5 proposed/, "[data-entry='5']"],
  [/^committed\\D\{1,10\}15/, "role=button[name='Actions for n3']"],
  [/^0\\\.497 n2/, "role=button[name='More controls']"],
  [/^0\\\.497 n2/, "role=button[name='Timeline and captions']"],
];

/**
 * The picture names whose store it shows, has the log above the keys, and on the Raft page has each entry's term above
 * its value. The facts' values are the released ones.
 */
const asWordedNow = (fact: string): string =>
  fact
    .replace(/^Store revision/, "n1’s store Keys History revision")
    .replace(/^counter (?=1\\D\{1,20\}should be)/, "counter(?: after this write)? ")
    .replace(/^(A’s key .*)\.\*(grant .*)$/, "$2.*$1")
    .replace(/^(x=1|no-op) (?=x)/, "$1 term 1 ")
    // A member's role is on the ring, and its row repeats its name, followed by a remark and the leader's indexes.
    .replace(/^n2 follower (term 1 a)/, "n2 follower .*\\bn2 (?:(?!term).)*$1");

/**
 * Runs in the page. The whole stack's picture has fewer words than the releases had, and keeps the rest as accessible
 * names. So the visible text is followed by the text that a screen reader gets, without its punctuation.
 * A lesson's title stands in the tab.
 */
function pageWords(): string {
  const spoken = (node: Node): string => {
    if (!(node instanceof Element)) return node.textContent ?? "";
    if (node.ariaHidden === "true") return "";
    return [node.ariaLabel, node.ariaDescription, ...Array.from(node.childNodes, spoken)].join(" ");
  };
  const picture = document.querySelector("[data-sandbox=picture], [data-story-stack]");
  const title = document.querySelector("[data-position]") ? document.title : "";
  return `${document.body.innerText} ${title} ${picture ? spoken(picture).replaceAll(/[:,]/g, "") : ""}`.replaceAll(
    /\s+/g,
    " ",
  );
}

/** ZooKeeper has no terms, so its picture keeps those of the Raft that stands in for it in each server's panel. */
async function expectTermInPanel(page: Page, [, server, role, term]: RegExpExecArray): Promise<void> {
  await page.getByRole("button", { name: `Actions for ${server}` }).click();
  const panel = `${server}: ${role === "leads" ? "leader" : role} .{0,60}term of the simulation’s Raft ${term}\\b`;
  await expect.poll(() => page.evaluate(pageWords)).toMatch(new RegExp(panel));
  await page.keyboard.press("Escape");
}

/** Opens a stored link, and expects each regular expression of `expected.json` to match the page's words. */
export async function expectFacts(page: Page, link: string, facts: readonly string[]): Promise<void> {
  await page.goto(`/${link.trim()}`);
  const shown = () => page.evaluate(pageWords);
  for (const fact of facts) {
    for (const [pattern, target] of CLICKS) if (pattern.test(fact)) await page.locator(target).first().click();
    const member = /^(n\d) \((\w+) term (\d+)/.exec(fact);
    if (member !== null && (await page.getByText("Raft stands in for ZooKeeper’s ZAB").count()) > 0)
      await expectTermInPanel(page, member);
    else await expect.poll(shown, LOADING).toMatch(new RegExp(asWordedNow(fact)));
  }
  expect(await shown()).not.toMatch(/differs from the one|may end differently/);
}

/** Expects exactly the steps with these topics to be done, after an import and with the release's `localStorage`. */
export async function expectProgress(
  page: Page,
  release: Release,
  topics: readonly (string | RegExp)[],
): Promise<void> {
  const { storedPath, storedText } = storedBy(release);
  const expectDone = async (): Promise<void> => {
    const done = page.locator(".course li[data-is=done]");
    await expect(done).toHaveCount(topics.length);
    for (const topic of topics) await expect(done.filter({ hasText: topic })).toHaveCount(1);
  };
  await page.goto("/stories/");
  await page.locator(".progress input").setInputFiles(storedPath("lockstep-progress.json"));
  await expectDone();
  await page.evaluate((text) => {
    localStorage.clear();
    Object.assign(localStorage, JSON.parse(text));
  }, storedText("local-storage.json"));
  await page.reload();
  await expectDone();
}

/** Opens a page that has the release's snippet, with the site's files in `lockstep/` and `storyFile` under any name. */
export async function openSnippet(page: Page, release: Release, name: string, storyFile: string): Promise<Locator> {
  const { storedPath, storedText } = storedBy(release);
  const body = `<meta charset="utf-8"><link rel="icon" href="data:,">${storedText(`embed-${name}.snippet.txt`)}`;
  await page.route("**/page.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.route("**/lockstep/**", async (route) => {
    const url = route.request().url().replace("/lockstep/", "/");
    if (url.endsWith(".lockstep.json")) await route.fulfill({ path: storedPath(storyFile) });
    else await route.fulfill({ response: await route.fetch({ url }) });
  });
  await page.goto("/page.html");
  return page.frameLocator("iframe").locator("body");
}
