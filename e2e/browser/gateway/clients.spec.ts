/** Real clients against both forms of the gateway. */
import { mkdirSync, readFileSync } from "node:fs";
import { LOCKSTEP } from "../../fixtures/gateway/launch.ts";
import { expectLoadedHash, leader } from "../cluster.ts";
import { expect } from "../harness.ts";
import { type Ended, installed, test } from "./fixtures.ts";
import { chooseInMenu } from "../header.ts";
import { variantOf } from "../tiers.ts";

// One after the other: the first of each language fetches and compiles its libraries.
test.describe.configure({ mode: "default", timeout: 600_000 });

const node = (file: string) => [process.execPath, file];
// As the listings are compiled, so that Go's cache serves both.
const go = (work: string) => [
  installed("go"),
  "test",
  "-C",
  "examples/go",
  "-count=1",
  "-trimpath",
  "-vet=off",
  "-v",
  "-hold",
  work,
];
const java = () => [installed("mvn"), "-B", "-q", "-f", "examples/java"];

const CLIENTS = [
  ["etcdctl", "all answered", () => [installed("bash"), "e2e/browser/gateway/etcdctl.sh", installed("etcdctl")]],
  ["etcd3", "all answered", () => node("e2e/browser/gateway/etcd3.ts")],
  ["lock.test", "--- PASS", () => go("10ms")],
  ["MyLock", "Each worked alone.", java],
] as const;
const QUICK = { WORK_SECONDS: "0" };

const runFile = (): string => test.info().outputPath("run.lockstep.json");

function lockstepEtcd(...args: readonly string[]): string[] {
  mkdirSync(test.info().outputDir, { recursive: true });
  return [process.execPath, LOCKSTEP, "etcd", "--seed", "7", "--out", runFile(), ...args];
}

const ended = (code: number, outputPart: string): Ended => ({
  code,
  output: expect.stringContaining(outputPart) as never,
});

for (const [name, says, command] of CLIENTS) {
  const tag = name === "etcd3" ? ["@quick"] : name === "MyLock" ? ["@long"] : [];
  test(`${name} passes against the cluster in Node`, { tag }, async ({ start }) => {
    expect(await start(lockstepEtcd("--", ...command()), QUICK)).toEqual(ended(0, says));
  });

  test(`${name} passes against the page, and appears on its stage`, {
    tag: name === "etcd3" ? [] : ["@long"],
  }, async ({ page, gateway }) => {
    expect(await gateway.start(command(), QUICK)).toEqual(ended(0, says));
    if (process.platform === "linux") await expect(page.getByRole("group", { name }).first()).toBeVisible();
  });
}

test("the Go lock survives a leader crash, and the printed link replays that on the site", async ({
  start,
  page,
  baseURL,
}) => {
  const done = await start(
    lockstepEtcd(
      "--fault",
      "while a client holds the lock for 300ms, crash the leader",
      "--page",
      baseURL ?? "",
      "--",
      ...go("2s"),
    ),
  );
  expect(done).toEqual(ended(0, "crash the leader (n2)"));
  await page.goto(/replay: (\S+)/.exec(done.output)?.[1] ?? "");
  await expect(leader(page)).toHaveAccessibleName(/^n[13]/);
  await expect(page.getByText("From the recording")).toBeVisible();
  await expectLoadedHash(page, JSON.parse(readFileSync(runFile(), "utf8")).hash);
});

test("lockstep etcd exits with its command's exit code, or reports the error", { tag: "@quick" }, async ({ start }) => {
  const exits = lockstepEtcd("--fault", "at 1s, crash n1", "--", process.execPath, "-e", "process.exit(5)");
  expect(await start(exits)).toEqual(ended(5, "never triggered: at 1s, crash n1"));
  expect(await start(lockstepEtcd("--", "./no-such-program"))).toEqual(ended(127, "command not found"));
  expect(await start(lockstepEtcd("--fault", "at 1s, crash n7"))).toEqual(ended(2, "--fault: There is no n7"));
});

test("lockstep etcd passes arguments unchanged, with or without the separator", async ({ start }) => {
  const args = ["TestA|TestB", String.raw`C:\Program Files\锁`, '"%PATH%" ^&', "", "--seed"];
  const echo = [process.execPath, "-p", "JSON.stringify(process.argv.slice(1))", ...args];
  for (const command of [["--", ...echo], echo])
    expect(await start(lockstepEtcd("--no-strict", ...command))).toEqual(ended(0, JSON.stringify(args)));
});

test("with a certificate, the ports also accept TLS", async ({ start }) => {
  const [cert, key] = [test.info().outputPath("cert.pem"), test.info().outputPath("key.pem")];
  const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=etcd -addext subjectAltName=IP:127.0.0.1".split(" ");
  const put = [installed("etcdctl"), "--cacert", cert, "--dial-timeout=60s", "--command-timeout=60s", "put", "k", "v"];
  const command = lockstepEtcd("--cert-file", cert, "--key-file", key, "--", ...put);
  await start([installed("openssl"), ...request, "-out", cert, "-keyout", key]);
  expect(await start(command)).toEqual(ended(0, "OK"));
});

test("the example in TypeScript passes", async ({ start }) => {
  expect(await start(node("examples/typescript/lock.test.ts"))).toEqual(ended(0, "pass 1"));
});

for (const [name, command, faults, code, says] of [
  ["Java", java, "crash-the-leader", 0, "Each worked alone."],
  ["Java", java, "cut-off-the-holder", 1, "Two worked at once."],
  ["Go", () => go("10s"), "cut-off-the-holder", 1, "lost /jobs/invoice: its lease expired"],
] as const)
  test(`${name}, ${faults}: ${says}`, variantOf("the Go lock survives a leader crash"), async ({ start }) => {
    expect(await start(lockstepEtcd("--faults", `examples/faults/${faults}.txt`, "--", ...command()))).toEqual(
      ended(code, says),
    );
  });

for (const [name, command, waiters, says] of [
  ["Java", java, 2, "Two worked at once."],
  ["Go", () => go("10s"), 0, "the lock was gone"],
] as const)
  test(
    `${name}, cut off on the stage: ${says}`,
    variantOf("a restarted program does not inherit the fault"),
    async ({ page, gateway }) => {
      const done = gateway.start(command());
      await page.getByText(name === "Go" ? "Has the lock" : "2 more waiting", { exact: true }).waitFor();
      // Beside the drawer there is room for one client, and the terminal has it.
      await chooseInMenu(page, "Details");
      await page.getByRole("button", { name: name === "Go" ? "lock.test" : "MyLock", exact: true }).click();
      await page
        .getByText(name === "Go" ? "Txn" : "Watch", { exact: true })
        .nth(name === "Go" ? 0 : 1)
        .waitFor();
      await page.getByRole("button", { name: /^Cut: / }).click();
      // The card shows only the holder's loss, so the waiting threads' losses are read from the list of events.
      await expect(page.getByText("Its lock is gone")).toBeVisible();
      await expect(page.getByRole("complementary").getByText("lost its place in the queue")).toHaveCount(waiters);
      await page.getByRole("button", { name: /^Heal: / }).click();
      expect(await done).toEqual(ended(1, says));
    },
  );
