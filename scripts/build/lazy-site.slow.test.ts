import { describe, expect, it } from "vitest";
import { NotReadyError } from "../../bin/server.mjs";
import { tempFolder } from "../test/temp.ts";
import { lazySite } from "./lazy-site.ts";
import { targetsFor } from "./targets.ts";

const FILES = {
  app: { "index.html": "home" },
  learn: { "stories/index.html": "Learn", "404.html": "missing" },
  lessons: { "story/lease/index.html": "a lesson" },
  catalogue: { "story/a-case/index.html": "a case" },
};

/** A site with the real table of targets. A build lasts until the test ends it. */
function unbuiltSite() {
  const builds = new Map<string, { folder: Promise<string>; end: (error?: Error) => void }>();
  const buildOf = (name: string) =>
    builds.getOrInsertComputed(name, () => {
      const { promise, resolve: end } = Promise.withResolvers<Error | undefined>();
      const folder = promise.then((error) => {
        if (error === undefined) return tempFolder(Reflect.get(FILES, name) ?? { "other.js": "" });
        builds.delete(name);
        throw error;
      });
      return { folder, end: (error) => end(error) };
    });
  const site = lazySite({ targets: targetsFor({}), files: (name) => buildOf(name).folder });
  const get = async (url: string, accept = "text/html,*/*") => {
    const path = url.replace(/\?.*/, "").replace(/\/$/, "/index.html");
    try {
      const files = await site(path, { url, headers: { accept } });
      return String(files.get(path) ?? files.get("/404.html"));
    } catch (error) {
      if (error instanceof NotReadyError) return /<h1>(.*)<\/h1>/.exec(error.notice)?.[1];
      throw error;
    }
  };
  buildOf("app").end();
  return { get, buildOf };
}

describe("a page that is not ready", () => {
  it("says what is being built", async () => {
    const { get } = unbuiltSite();
    const notices = {
      "/stories/": "Building Learn…",
      "/docs/": "Building the manual…",
      "/compare/": "Building the cases and comparisons…",
      "/?story=lease": "Building the lessons' replays…",
      "/?lang=zh&control=pause": "Building the sliders…",
      "/question/no-op/": "Building the player for embeds and talks…",
      "/nowhere": "Building Learn…",
      "/?sandbox=raft": "home",
    };
    expect(await Promise.all(Object.keys(notices).map((url) => get(url)))).toEqual(Object.values(notices));
  });

  it("waits only for its own target", async () => {
    const { get, buildOf } = unbuiltSite();
    buildOf("learn").end();
    expect(await get("/stories/")).toBe("Learn");
    buildOf("lessons").end();
    expect(await get("/story/lease/")).toBe("a lesson");
    expect(await get("/story/a-case/")).toBe("Building the cases and comparisons…");
    buildOf("catalogue").end();
    expect([await get("/story/a-case/"), await get("/story/gone/")]).toEqual(["a case", "missing"]);
  });

  it("shows a failed build's error on the notice's reload, and builds again on the next one", async () => {
    const { get, buildOf } = unbuiltSite();
    const waiting = get("/stories/?building=learn", "*/*");
    buildOf("learn").end(new Error("Could not build Learn."));
    await waiting;
    await expect(get("/stories/")).rejects.toThrow("Could not build Learn.");
    expect(await get("/stories/")).toBe("Building Learn…");
  });
});

it("a request for anything but a page waits for its file", async () => {
  const { get, buildOf } = unbuiltSite();
  const file = get("/stories/", "*/*");
  expect(await get("/stories/")).toMatch(/^Building/);
  buildOf("learn").end();
  expect(await file).toBe("Learn");
});

it("Learn needs neither the cases' outcomes nor every value of the sliders", () => {
  const targets = targetsFor({});
  const needsOf = (name: string): string[] => (targets[name]?.needs ?? []).flatMap((need) => [need, ...needsOf(need)]);
  expect(needsOf("learn")).toEqual(["app", "replays", "learn-input"]);
});
