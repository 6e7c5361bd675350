/**
 * `lockstep explore` on tests of third-party etcd libraries. docs/internals/testing.md describes the optional folder
 * that has them.
 */
import { spawnSync } from "node:child_process";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { externalData } from "../../scripts/test/runners.ts";
import { expect, test } from "../installed.ts";

test.describe.configure({ timeout: 900_000 });
test.skip(process.platform === "win32", "Windows cannot pause a process");

const pip = (packages: string): string => `python3 -m venv env && env/bin/pip install --quiet ${packages}`;
const ETCD3 = "npm init --yes && npm install etcd3@1.1.2";

for (const [folder, install, command, runsMax, cause] of [
  ["python", pip("etcd3gw==2.8.0"), "env/bin/python file_counter.py", 10, /was working.*lease expired.*acquired/s],
  [
    "python",
    pip("pytest 'tooz[etcd3gw]==9.2.0'"),
    "env/bin/pytest -q test_tooz.py -k short",
    10,
    /was working.*lease expired/s,
  ],
  [
    "python",
    pip("pytest aetcd==1.0.0"),
    "env/bin/pytest -q test_aetcd.py -k default",
    10,
    /had not acquired.*never released/s,
  ],
  [
    "node",
    ETCD3,
    "node --test election.test.js",
    10,
    /again, which changed nothing.*deadlock.*(?:for itself|ahead of the others)/s,
  ],
  ["node", ETCD3, "env BUG=1 node --test cache.test.js", 10, /missed the put of \/cfg\/a/],
  ["go", "go test -c -o lock.test .", "./lock.test -test.run MutexUnfenced", 30, /changed \/counter after/],
] as const)
  test(`finds the bug in ${command}, and tells its cause`, {
    tag: command.endsWith("cache.test.js") ? [] : "@long",
  }, async ({ installed }) => {
    const source = externalData(join("../library-tests", folder));
    test.skip(source === null, "the optional library tests are not here");
    await cp(source ?? "", installed.folder, { recursive: true });
    const { status, stderr } = spawnSync("sh", ["-c", `chmod -R u+w . && ${install}`], {
      cwd: installed.folder,
      encoding: "utf8",
    });
    test.skip(status !== 0, `its packages cannot be installed: ${stderr}`);
    const { stdout } = installed.lockstep(
      "explore",
      "--json",
      "--max-runs",
      String(runsMax),
      "--",
      ...command.split(" "),
    );
    const { exitCode, runs, results } = JSON.parse(stdout);
    expect([exitCode, runs <= runsMax]).toEqual([1, true]);
    expect(results.at(-1).summary.join("\n")).toMatch(cause);
  });
