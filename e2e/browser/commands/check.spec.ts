/** `lockstep check`, from the installed package. */
import { spawn, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sample, shape } from "../../fixtures/own-locks/samples.ts";
import { ROOT } from "../../../scripts/lib/files.ts";
import type { Report } from "../../../app/cli/check/report.ts";
import { expectLoadedHash } from "../cluster.ts";
import { expect, type Installed, test } from "../installed.ts";
import { dropFile, editor } from "../own-lock/editor.ts";
import { printedAddress } from "../program.ts";
import { variantOf } from "../tiers.ts";

const GUIDE = /```ts\n([^]*?)```/.exec(readFileSync(join(ROOT, "docs/guides/check-your-lock.md"), "utf8"))?.[1] ?? "";
const clientOf = (body: string): string =>
  `import { critical } from "lockstep/lab";\nexport default async () => {\n${body}\n};`;

function check({ folder, lockstep }: Installed, text: string | Buffer, ...flags: string[]) {
  writeFileSync(join(folder, "lock.ts"), text);
  return lockstep("check", "lock.ts", ...flags);
}

test("the guide's lock is violated between its check and its set, and its run file plays", async ({
  page,
  installed,
}) => {
  test.slow();
  // As Windows PowerShell saves it.
  const text = Buffer.from(`\ufeff${GUIDE.replaceAll("\n", "\r\n")}`, "utf16le");
  const { status, stdout, stderr } = check(installed, text, "--out", "run.json");
  expect([status, stderr]).toEqual([1, expect.stringContaining("Found a mistake at line 9")]);
  expect(stdout).toMatch(/^Client pause +Violated .* Violated .* Held/m);
  expect(stdout).toMatch(/\(overwrites-other\)\n {2}lock\.ts:9 \| .*\n {2}It takes no fault.*\n {2}Fix: .*NX/);
  const saved = readFileSync(join(installed.folder, "run.json"), "utf8");
  expect(saved).toMatch(/await redis\.get\([^]*"quickjs-emscripten": ?"0\.32\.0"/);

  await page.goto("/?sandbox=locks");
  await expect(page.getByText("C watches B").first()).toBeVisible();
  await dropFile(page, saved);
  await expect(editor(page)).toContainText('await redis.get("job")');
  await expect(page.getByText("This code is its author’s")).toBeVisible();
  await expectLoadedHash(page, (JSON.parse(saved) as { hash: string }).hash);

  const server = spawn(process.execPath, [installed.program, "open", "run.json", "--port", "0", "--no-open"], {
    cwd: installed.folder,
  });
  try {
    await page.goto(await printedAddress(server));
    await expect(page.getByText("The clients run the author’s own code.")).toBeVisible();
    await page.goto("about:blank");
  } finally {
    server.kill();
  }
});

test("CI passes a sound lock, and reports an allowed mistake at its line", ({ installed }) => {
  test.slow();
  const run = (name: string, ...flags: string[]) => check(installed, shape(name), ...flags);
  expect(run("textbook.js")).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^(?!.*Sentinel).*no mistake found, 3 limits/s),
  });
  expect(run("textbook.js", "--fail-on", "violations").status).toBe(1);
  const { status, stdout } = run("blind-delete-try-once.js", "--json", "--allow", "deletes-other");
  const worded = { message: expect.any(String), remedy: expect.any(String) };
  const { mistakes, limits } = JSON.parse(stdout) as Report;
  expect([status, mistakes]).toMatchObject([0, [{ kind: "deletes-other", line: 13, ...worded }]]);
  expect(limits[0]).toEqual({ kind: "lease-expired", line: null, ...worded });
  expect(run("textbook.js", "--allow", "all")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("no-grant"),
  });
});

test(
  "a lock with sentinels is checked, and the last line names the flag for its mistake",
  variantOf("CI passes a sound lock"),
  ({ installed }) => {
    test.slow();
    const program = readFileSync(join(ROOT, "engine/labs/own/starting-points/redis-buggy.txt"), "utf8");
    const withSentinels = program.replace("new Redis()", 'new Redis({ sentinels: [{ host: "s" }], name: "main" })');
    const { status, stdout } = check(installed, withSentinels);
    expect(status).toBe(1);
    expect(stdout).toMatch(/alone causes? exit code 1\. To accept .*--allow deletes-other.*\n$/);
    expect(stdout).toContain("Discovery through Sentinel is not simulated");
  },
);

test(
  "a lock that is never released gets no pass if the servers do not show the holder",
  variantOf("CI passes a sound lock"),
  ({ installed }) => {
    test.slow();
    const program = sample("redis-expiry-in-value.js").replace(/await redis\.eval\(RELEASE.*/, "");
    expect(check(installed, program)).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(/\nNo verdict: .*--allow .*never-released.*\n$/),
    });
  },
);

test("a program that cannot be tested gets its line and exit code 2", ({ installed }) => {
  expect(installed.lockstep("check", "none.ts")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("none.ts: there is no such file"),
  });
  expect(installed.lockstep("check")).toMatchObject({ status: 2, stderr: expect.stringContaining("Name one file") });
  expect(check(installed, clientOf("const = 1;"))).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^lock\.ts:3: SyntaxError.*\n {2}3 \| const = 1;/),
  });
  const { status, stdout } = check(installed, clientOf('throw new Error("\\x1b[2J");'), "--json");
  expect([status, JSON.parse(stdout)]).toMatchObject([2, { verdict: "not-tested", problem: { line: 3 } }]);
});

test("the types of lockstep/lab are published", ({ installed: { project } }) => {
  const file = join(project, "types.mts");
  writeFileSync(
    file,
    'import { counter, critical } from "lockstep/lab";\nexport const n: string = await critical(counter.read);',
  );
  const flags = ["--noEmit", "--pretty", "false", "--strict", "--module", "nodenext", "--types", "", file];
  const { stdout } = spawnSync(process.execPath, [join(ROOT, "node_modules/typescript/bin/tsc"), ...flags], {
    cwd: project,
    encoding: "utf8",
  });
  expect(stdout.trim()).toMatch(/^types\.mts\(2,14\).*'number' is not assignable to type 'string'\.$/);
});

test(
  "the watchdog stops a built-in function that never ends",
  variantOf("a program that cannot be tested"),
  ({ installed }) => {
    const result = check(installed, clientOf("new Array(2 ** 32 - 1).includes(1);"));
    expect(result).toMatchObject({
      status: 2,
      stdout: "Not tested.\n",
      stderr: expect.stringContaining("processor time"),
    });
  },
);

for (const [name, exitCode, lostAfterPause, errors] of [
  ["etcd-fenced.ts", 0, false, []],
  ["etcd-writes-fenced.ts", 1, true, []],
  ["redlock.ts", 1, true, [{ ending: "never" }, { message: expect.stringContaining("already-expired lock") }]],
] as const)
  test(`${name} gets its verdict`, variantOf("the guide's lock is violated"), ({ installed }) => {
    test.setTimeout(240_000);
    const { status, stdout } = check(installed, sample(name), "--json", "--fail-on", "violations");
    const report = JSON.parse(stdout) as Report;
    const isLost = report.counterexamples.some(
      ({ fault, property }) => fault === "pause" && property === "stale-write",
    );
    expect([status, isLost]).toEqual([exitCode, lostAfterPause]);
    for (const error of errors) expect(report.errors).toContainEqual(expect.objectContaining(error));
  });
