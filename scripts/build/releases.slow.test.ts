import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { OLDEST_EXACT_ENGINE } from "../../engine/run/version.ts";
import { readText } from "../lib/files.ts";
import { run } from "../lib/process.ts";
import { tempFolder } from "../test/temp.ts";
import { sourceHash } from "../vite/policy.ts";
import { Builder } from "./builder.ts";
import { COMMITS } from "./released-engines.ts";
import { buildReleasePages } from "./releases.ts";

it("every released engine that the current one cannot replay has a commit", () => {
  const before = Array.from({ length: OLDEST_EXACT_ENGINE - 7 }, (_, i) => String(7 + i));
  expect(Object.keys(COMMITS)).toStrictEqual(before);
  for (const commit of Object.values(COMMITS)) expect(commit).toMatch(/^[0-9a-f]{40}$/);
});

describe.each([
  ["history", "GIT_DIR"],
  ["git", "PATH"],
])("without %s", (_, variable) => {
  const node = (...args: string[]) =>
    run(process.execPath, args, { env: { [variable]: tempFolder() }, output: "keep" });

  it("older engines are left out with one warning", async () => {
    const script = `import("./scripts/build/released-engines.ts")
      .then(async (it) => { process.exitCode = (await it.availableReleases()).length; })`;
    expect(await node("-e", script)).toEqual({ code: 0, output: expect.stringMatching(/^Warning: Engine 7 .*\n$/) });
  });

  it("publishing fails with the remedy", async () => {
    expect(await node("scripts/run.mjs", "build", "--releases")).toEqual({
      code: 1,
      output: expect.stringMatching(/^Engine 7 .*git fetch --unshallow\.\n$/),
    });
  });
});

it("an older engine that does not build is an error, and is not cached", async () => {
  const builder = new Builder({ releases: [6] }, () => undefined);
  expect(builder.siteTargets({ downloads: true })).toContain("v6");
  await expect(builder.build("v6")).rejects.toThrow(/Could not build engine 6.*\ngit read-tree/);
  expect(Builder.wasEverBuilt("engine-6")).toBe(false);
});

it("an older engine's pages get a script that their policy allows, and their notices", async () => {
  const page = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'">`;
  const built = tempFolder({ "files/index.html": page, "files/embed.html": page, "packages.json": ["old --> 1.0"] });
  const out = tempFolder();
  await buildReleasePages({ out, files: out, needs: [], folderOf: () => built }, 7);
  const read = (name: string) => readText(join(out, "v7"), name);
  expect(read("index.html")).toContain('<script data-engine="7" src="./release.js"></script>');
  expect(read("embed.html")).toContain(`script-src ${sourceHash(read("release.js"))} 'self'`);
  expect(read("embed.html")).toContain(`<script data-engine="7">${read("release.js")}</script>`);
  expect(read("embed.html")).toContain("old -- > 1.0");
  expect(read("LICENSES.txt")).toContain("old --> 1.0");
  // printf 'line()' | openssl dgst -sha256 -binary | base64
  expect(sourceHash("line()")).toBe("'sha256-W5XNaj1pLhEFGxf1GoJRyC2n+laSRl2MyFqjJstOiak='");
});
