/** Released URLs, panel ids and presentation keys. */
import { decodeLink, encodeLink } from "../../app/shared/link/link.ts";
import { fencingOf } from "../../engine/labs/config.ts";
import { expect, test } from "../browser/harness.ts";
import { linkNamed, RELEASED_RUNS } from "./corpus.ts";
import { runOf, unpack } from "./page-facts.mjs";
import { editor } from "../browser/own-lock/editor.ts";
import { variantOf } from "../browser/tiers.ts";
import { SITE_PATHS, words } from "./surface.ts";

test("every published URL is served", async ({ baseURL }) => {
  const dead = [];
  for (const path of SITE_PATHS) if (!(await fetch(`${baseURL}/${path}`, { method: "HEAD" })).ok) dead.push(path);
  expect(dead).toEqual([]);
});

for (const [name, panels] of [
  ["e8-raft-own", "write scenes log cases raft events messages network rules cluster"],
  ["e8-etcd-console", "keys console leases requests watches storage"],
  ["e8-lock-pg-advisory-psql", "lock stories code compare terminals setup"],
] as const)
  test(`a link opens the panel that it names: ${panels}`, async ({ page }) => {
    const { seed, config, commands, at, n, hash, view } = unpack(linkNamed(name).address)!;
    for (const tab of words(panels)) {
      const link = await encodeLink({
        spec: { seed, config, engine: 8 },
        commands,
        at,
        n,
        hash,
        view: { ...view, tab },
      });
      await page.goto(`/#${link.ok ? link.value : ""}`);
      const panel = page.locator(`[data-panel=${tab}]`);
      // The picture's log has no box of its own, because all of its parts are positioned.
      await expect(tab === "log" ? panel.locator("[data-entry]").first() : panel).toBeVisible();
    }
  });

test("a talk keeps its parameters and navigation keys", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/talk.html#story=first-election&minutes=5&lang=zh-CN&theme=dark&stop=2");
  await expect(page.locator("html[data-view=talk][lang=zh-CN][data-theme=dark]")).toBeAttached();
  for (const step of words("PageDown=3 PageUp=2 ArrowRight=3 ArrowLeft=2 ArrowDown=3 ArrowUp=2 Space=3 Home=1 3=3")) {
    const [key = "", stop] = step.split("=");
    await page.keyboard.press(key);
    await expect(page, key).toHaveURL(new RegExp(`stop=${stop}$`));
  }
});

const linkOf = (name: string): string => `#s=${RELEASED_RUNS.find((run) => run.name.startsWith(name))?.packed}`;

test("a link plays as a story, and opens in the editor", variantOf("captions are added, moved"), async ({ page }) => {
  await page.goto(`/${linkOf("lock-fair-pause-story")}`);
  await expect(page.getByRole("heading", { level: 1, name: "An outage, captioned" })).toBeVisible();
  await page.goto(`/?annotate${linkOf("lock-fair-pause-story")}`);
  await expect(page.getByLabel("Your title")).toHaveValue("An outage, captioned");
  await page.goto(`/?play${linkOf("e9-raft-two-crashes")}`);
  await expect(page.getByText(/The leader, n\d, crashes/).first()).toBeAttached({ timeout: 45_000 });
});

test(
  "the search for a failure starts from a link or a story",
  variantOf("a card leads to a story"),
  async ({ page }) => {
    for (const url of [
      `/?sandbox=locks&find${linkOf("e9-lock-fair-pause")}`,
      "/?sandbox&story=pause-open-write&find",
    ]) {
      await page.goto(url);
      await expect(page.locator("[data-found]"), url).toBeVisible({
        timeout: 45_000,
      });
    }
  },
);

for (const fencing of ["writes", "off"])
  test(`find=${fencing} and program choose what is searched`, { tag: fencing === "writes" ? [] : "@long" }, async ({
    page,
  }) => {
    await page.goto(`/?sandbox=locks&find=${fencing}&program=redis-token-counted`);
    await expect(page).toHaveURL(new RegExp(`find=${fencing}#s=`));
    const link = decodeLink(new URL(page.url()).hash);
    const lab = link.ok ? link.value.spec.config.lab : undefined;
    expect(lab && [lab.system, lab.variant, fencingOf(lab)]).toEqual(["redis-token", "counted", fencing]);
  });

test("the catalogue keeps its query, a story its scene, and the player its parameters", async ({ page }) => {
  await page.goto("/stories/?q=lost+heartbeat&ending=wrong");
  await expect(page.locator('.rows [data-id="lost-heartbeat-published"]')).toBeVisible();
  await expect(page.locator('.rows [data-id="lost-heartbeat-mended"]')).toHaveCount(0);
  await page.goto("/?story=first-election&scene=3&autoplay=0");
  await expect(page.locator("[data-position]")).toContainText("Scene 3 of");
  await page.goto("/player.html#story=lease&start=now&lang=zh-CN&theme=dark");
  await expect(page.locator("html[lang=zh-CN][data-theme=dark]")).toBeAttached();
  await expect(page.getByRole("button", { name: "暂停", exact: true })).toBeVisible();
});

test("the editor, the debugger and a slider's talk keep their parameters", async ({ page }) => {
  await page.goto("/?sandbox=locks&edit=redis-semaphore");
  await expect(editor(page)).toContainText('from "redis-semaphore"', { timeout: 45_000 });
  await page.goto("/?sandbox=locks&debug");
  await expect(page.getByRole("button", { name: /^Step A/ })).toBeVisible();
  await page.goto("/?present&control=pause");
  await expect(page.locator("html[data-view=talk]")).toBeAttached();
  await expect(page.getByText(/paused for \d+\ss/).first()).toBeVisible();
});

test("a run that the released page saved in the browser is restored", async ({ page }) => {
  const body = unpack(linkOf("e9-raft-two-crashes"));
  const saved = { key: "k", file: JSON.stringify({ lockstep: 1, ...body }), playing: false };
  await page.addInitScript((text) => sessionStorage.setItem("lockstep-run-raft", text), JSON.stringify(saved));
  await page.goto("/?sandbox=raft");
  await expect(page.locator("[data-look=down]")).toHaveCount(2);
  expect(await runOf(page)).toMatchObject({ n: body?.n, hash: body?.hash });
});
