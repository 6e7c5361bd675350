import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { ENGINE_VERSION } from "../engine/scenario/version.ts";
import { ROOT } from "./programs.mjs";
import { COMMITS, madeFrom } from "./releases.mjs";

describe("the engines that were released", () => {
  it("each from 7 to the one before today's has its commit", () => {
    const before = Array.from({ length: ENGINE_VERSION - 7 }, (_, i) => String(7 + i));
    expect(Object.keys(COMMITS)).toStrictEqual(before);
    for (const commit of Object.values(COMMITS)) expect(commit).toMatch(/^[0-9a-f]{40}$/);
  });
});

describe("the pages of older engines", () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-releases-"));
  const kept = join(folder, ".releases/v7");

  beforeAll(() => cpSync(join(ROOT, ".ci"), join(folder, ".ci"), { recursive: true }));
  beforeEach(() => rmSync(join(folder, ".releases"), { recursive: true, force: true }));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /**
   * As a script in that folder would run it: what was asked of git and npm by the one that runs this test is left out.
   *
   * @param {string} code
   * @param {Record<string, string>} [env]
   */
  function runs(code, env = {}) {
    const script = `import * as releases from "./.ci/releases.mjs"; ${code}`;
    const { status, stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
      cwd: folder,
      encoding: "utf8",
      env: { ...process.env, GIT_CEILING_DIRECTORIES: tmpdir(), ...env },
    });
    return { status, lines: `${stdout}${stderr}`.trim().split("\n") };
  }

  it("are left out with one sentence where there is no history", () => {
    const { status, lines } = runs("await releases.buildReleases();");
    expect(status).toBe(0);
    expect(lines).toHaveLength(1);
    expect(lines[0]).toMatch(/^the page of engine 7 is left out: /);
  });

  it("are left out with one sentence where there is no git", () => {
    const { status, lines } = runs("await releases.buildReleases();", { PATH: "" });
    expect(status).toBe(0);
    expect(lines).toStrictEqual(["the page of engine 7 is left out: there is no git here to read its history with"]);
  });

  it("come into a build with a line of today's, which their policy allows, and count only when they are whole", () => {
    const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'">`;
    mkdirSync(kept, { recursive: true });
    for (const name of ["index.html", "embed.html"]) writeFileSync(join(kept, name), `<head>${policy}</head>`);
    expect(runs("console.log(releases.keptReleases());").lines).toStrictEqual(["[]"]);

    writeFileSync(join(kept, "commit"), madeFrom(7));
    mkdirSync(join(folder, "dist"));
    runs('releases.takeReleases("dist", "line()");');
    const page = (/** @type {string} */ name) => readFileSync(join(folder, "dist/v7", name), "utf8");
    expect(page("index.html")).toContain('<script data-engine="7" src="./release.js"></script>');
    expect(page("release.js")).toBe("line()");
    // printf 'line()' | openssl dgst -sha256 -binary | base64
    expect(page("embed.html")).toContain("script-src 'sha256-W5XNaj1pLhEFGxf1GoJRyC2n+laSRl2MyFqjJstOiak=' 'self'");
    expect(page("embed.html")).toContain('<script data-engine="7">line()</script>');
  });
});
