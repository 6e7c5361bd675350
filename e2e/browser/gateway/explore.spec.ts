/** `lockstep explore`, from the installed package. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { decodeFile } from "../../../app/shared/link/run-file.ts";
import { externalData } from "../../../scripts/test/runners.ts";
import { expect, type Installed, test } from "../installed.ts";
import { installed as tool } from "./fixtures.ts";
import { variantOf } from "../tiers.ts";

test.describe.configure({ timeout: 1_200_000 });
test.skip(process.platform === "win32", "Windows cannot pause a process");

const example = ({ root }: Installed, variant: string): string[] => [
  process.execPath,
  join(root, "examples/javascript/guest-list/test.mjs"),
  variant,
];

/** A test program, which has `put(key)` and the number of its `run`, from 1. */
function program({ folder }: Installed, body: string): string[] {
  const source = `import * as fs from "node:fs";
    import { spawn } from "node:child_process";
    fs.appendFileSync("runs", ".");
    const run = fs.readFileSync("runs").length;
    const url = process.env.ETCD_URLS.split(",")[0] + "/v3/kv/put";
    const put = (key) => fetch(url, { method: "POST", body: JSON.stringify({ key: btoa(key) }) });
    ${body}`;
  writeFileSync(join(folder, "app.mjs"), source);
  return [process.execPath, "app.mjs"];
}

function explore({ lockstep }: Installed, ...args: readonly string[]) {
  const { status, stdout, stderr } = lockstep("explore", "--json", ...args);
  expect(stdout, stderr).not.toBe("");
  return { status, stderr, ...JSON.parse(stdout) };
}

/** The process's state as `ps` shows it, or "" if it has ended. A zombie has ended too. */
function stateOf(pid: string): string {
  return spawnSync("ps", ["-o", "state=", "-p", pid], { encoding: "utf8" }).stdout.trim().charAt(0).replace("Z", "");
}

test("finds the example's bug, and writes a story that the page accepts", async ({ installed }) => {
  const found = explore(installed, "--junit", "junit.xml", "--", ...example(installed, "buggy"));
  const failure = found.results.at(-1);
  expect(found).toMatchObject({ status: 1, error: null });
  expect(failure).toMatchObject({ status: "failed", reproduce: expect.stringContaining(`--fault "${failure.fault}"`) });
  expect(failure.summary.join("\n")).toContain("alice changed /guests/list after losing /guests/lock.");
  expect(failure.reproduce).not.toContain("mask");
  expect(found.stderr).toContain(`lockstep.mjs open ${failure.runFile}`);
  const again = spawnSync("sh", ["-c", failure.reproduce], { cwd: installed.folder, encoding: "utf8" });
  expect([again.status, again.stdout]).toEqual([1, expect.stringContaining("FAIL: expected alice and bob")]);
  expect(readFileSync(join(installed.folder, "junit.xml"), "utf8")).toContain('failures="1"');
  expect(await decodeFile(new Blob([readFileSync(failure.runFile)]))).toMatchObject({
    ok: true,
    value: { story: { captions: expect.arrayContaining([expect.objectContaining({ heading: failure.summary[1] })]) } },
  });
});

for (const [name, body, flags, error] of [
  ["fails", 'await put("a"); process.exit(3);', [], "exited with code 3 without any fault"],
  ["never connects", "", [], "add --ports 2379,0,0"],
  ["hangs", "setInterval(() => {}, 1000);", ["--timeout", "200ms"], "did not finish within 0.2 s"],
  ["is a cached go test", String.raw`console.log("ok  \tlock\t(cached)");`, [], "Add -count=1"],
  ["leaves a file behind", 'if (run > 1) process.exit(1); await put("a");', [], "files that an earlier run left"],
  ["never repeats its call", 'if (run === 1) await put("a");', ["--max-runs", "2"], "No fault could be tested"],
] as const)
  test(`stops if the command ${name}`, ({ installed }) => {
    const { status, stderr } = explore(installed, ...flags, "--", ...program(installed, body));
    expect([status, stderr]).toEqual([2, expect.stringContaining(error)]);
  });

/** `withLock(work)` polls for a lock of 2 s, with a new connection for each request. */
const LOCK = `import { request } from "node:http";
  import { setTimeout as sleep } from "node:timers/promises";
  const post = (path, body) => new Promise((resolve) => {
    const reply = async (response) => resolve(JSON.parse((await response.toArray()).join("")));
    request(url.replace("kv/put", path), { method: "POST", agent: false }, reply).end(JSON.stringify(body));
  });
  async function withLock(poll, work) {
    const [key, value] = [btoa("job"), btoa(Math.random())];
    for (;;) {
      const { ID: lease } = await post("lease/grant", { TTL: 2 });
      const put = { compare: [{ key, target: "CREATE" }], success: [{ requestPut: { key, value, lease } }] };
      if (lease && (await post("kv/txn", put)).succeeded) break;
      await sleep(poll);
    }
    await work();
    await post("kv/txn", { compare: [{ key, target: "VALUE", value }], success: [{ requestDeleteRange: { key } }] });
  }
  const increment = async () => {
    const n = Number(fs.readFileSync("counter", "utf8"));
    await sleep(400);
    fs.writeFileSync("counter", String(n + 1));
  };
  const check = () => {
    console.log("ok so far\\n".repeat(30));
    if (fs.readFileSync("counter", "utf8") !== "2") throw new Error("an update is lost");
  };`;

test(
  "finds a pause between calls with a slow poller, and saves the whole output",
  variantOf("finds the example's bug"),
  ({ installed }) => {
    const body = `${LOCK}
    if (process.argv[2]) await withLock(1800, increment);
    else {
      fs.writeFileSync("counter", "0");
      const exit = (name) => new Promise((resolve) => spawn(process.execPath, ["app.mjs", name]).on("exit", resolve));
      await Promise.all(["a", "b"].map(exit));
      check();
    }`;
    const { status, results } = explore(installed, "--max-runs", "3", "--", ...program(installed, body));
    const { fault, summary, errorLines, outputFile, repeated } = results.at(-1);
    expect([status, fault, repeated]).toEqual([1, expect.stringMatching(/^\d+ms after/), { failed: 2, of: 2 }]);
    expect(summary.join("\n")).toMatch(/was working.*lost job: its lease expired.*acquired job.*released job/s);
    expect(errorLines).toContain("Error: an update is lost");
    expect(readFileSync(outputFile, "utf8").match(/ok so far/g)).toHaveLength(30);
  },
);

test("singles out one of two workers in one process", variantOf("finds the example's bug"), ({ installed }) => {
  const body = `${LOCK}
    fs.writeFileSync("counter", "0");
    await Promise.all([withLock(50, increment), withLock(50, increment)]);
    check();`;
  const { status, results, coverage } = explore(installed, "--max-runs", "12", "--", ...program(installed, body));
  expect([status, coverage.notTested]).toEqual([1, [expect.stringContaining("a pause of one worker of app")]]);
  expect(results.at(-1).fault).toMatch(/(?:delay the reply|isolate the caller).* or until another client has held/);
  expect(results.at(-1).summary.join("\n")).toMatch(/app \(worker 1\) lost job.*app \(worker 2\) acquired job/s);
});

test("no report repeats a password or a value, even one that only the clean run sent", ({ installed }) => {
  const body = `const post = (path, body) => fetch(url.replace("kv/put", path), { method: "POST", body: JSON.stringify(body) });
    const isStored = await post("kv/put", { key: btoa("a"), value: btoa("sample-value") }).catch(() => null);
    if (!isStored?.ok) throw new Error(["no", "sample-value", btoa("sample-value"), process.argv[2]].join(" "));
    await post("auth/user/add", { name: "app", password: process.argv[2] }).catch(() => null);`;
  const command = [...program(installed, body), "sample-password"];
  const found = explore(installed, "--jobs", "4", "--junit", "junit.xml", "--", ...command);
  const { outputFile, runFile, reproduce } = found.results.find(
    ({ status }: { status: string }) => status === "failed",
  );
  const files = [join(installed.folder, "junit.xml"), outputFile, runFile].map((path) => readFileSync(path, "utf8"));
  for (const report of [JSON.stringify(found), ...files]) {
    expect(report).toContain("Error: no *** *** ***");
    expect(report).not.toMatch(/sample-|c2FtcGxl/);
  }
  expect(reproduce).toMatch(/app\.mjs "\*\*\*"$/);
});

test("fails if no two clients compete, in JSON and JUnit too", ({ installed }) => {
  const command = program(installed, 'await put("a").catch(() => null);');
  const found = explore(installed, "--max-runs", "1", "--junit", "junit.xml", "--", ...command);
  expect(found).toMatchObject({ status: 2, exitCode: 2, error: expect.stringContaining("No two clients competed") });
  expect(readFileSync(join(installed.folder, "junit.xml"), "utf8")).toMatch(/errors="1".*No two clients competed/s);
});

test(
  "a partial search passes if the clients compete under a fault that it left out",
  variantOf("fails if no two clients compete"),
  ({ installed }) => {
    // The clean run and the one fault's run have a single worker.
    const body = `${LOCK}
    await Promise.all((run > 2 ? [1, 2] : [1]).map(() => withLock(50, () => sleep(100)))).catch(() => null);`;
    const found = explore(installed, "--max-runs", "1", "--", ...program(installed, body));
    expect([found.status, found.stderr]).toEqual([
      0,
      expect.stringContaining("competed only with a fault that was left"),
    ]);
  },
);

test("two shards plan each fault once between them", ({ installed }) => {
  const command = program(installed, 'await put("a").catch(() => null);');
  const planOf = (...flags: string[]): string[] => {
    const { status, results, untried } = explore(
      installed,
      "--max-runs",
      "2",
      ...flags,
      "--no-strict",
      "--",
      ...command,
    );
    expect(status).toBe(0);
    const faults: string[] = [...results.map(({ fault }: { fault: string }) => fault), ...untried];
    // The length of the short delay follows each clean run's timing.
    return faults.map((fault) => fault.replace(/by 0\.\d+s$/, "briefly"));
  };
  const shards = ["1/2", "2/2"].map((shard) => planOf("--jobs", "2", "--shard", shard));
  expect(shards.map(({ length }) => length)).not.toContain(0);
  expect(shards.flat().toSorted()).toEqual(planOf().toSorted());
});

test("a clean run that hangs shows its progress, and its output after Ctrl+C", async ({ installed }) => {
  const args = [installed.program, "explore", "--", "sh", "-c", "echo waiting for a password; sleep 600"];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "ignore", "pipe"] });
  let printed = "";
  child.stderr.setEncoding("utf8").on("data", (text) => (printed += text));
  try {
    await expect.poll(() => printed).toContain("no client has connected yet; last output: waiting");
  } finally {
    child.kill("SIGINT");
  }
  expect(await once(child, "close")).toEqual([2, null]);
  expect(printed).toMatch(/interrupted by SIGINT.*\| waiting for a password/s);
});

test("--list-faults checks the faults that it is given", ({ installed }) => {
  const statusOf = (...args: string[]) => installed.lockstep("etcd", "--list-faults", ...args).status;
  expect([
    statusOf("--faults", "gone.txt"),
    statusOf("--fault", "crash the ledaer"),
    statusOf("--fault", "heal"),
  ]).toEqual([2, 2, 0]);
});

test("stops if the command does not exist", ({ installed }) => {
  const { status, stderr } = explore(installed, "--", "no-such-command");
  expect([status, stderr]).toEqual([2, expect.stringContaining("no-such-command: command not found")]);
});

test("Ctrl+C during a pause reports the results so far, and leaves no process", async ({ installed }) => {
  // The lease makes the pause as long as it can be while it is still tried first.
  const body = `const daemon = spawn("sleep", ["600"], { detached: true, stdio: "ignore" });
    daemon.unref();
    fs.appendFileSync("pids", daemon.pid + " " + process.pid + " ");
    await fetch(url.replace("kv/put", "lease/grant"), { method: "POST", body: '{"TTL":7}' });
    await put("a");`;
  const args = [installed.program, "explore", "--json", "--junit", "junit.xml", "--", ...program(installed, body)];
  const child = spawn(process.execPath, args, { cwd: installed.folder, stdio: ["ignore", "pipe", "ignore"] });
  const printed = child.stdout.setEncoding("utf8").toArray();
  const file = join(installed.folder, "pids");
  const states = (): string[] => (existsSync(file) ? readFileSync(file, "utf8").trim().split(" ").map(stateOf) : []);
  try {
    await expect.poll(states).toContain("T");
  } finally {
    child.kill("SIGINT");
  }
  expect(await once(child, "exit")).toEqual([2, null]);
  expect(JSON.parse((await printed).join(""))).toMatchObject({ interrupted: true, runs: 2, results: [] });
  expect(readFileSync(join(installed.folder, "junit.xml"), "utf8")).toContain("interrupted by SIGINT");
  await expect.poll(states).toEqual(["", "", "", ""]);
});

test(
  "a hang is a failure, also at a key that is random in each run",
  variantOf("finds the example's bug"),
  ({ installed }) => {
    const body = `const key = Array.from({ length: 12 }, () => "ghijklmnop"[Math.floor(Math.random() * 10)]).join("");
    if (!(await put(key).catch(() => null))?.ok) setInterval(() => {}, 1000);`;
    const { status, results } = explore(installed, "--timeout", "5s", "--", ...program(installed, body));
    expect([status, results.at(-1)]).toMatchObject([
      1,
      { fault: "when app calls Put, drop the reply", commandExitCode: null },
    ]);
    const again = spawnSync("sh", ["-c", results.at(-1).reproduce.replace("--timeout 5s", "--timeout 1s")], {
      cwd: installed.folder,
    });
    expect(again.status).toBe(124);
  },
);

test(
  "in a project with the package, the printed line uses npx and reproduces the failure",
  variantOf("finds the example's bug"),
  ({ installed }) => {
    const { project, program: script } = installed;
    const args = [script, "explore", "--json", "--members", "5", "--", ...example(installed, "buggy")];
    const { results } = JSON.parse(spawnSync(process.execPath, args, { cwd: project, encoding: "utf8" }).stdout);
    const again = spawnSync("sh", ["-c", results.at(-1).reproduce], { cwd: project, encoding: "utf8" });
    expect(results.at(-1).reproduce).toMatch(/^npx --no-install lockstep etcd /);
    expect([again.status, again.stdout]).toEqual([1, expect.stringContaining("FAIL: expected alice and bob")]);
  },
);

test(
  "the shards of the fixed example find nothing, and cover each fault once",
  variantOf("two shards plan each fault once"),
  ({ installed }) => {
    const search = (...flags: string[]) => explore(installed, ...flags, "--", ...example(installed, "fixed"));
    const shards = ["1/2", "2/2"].map((shard) => search("--jobs", "4", "--shard", shard));
    const faults: string[] = shards.flatMap(({ results }) => results.map(({ fault }: { fault: string }) => fault));
    expect(shards.map(({ status }) => status)).toEqual([0, 0]);
    // The number of pauses between calls follows each clean run's timing.
    const atCalls = (lines: string[]) => lines.filter((line) => line.startsWith("when"));
    const whole = search("--max-runs", "1");
    expect(atCalls(faults)).toHaveLength(atCalls([whole.results[0].fault, ...whole.untried]).length);
    expect(faults).toHaveLength(shards[0].planned + shards[1].planned);
    expect(new Set(faults).size).toBe(faults.length);
  },
);

for (const [name, status] of [
  ["TestBuggy", 1],
  ["TestFixed", 0],
] as const)
  test(`the search of Go's ${name} exits ${status}`, variantOf("finds the example's bug"), ({ installed }) => {
    const command = [
      tool("go"),
      "test",
      "-C",
      join(installed.root, "examples/go"),
      "-count=1",
      "-run",
      name,
      "./guestlist",
    ];
    expect(explore(installed, "--jobs", "2", "--", ...command)).toMatchObject({ status, error: null });
  });

const pip = (packages: string): string => `python3 -m venv env && env/bin/pip install --quiet ${packages}`;
const ETCD3 = "npm init --yes && npm install etcd3@1.1.2";

// docs/internals/testing.md describes the optional folder with these tests of third-party etcd libraries.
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
  test(
    `finds the bug in ${command}, and tells its cause`,
    variantOf("finds the example's bug"),
    async ({ installed }) => {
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
    },
  );
