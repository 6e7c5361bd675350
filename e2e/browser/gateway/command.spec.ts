/** `lockstep etcd` as a process: its verdict, its signals, and its run file on the page. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync } from "node:fs";
import { delimiter, dirname } from "node:path";
import { text } from "node:stream/consumers";
import { TestGrpcClient } from "../../fixtures/gateway/client.ts";
import { LOCKSTEP } from "../../fixtures/gateway/launch.ts";
import { startEtcd } from "../../../engine/node/cluster.ts";
import { openPanel } from "../cluster.ts";
import { expect } from "../harness.ts";
import { installed, test } from "./fixtures.ts";

const runFile = (): string => test.info().outputPath("run.lockstep.json");
const node = (script: string): string[] => ["--", process.execPath, "-e", script];

function lockstepEtcd(...args: readonly string[]): string[] {
  mkdirSync(test.info().outputDir, { recursive: true });
  return [LOCKSTEP, "etcd", "--out", runFile(), ...args];
}

test("a run without a client says that it tested nothing, and fails", async () => {
  const child = spawn(
    process.execPath,
    lockstepEtcd("--json", "--fault", "kill leader", ...node("console.log('mine')")),
  );
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  expect(code).toBe(3);
  expect(stderr).toMatch(/mine\n[^]*lockstep: this run tested nothing: no client connected.*\n$/);
  expect(stderr).toMatch(/exit code 3, because no client connected: .*--no-strict/);
  expect(stderr).not.toContain("invariants");
  expect(JSON.parse(stdout)).toMatchObject({
    exitCode: 3,
    commandExitCode: 0,
    testedNothing: "no client connected",
    untriggered: ["kill leader"],
    runFile: runFile(),
  });
});

for (const [receiver, sign] of [
  ["the process group", -1],
  ["Lockstep alone", 1],
] as const)
  test(`a SIGINT to ${receiver} reaches the command once, and a second one keeps the run file`, {
    tag: sign === -1 ? [] : "@long",
  }, async () => {
    test.skip(process.platform === "win32", "Windows has no process groups");
    const script = `process.on("SIGINT", () => { console.log("SIGINT"); setTimeout(() => console.log("cleaned up"), 700) });
      console.log("ready"); setInterval(() => {}, 1000)`;
    const child = spawn(process.execPath, lockstepEtcd(...node(script)), { detached: true });
    const closed = once(child, "close");
    let printed = "";
    child.stdout.on("data", (chunk: Buffer) => (printed += chunk.toString()));
    for (const before of ["ready\n", "ready\nSIGINT\ncleaned up\n"]) {
      await expect.poll(() => printed).toBe(before);
      process.kill(sign * (child.pid as number), "SIGINT");
    }
    expect((await closed)[0]).toBe(137);
    expect([printed.match(/SIGINT/g)?.length, existsSync(runFile())]).toEqual([2, true]);
  });

test("Ctrl+C ends a command that a fault has paused, and the command can still clean up", async () => {
  test.skip(process.platform === "win32", "Windows has no SIGSTOP");
  const script = `const put = () => fetch(process.env.ETCD_URLS.split(",")[0] + "/v3/kv/put", { method: "POST", body: '{"key":"aw=="}' });
    process.on("SIGINT", () => put().then(() => process.exit(5)));
    put(); setInterval(() => {}, 1000)`;
  const args = lockstepEtcd("--fault", "whenever a client calls Put, pause the caller", ...node(script));
  const child = spawn(process.execPath, args, { detached: true });
  const closed = once(child, "close");
  let printed = "";
  child.stderr.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  await expect.poll(() => printed).toContain("injected: whenever");
  process.kill(-(child.pid as number), "SIGINT");
  expect([(await closed)[0], existsSync(runFile())]).toEqual([5, true]);
});

test("a paused command survives the exit of the shell that started Lockstep in the background", async () => {
  test.skip(process.platform === "win32", "Windows has no SIGSTOP");
  const script = `fetch(process.env.ETCD_URLS.split(",")[0] + "/v3/kv/put", { method: "POST", body: '{"key":"aw=="}' });
    console.log("pid " + process.pid)`;
  const fault = "when a client calls Put, pause the caller for 3s";
  const command = [process.execPath, ...lockstepEtcd("--json", "--fault", fault, ...node(script))];
  // With job control, the shell gives the job its own process group, as an interactive shell does.
  const shell = spawn(installed("bash"), ["-c", 'set -m; "$@" & read -r', "bash", ...command], { detached: true });
  const report = text(shell.stdout);
  let printed = "";
  shell.stderr.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  await expect.poll(() => printed, { intervals: [50] }).toContain("injected: when");
  const pid = /pid (\d+)\n/.exec(printed)?.[1] ?? "";
  await expect.poll(() => spawnSync(installed("ps"), ["-o", "state=", "-p", pid]).stdout.toString()).toMatch(/^T/);
  shell.stdin.end();
  expect(JSON.parse(await report), printed).toMatchObject({ exitCode: 0, testedNothing: null });
});

test("etcdctl works with --endpoints, and a new process is not cut off with the old holder", async ({ start }) => {
  const PATH = [dirname(installed("etcdctl")), process.env["PATH"]].join(delimiter);
  const script = `mkfifo "$0"; etcdctl lock --ttl 2 /l > "$0" & read -r key < "$0"; etcdctl put held 1; kill -9 $!; wait
    etcdctl --endpoints="$ETCD_ENDPOINTS" lock /l echo second`;
  const fault = ["--fault", "when key held exists, isolate the holder"];
  const command = lockstepEtcd(...fault, "--", installed("bash"), "-c", script, test.info().outputPath("fifo"));
  const { code, output } = await start([process.execPath, ...command], { PATH });
  expect({ code, output }).toEqual({
    code: 0,
    output: expect.stringMatching(/etcdctl lost \/l: its lease expired[^]*second/),
  });
});

test("of two etcd3 candidates, one is the holder and one a waiter", async ({ start }) => {
  const candidate = `const client = new (require("etcd3").Etcd3)({ hosts: process.env.ETCD_ENDPOINTS.split(",") });
    client.election("job", 2).campaign("me").on("error", () => {}).on("elected", () => process.send("elected"))`;
  const parent = `let elected = 0;
    const all = [0, 1].map(() => child_process.spawn(process.execPath, ["-e", ${JSON.stringify(candidate)}], { stdio: [0, 1, 2, "ipc"] }));
    for (const one of all) one.on("message", () => ++elected === 2 && all.forEach((each) => each.kill()))`;
  const fault = "when a client holds the lock and a client waits for the lock for 500ms, isolate the holder";
  const { code, output } = await start([process.execPath, ...lockstepEtcd("--fault", fault, ...node(parent))]);
  expect({ code, output }).toEqual({
    code: 0,
    output: expect.stringMatching(/isolate the holder \(node( 2)?\)\n[^]*1 lock lost\n$/),
  });
});

test("the page says who deleted a lock", async ({ page }) => {
  const etcd = await startEtcd();
  const client = new TestGrpcClient(etcd.endpoints[0] ?? "");
  const { id: lease } = await client.call("Lease/LeaseGrant", { ttl: 600 });
  await client.call("Lock/Lock", { name: "job", lease });
  const script = `fetch("http://${etcd.endpoints[0]}/v3/kv/deleterange", { method: "POST", body: '{"key":"AA==","range_end":"AA=="}' })`;
  await once(spawn(process.execPath, ["-e", script]), "exit");
  const report = await etcd.stop();
  const { lost } = report;
  expect(lost).toMatchObject([{ cause: "deleted", lock: "job" }]);
  await page.goto("/?story=figure-8&autoplay=0");
  await page.getByRole("button", { name: "Share" }).click();
  await page
    .locator("input[type=file]")
    .setInputFiles({ name: "run.json", mimeType: "application/json", buffer: Buffer.from(report.runFile()) });
  await expect(page.getByText(`${lost[0]?.client} lost job: `).first()).toBeVisible();
  const timeline = await openPanel(page, "Timeline and captions");
  await expect(timeline.getByRole("slider").getByTitle("deleted", { exact: true })).toHaveCount(1);
});
