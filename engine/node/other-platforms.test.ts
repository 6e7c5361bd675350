/** The code for macOS and Windows, with stand-ins for their programs. */
import { chmodSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { tempFolder } from "../../scripts/test/temp.ts";
import { argumentsInPs, nameOf } from "./client-identity.ts";
import { ProcessTree } from "./process-tree.ts";
import { ResumeWatchdog } from "./resume-watchdog.ts";

/** Above every system's greatest pid, so that no real process is meant. */
const FIRST_PID = 5_000_000;

/** @returns the locale of each call of the program so far */
function standIn(platform: NodeJS.Platform, program: string, script: string): () => string[] {
  const folder = tempFolder({ calls: "", [program]: `#!/bin/sh\necho "$LC_ALL" >> "\${0%/*}/calls"\n${script}\n` });
  chmodSync(join(folder, program), 0o755);
  vi.stubEnv("PATH", folder + delimiter + process.env["PATH"]).stubEnv("LC_ALL", "zh_CN.UTF-8");
  const spy = vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllEnvs();
  });
  return () => readFileSync(join(folder, "calls"), "utf8").split("\n").slice(0, -1);
}

describe.skipIf(process.platform === "win32")("with stand-ins", () => {
  it("macOS finds an orphan among 500 processes with two calls of ps, in the C locale", () => {
    const tree = ProcessTree.forCommand();
    const pids = `seq -f %.0f ${FIRST_PID} ${FIRST_PID + 499}`;
    const calls = standIn(
      "darwin",
      "ps",
      `case "$*" in
        *-Eww*) ${pids} | sed 's/$/ sleep HOME=x/; 8s/$/ ${Object.keys(tree.env).join()}=1/';;
        *) ${pids} | sed 's/$/ 1 S Sat Dec  5 10:09:31 2026/';;
      esac`,
    );
    expect(tree.pids()).toEqual([FIRST_PID + 7]);
    expect(calls()).toEqual(["C", "C"]);
  });

  it("the watchdog reads start times in the same locale", async () => {
    const calls = standIn("darwin", "ps", "");
    const watchdog = new ResumeWatchdog();
    watchdog.update([{ pid: FIRST_PID, parent: 1, started: "1" }]);
    watchdog.close();
    await expect.poll(calls, { timeout: 30_000 }).toEqual(["C"]);
  });

  it("Windows starts PowerShell only if the command has to be killed", () => {
    const calls = standIn("win32", "powershell", `echo ${FIRST_PID} 4 10; echo ${FIRST_PID + 1} ${FIRST_PID} 11`);
    const [tree, command] = [
      ProcessTree.forCommand(),
      { pid: FIRST_PID, exitCode: 0 as number | null, signalCode: null },
    ];
    tree.adopt(command);
    expect([tree.pids(), calls()]).toEqual([[], []]);
    command.exitCode = null;
    expect(tree.pids()).toEqual([FIRST_PID, FIRST_PID + 1]);
  });

  it.each([
    ["ROOT/Application Support/fnm/node alice.mjs", "alice"],
    ["node ROOT/My Big Project/bob smith.mjs a b", "bob smith"],
    ["node My Big Project/run carol.mjs", "run"],
    ["java -cp a.jar:ROOT/My Big Project/b.jar:c.jar org.example.Dave", "Dave"],
  ])("macOS names the client %s", (line, name) => {
    const root = tempFolder({ "Application Support/fnm/node": "", "My Big Project/bob smith.mjs": "" });
    expect(nameOf(argumentsInPs(line.replace("ROOT", root), root))).toBe(name);
  });
});
