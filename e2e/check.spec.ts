/** `lockstep check`, from the installed package. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sample } from "../engine/harness/own-locks/samples.ts";
import { ROOT } from "../scripts/lib/files.mjs";
import type { Report } from "../scripts/lock-check/report.ts";
import { expect, type Installed, test } from "./installed.ts";

const GUIDE = /```ts\n([^]*?)```/.exec(readFileSync(join(ROOT, "docs/guides/check-your-lock.md"), "utf8"))?.[1] ?? "";
const clientOf = (body: string): string =>
  `import { critical } from "lockstep/lab";\nexport default async () => {\n${body}\n};`;

function check({ folder, lockstep }: Installed, text: string | Buffer, ...flags: string[]) {
  writeFileSync(join(folder, "lock.ts"), text);
  return lockstep("check", "lock.ts", ...flags);
}

test("the guide's lock is violated between its check and its set, and the run is saved", ({ installed }) => {
  test.slow();
  // As Windows PowerShell saves it.
  const text = Buffer.from(`\ufeff${GUIDE.replaceAll("\n", "\r\n")}`, "utf16le");
  const { status, stdout, stderr } = check(installed, text, "--out", "run.json");
  expect([status, stderr]).toEqual([1, expect.stringContaining("Found a counterexample")]);
  expect(stdout).toMatch(/^Client pause +Violated .* Violated .* Held/m);
  expect(stdout).toMatch(/^lock\.ts:[89]: .*pause/m);
  const saved = readFileSync(join(installed.folder, "run.json"), "utf8");
  expect(saved).toMatch(/await redis\.get\([^]*"quickjs-emscripten": ?"0\.32\.0"/);
});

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
  const flags = ["--noEmit", "--strict", "--module", "nodenext", "--types", "", file];
  const { stdout } = spawnSync(process.execPath, [join(ROOT, "node_modules/typescript/bin/tsc"), ...flags], {
    cwd: project,
    encoding: "utf8",
  });
  expect(stdout.trim()).toMatch(/^types\.mts\(2,14\).*'number' is not assignable to type 'string'\.$/);
});

test("the watchdog stops a built-in function that never ends", { tag: "@long" }, ({ installed }) => {
  const result = check(installed, clientOf("new Array(2 ** 32 - 1).includes(1);"));
  expect(result).toMatchObject({ status: 2, stdout: "Not tested.\n", stderr: expect.stringContaining("real time") });
});

for (const [name, exitCode, lostAfterPause, errors] of [
  ["etcd-fenced.ts", 0, false, []],
  ["etcd-writes-fenced.ts", 1, true, []],
  ["redlock.ts", 1, true, [{ ending: "never" }, { message: expect.stringContaining("already-expired lock") }]],
] as const)
  test(`${name} gets its verdict`, { tag: "@long" }, ({ installed }) => {
    test.setTimeout(240_000);
    const { status, stdout } = check(installed, sample(name), "--json");
    const report = JSON.parse(stdout) as Report;
    const isLost = report.counterexamples.some(
      ({ fault, property }) => fault === "pause" && property === "stale-write",
    );
    expect([status, isLost]).toEqual([exitCode, lostAfterPause]);
    for (const error of errors) expect(report.errors).toContainEqual(expect.objectContaining(error));
  });
