import { expect, test } from "./harness.ts";

test("pages at any depth find the icons and the default preview, and single-file pages need neither", async ({
  prefixed,
}) => {
  const named = async (path: string): Promise<string[]> => {
    const html = await (await fetch(prefixed + path)).text();
    const tags = html.matchAll(
      /<(?:link rel="(?:apple-touch-)?icon" href|meta property="og:image" content)="([^"]+)"/g,
    );
    return [...tags].map(([, url = ""]) => new URL(url, prefixed + path).href.replace(prefixed, "").replace(/,.*/, ""));
  };
  const icons = ["icon.svg", "apple-touch-icon.png"];
  expect(await named("")).toEqual([...icons, "preview.png"]);
  for (const path of ["story/lease/", "story/no-expiry/", "compare/"]) expect(await named(path), path).toEqual(icons);
  for (const path of ["embed.html", "talk.html", "player.html", "404.html"])
    expect(await named(path), path).toEqual(["data:image/svg+xml"]);
  for (const file of [...icons, "preview.png"])
    expect((await fetch(prefixed + file)).headers.get("content-type"), file).toMatch(/^image\//);
});
