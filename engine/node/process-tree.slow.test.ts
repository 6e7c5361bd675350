import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it, onTestFinished } from "vitest";
import { processState } from "../../e2e/fixtures/process-state.ts";
import { entriesInPowerShell, entriesInPs, readProcess } from "./process-table.ts";
import { ProcessTree } from "./process-tree.ts";
import { ResumeWatchdog } from "./resume-watchdog.ts";

const PATIENT = { timeout: 30_000 };

/** The child is killed when the test ends. */
function start(program: string, args: string[], env = {}): ChildProcessWithoutNullStreams & { pid: number } {
  const child = spawn(program, args, { env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill("SIGKILL"));
  return child as typeof child & { pid: number };
}

async function printedPid({ stdout }: ChildProcessWithoutNullStreams): Promise<number> {
  return Number(String((await once(stdout, "data"))[0]));
}

function treeOf(script: string): { tree: ProcessTree; shell: ReturnType<typeof start> } {
  const tree = ProcessTree.forCommand();
  const shell = start("sh", ["-c", script], tree.env);
  tree.adopt(shell);
  onTestFinished(() => {
    tree.killAll();
    tree.close();
  });
  return { tree, shell };
}

describe.skipIf(process.platform === "win32")("a process tree", () => {
  it("pauses, resumes and kills a grandchild", async () => {
    const { tree, shell } = treeOf("sleep 300 & echo $!; wait");
    const pid = await printedPid(shell);
    expect(tree.pause(pid)).toBe(true);
    await expect.poll(() => processState(pid), PATIENT).toBe("stopped");
    tree.resume(pid);
    await expect.poll(() => processState(pid), PATIENT).toBe("running");
    expect(tree.kill(pid)).toBe(true);
    await expect.poll(() => processState(pid), PATIENT).toBe("gone");
  });

  it.each([
    ["an outsider", true],
    ["the tree", false],
  ])("tells whether a paused process died unplanned, when %s kills it", async (_, isOutsider) => {
    const { tree, shell } = treeOf("sleep 300 & echo $!; wait");
    const pid = await printedPid(shell);
    expect([tree.pause(pid), tree.hasPausedDied]).toEqual([true, false]);
    if (isOutsider) process.kill(pid, "SIGKILL");
    else tree.kill(pid);
    await expect.poll(() => processState(pid), PATIENT).toBe("gone");
    expect(tree.hasPausedDied).toBe(isOutsider);
  });

  it("does not signal a process that the command did not start", () => {
    const { tree } = treeOf("exec sleep 300");
    const { pid } = start("sleep", ["300"]);
    expect([tree.has(pid), tree.pause(pid), tree.kill(pid)]).toEqual([false, false, false]);
    tree.killAll();
    expect(processState(pid)).toBe("running");
  });

  it("does not include what an outside daemon starts with the command's environment", async () => {
    const { tree } = treeOf("exec sleep 300");
    const daemon = start("sh", [
      "-c",
      `exec 3<&0; ${Object.keys(tree.env).join()}=1 sh -c 'echo $$; exec cat' <&3 & wait`,
    ]);
    expect(tree.has(await printedPid(daemon))).toBe(false);
    daemon.stdin.end();
  });

  it("kills a paused descendant whose parent has exited", async () => {
    const { tree, shell } = treeOf("sleep 300 & echo $!");
    const [pid] = await Promise.all([printedPid(shell), once(shell, "exit")]);
    expect([tree.pids(), tree.pause(pid)]).toEqual([[pid], true]);
    tree.killAll();
    await expect.poll(() => processState(pid), PATIENT).toBe("gone");
  });

  it("of this process has its children, but not itself or its parent", () => {
    const tree = ProcessTree.forThisProcess();
    const pids = [start("sleep", ["300"]).pid, process.pid, process.ppid, 0, -1];
    expect(pids.map((pid) => tree.has(pid))).toEqual([true, false, false, false, false]);
  });

  it.each([
    ["exit", [0, null]],
    ["throw", [1, null]],
    ["SIGINT", [null, "SIGINT"]],
    ["SIGTERM", [null, "SIGTERM"]],
    ["SIGHUP", [null, "SIGHUP"]],
    ["SIGKILL", [null, "SIGKILL"]],
  ] as const)("resumes a paused process when its owner ends by %s", async (how, ending) => {
    const { pid } = start("sleep", ["300"]);
    const script = `import { ProcessTree } from ${JSON.stringify(new URL("process-tree.ts", import.meta.url).href)};
      const tree = ProcessTree.forCommand();
      tree.adopt({ pid: ${pid}, exitCode: null, signalCode: null });
      tree.pause(${pid});
      process.stdin.on("data", (how) => { if (String(how) === "throw") throw new Error(); process.exit(0); });`;
    const owner = start(process.execPath, ["--input-type=module", "-e", script]);
    await expect.poll(() => processState(pid), PATIENT).toBe("stopped");
    if (how === "exit" || how === "throw") owner.stdin.write(how);
    else owner.kill(how);
    expect(await once(owner, "exit")).toEqual(ending);
    await expect.poll(() => processState(pid), PATIENT).toBe("running");
  });

  it("has a watchdog that spares a pid with another start time", async () => {
    const [reused, same] = [start("sleep", ["300"]), start("sleep", ["300"])];
    for (const child of [reused, same]) child.kill("SIGSTOP");
    await expect
      .poll(() => [processState(reused.pid), processState(same.pid)], PATIENT)
      .toEqual(["stopped", "stopped"]);
    const watchdog = new ResumeWatchdog();
    watchdog.update([{ pid: reused.pid, parent: 0, started: "1" }, ...[readProcess(same.pid) ?? []].flat()]);
    watchdog.close();
    await expect.poll(() => processState(same.pid), PATIENT).toBe("running");
    expect(processState(reused.pid)).toBe("stopped");
  });
});

it("reads the process table of macOS, without zombies", () => {
  expect(entriesInPs("  501     1 Ss   Sat Dec  5 10:09:31 2026\n  502   501 Z+   Sat Dec  5 10:09:32 2026\n")).toEqual(
    [{ pid: 501, parent: 1, started: "SatDec510:09:312026" }],
  );
});

it("reads the process table of Windows, where a parent's pid may have been reused", () => {
  const entries = entriesInPowerShell(
    "0 0 \r\n8 4 639000000000000002\r\n12 8 639000000000000001\r\n16 8 639000000000000003\r\n",
  );
  expect(entries.map(({ pid, parent }) => [pid, parent])).toEqual([
    [8, 4],
    [12, 0],
    [16, 8],
  ]);
});
