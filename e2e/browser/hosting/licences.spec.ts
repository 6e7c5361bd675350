import { expect, test } from "../harness.ts";
import { openScenes } from "../lesson.ts";

const EVERYWHERE = [
  /Apache License\s+Version 2\.0, January 2004/,
  /help texts and messages of etcd/,
  /^react-dom [\d.]+ \(MIT\)\n.*\n\nMIT License\s+Copyright/m,
  /^sorted-btree /m,
];

test("the page links to notices that say where MPL-2.0 source is", async ({ page }) => {
  await page.goto("/story/lease/?autoplay=0");
  await openScenes(page);
  const href = await page.getByRole("link", { name: "Licences" }).getAttribute("href");
  const text = await (await page.request.get(href ?? "")).text();
  const mpl = /^mediabunny [\d.]+ \(MPL-2\.0\)\nSource code: .*https:.*\n\nMozilla Public License/m;
  for (const notice of [...EVERYWHERE, mpl, /^reveal\.js /m]) expect(text).toMatch(notice);
  expect(await (await page.request.get("/examples/vitepress/LICENSES.txt")).text()).toMatch(/^@vue\/runtime-core /m);
});

for (const file of ["embed.html", "talk.html"])
  test(`${file} carries its notices in a comment`, async ({ page }) => {
    await page.goto(`/${file}`);
    const comment = await page.evaluate(() => document.lastChild?.nodeValue);
    for (const notice of EVERYWHERE) expect(comment).toMatch(notice);
  });
