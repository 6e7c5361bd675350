/** The package as a user gets it: installed into an empty folder elsewhere. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { spawn } from "cross-spawn";
import { TestGrpcClient } from "../../fixtures/gateway/client.ts";
import { launch, WITH_PAGE } from "../../fixtures/gateway/launch.ts";
import { listFiles, ROOT } from "../../../scripts/lib/files.ts";
import { leader } from "../cluster.ts";
import { expect, install, type Installed, npm, packageIn, scratchFolder, test } from "../installed.ts";
import { HAS_V7, linkNamed } from "../../stored/corpus.ts";
import { printedAddress } from "../program.ts";
import { variantOf } from "../tiers.ts";

const PACKAGE_BYTES_MAX = 87_000_000;
const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as { version: string };

function lockstep(...args: string[]) {
  return spawnSync(process.execPath, ["bin/lockstep.mjs", ...args], { cwd: ROOT, encoding: "utf8", timeout: 30_000 });
}

test("installed from a tarball, it has no dependencies and serves the page", async ({ page, installed }) => {
  await expectWorkingPackage(page, installed);
});

// A git URL runs the same build as `npm pack` would.
test(
  "installed from a git URL, it has no dependencies and serves the page",
  variantOf("installed from a tarball"),
  async ({ page }) => {
    test.skip(!existsSync(join(ROOT, ".git")), "this is no clone");
    test.setTimeout(600_000);
    const folder = scratchFolder();
    install(folder, `git+${pathToFileURL(ROOT).href}`);
    const installed = packageIn(folder);
    await expectWorkingPackage(page, installed);
    await cp(join(ROOT, "e2e/fixtures/own-locks/programs/redlock.ts.txt"), join(installed.folder, "lock.ts"));
    // Other files test these commands from the tarball.
    const example = join(installed.root, "examples/javascript/guest-list/test.mjs");
    for (const [args, status, output] of [
      [["export", "figure-8", "a.png"], 0, /a\.png/],
      [["export", "lose-a-write", "kit/"], 0, /challenge="lose-a-write"/],
      [["check", "lock.ts", "--fail-on", "violations", "--out", "run.json"], 1, /Violated/],
      [["etcd", "--no-strict", "--", process.execPath, "-p", "6 * 7"], 0, /42/],
      [["explore", "--", process.execPath, example, "buggy"], 1, /FAILED in run/],
    ] as const) {
      const ended = installed.lockstep(...args);
      expect([ended.status, ended.stdout + ended.stderr]).toEqual([status, expect.stringMatching(output)]);
    }
    const opened = spawn(process.execPath, [installed.program, "open", "run.json", "--no-open", "--port", "0"], {
      cwd: installed.folder,
    });
    try {
      await page.goto(await printedAddress(opened));
      await expect(page.getByRole("button", { name: /^n1\b/ }).first()).toBeVisible();
    } finally {
      opened.kill();
    }
  },
);

async function expectWorkingPackage(page: Page, { project, root, program }: Installed): Promise<void> {
  expect(readdirSync(join(root, "..")).filter((entry) => !entry.startsWith("."))).toStrictEqual(["lockstep"]);
  expect(listFiles(root).reduce((bytes, name) => bytes + statSync(join(root, name)).size, 0)).toBeLessThan(
    PACKAGE_BYTES_MAX,
  );
  expect(readdirSync(root)).not.toContain("node_modules");
  expect(npm(project, "exec", "--offline", "--", "lockstep", "--version")).toBe(version);
  await putThroughGateway(page, program);
  const script = 'import("lockstep/etcd").then((it) => it.startEtcd()).then((etcd) => etcd.stop())';
  execFileSync(process.execPath, ["-e", script], { cwd: project });
  await visit(page, program);
  expect(readdirSync(root)).toEqual(expect.arrayContaining(["LICENSE", "NOTICE"]));
  const notices = readFileSync(join(root, "dist-gateway/LICENSES.txt"), "utf8");
  expect(notices).toMatch(/^hpack\.js \d[^]*^ws \d/m);
  expect(notices).toMatch(/^@resvg\/resvg-wasm \d[^]*^dejavu-fonts-ttf \d[^]*Bitstream Vera/m);
  expect(notices).toMatch(/quickjs-wasmfile[^]*^etcd3 \d[^]*^redlock v\d/m);
  await expectRemedyWithoutBuild(root);
}

/** npm leaves the package in this state if it is not allowed to run a git dependency's prepare script. */
async function expectRemedyWithoutBuild(root: string): Promise<void> {
  const installed = scratchFolder();
  for (const name of ["bin", "package.json"]) await cp(join(root, name), join(installed, name), { recursive: true });
  for (const args of [["--port", "0"], ["etcd"], ["export"], WITH_PAGE])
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
  expect(lockstep("--help")).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/--no-open[^]*lockstep export SOURCE/),
  });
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
