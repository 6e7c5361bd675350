import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** What the operating system says about a process, for tests of signals. Not for Windows. */
export function processState(pid: number | undefined): "running" | "stopped" | "gone" {
  const state = stateLetter(String(pid));
  if (state === "" || state === "Z") return "gone";
  return state === "T" ? "stopped" : "running";
}

function stateLetter(pid: string): string {
  if (process.platform !== "linux")
    return spawnSync("ps", ["-o", "state=", "-p", pid], { encoding: "utf8" }).stdout.trim().charAt(0);
  try {
    return /^State:\s+(\w)/m.exec(readFileSync(`/proc/${pid}/status`, "latin1"))?.[1] ?? "";
  } catch {
    return "";
  }
}
