/** The package as a user gets it: installed into an empty folder elsewhere. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import spawn from "cross-spawn";
import { TestGrpcClient } from "../engine/harness/gateway/client.ts";
import { launch, WITH_PAGE } from "../engine/harness/gateway/launch.ts";
import { remove, ROOT } from "../scripts/lib/files.mjs";
import { leader } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { HAS_V7, linkNamed } from "./links/corpus.ts";
import { printedAddress } from "./program.ts";

const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as { version: string };

function npm(cwd: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawn.sync("npm", args, { cwd, encoding: "utf8" });
  expect(status, stderr).toBe(0);
  return stdout.trim();
}

function lockstep(...args: string[]) {
  return spawnSync(process.execPath, ["bin/lockstep.mjs", ...args], { cwd: ROOT, encoding: "utf8", timeout: 30_000 });
}

const SOURCES = {
  // Of the site that is built: the other tests are reading it. The git URL runs the same build as `npm pack` would.
  "a tarball": (folder: string) =>
    join(folder, npm(ROOT, "pack", "--silent", "--ignore-scripts", "--pack-destination", folder)),
  "a git URL": () => `git+${pathToFileURL(ROOT).href}`,
};

for (const [name, source] of Object.entries(SOURCES))
  test(`installed from ${name}, it has no dependencies and serves the page`, {
    tag: name === "a git URL" ? ["@long"] : [],
  }, async ({ page }) => {
    test.skip(name === "a git URL" && !existsSync(join(ROOT, ".git")), "this is no clone");
    test.setTimeout(600_000);
    const folder = mkdtempSync(join(tmpdir(), "lockstep-user-"));
    try {
      writeFileSync(join(folder, "package.json"), "{}");
      npm(folder, "install", "--no-audit", "--no-fund", "--prefer-offline", "--allow-git=root", source(folder));
      const installed = join(folder, "node_modules/lockstep");
      expect(readdirSync(join(installed, "..")).filter((entry) => !entry.startsWith("."))).toStrictEqual(["lockstep"]);
      expect(readdirSync(installed)).not.toContain("node_modules");
      expect(npm(folder, "exec", "--offline", "--", "lockstep", "--version")).toBe(version);
      await putThroughGateway(page, join(installed, "bin/lockstep.mjs"));
      const script = 'import("lockstep/etcd").then((it) => it.startEtcd()).then((etcd) => etcd.stop())';
      execFileSync(process.execPath, ["-e", script], { cwd: folder });
      await visit(page, join(installed, "bin/lockstep.mjs"));
      expect(readdirSync(installed)).toEqual(expect.arrayContaining(["LICENSE", "NOTICE"]));
      expect(readFileSync(join(installed, "dist-gateway/LICENSES.txt"), "utf8")).toMatch(/^hpack\.js \d[^]*^ws \d/m);
      await expectRemedyWithoutBuild(installed);
    } finally {
      await remove(folder);
    }
  });

/** npm leaves the package in this state if it is not allowed to run a git dependency's prepare script. */
async function expectRemedyWithoutBuild(installed: string): Promise<void> {
  for (const folder of ["dist", "dist-gateway"]) await remove(join(installed, folder));
  for (const args of [["--port", "0"], ["etcd"], WITH_PAGE])
    expect(
      spawnSync(process.execPath, [join(installed, "bin/lockstep.mjs"), ...args], { encoding: "utf8" }),
    ).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^This copy.*install the tarball.*\n$/),
    });
}

async function visit(page: Page, program: string): Promise<void> {
  const child = spawn(process.execPath, [program, "--no-open", "--port", "0"]);
  try {
    const address = await printedAddress(child);
    await page.goto(`${address}?speed=1`);
    await expect(leader(page)).toHaveCount(1);
    await page.goto(address + linkNamed("raft-split").address);
    if (HAS_V7) await expect(page).toHaveURL(/\/v7\//);
    await expect(leader(page)).toHaveCount(1);
    expect((await page.request.get(`${address}package.json`)).status()).toBe(404);
    const { port } = new URL(address);
    expect(lockstep("--no-open", "--port", port)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`Port ${port} is in use`),
    });
    // The page may still be loading chunks, which would fail once the server is gone.
    await page.goto("about:blank");
  } finally {
    child.kill();
  }
}

async function putThroughGateway(page: Page, program: string): Promise<void> {
  const { child, endpoints, address } = await launch(WITH_PAGE, program);
  const own = await page.context().newPage();
  try {
    await own.goto(address);
    await leader(own).waitFor();
    expect((await new TestGrpcClient(endpoints[0] ?? "").call("KV/Put", { key: "k" })).header?.revision).toBe(2);
  } finally {
    await own.close();
    child.kill();
  }
}

test("lockstep lists its flags, and names an invalid one", () => {
  expect(lockstep("--help")).toMatchObject({ status: 0, stdout: expect.stringContaining("--no-open") });
  for (const args of [["--prot"], ["--port"], ["--port", "http"], ["--port", "65536"], ["serve"]]) {
    const { status, stderr } = lockstep(...args);
    expect([status, stderr.split("\n")[0]]).toStrictEqual([2, expect.stringContaining(args.join(" "))]);
  }
});

test("installing in a clone builds nothing", () => {
  const built = (): number => statSync(join(ROOT, "dist/index.html")).mtimeMs;
  const before = built();
  npm(ROOT, "run", "prepare");
  expect(built()).toBe(before);
});
