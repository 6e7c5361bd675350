/** Reads the operating system's processes: from `/proc` on Linux, `ps` on macOS and PowerShell on Windows. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/** A pid can be reused, so only the pid and the start time together identify a process. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  /** The start time in the platform's own format, without spaces. */
  readonly started: string;
}

const WINDOWS_QUERY =
  "Get-CimInstance Win32_Process | ForEach-Object { ($_.ProcessId, $_.ParentProcessId, $_.CreationDate.Ticks) -join ' ' }";

/** `ps` on macOS prints start times in the user's language. They are compared as text, so every reader uses this. */
export function plainLocale(): NodeJS.ProcessEnv {
  return { ...process.env, LC_ALL: "C" };
}

/** The living processes by pid. The table is empty if it cannot be read. */
export function readProcessTable(): Map<number, ProcessEntry> {
  return new Map(listProcesses().map((entry) => [entry.pid, entry]));
}

/** Returns null if the process has ended. */
export function readProcess(pid: number): ProcessEntry | null {
  if (process.platform === "win32") return readProcessTable().get(pid) ?? null;
  if (process.platform !== "linux") return entriesInPs(ps("-p", String(pid)))[0] ?? null;
  const stat = unlessGone(() => readFileSync(`/proc/${pid}/stat`, "latin1"));
  // The second field is the program's name in parentheses, which may itself contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const [state, parent, started] = [fields[0], fields[1], fields[19]];
  return started === undefined || state === "Z" ? null : { pid, parent: Number(parent), started };
}

/**
 * Returns a test for whether a process was started with this environment variable. Windows does not tell. On macOS the
 * first test reads every process's environment, because a `ps` for each would block the cluster for seconds.
 */
export function variableTest(name: string): (pid: number) => boolean {
  if (process.platform === "win32") return () => false;
  if (process.platform === "linux")
    return (pid) => unlessGone(() => readFileSync(`/proc/${pid}/environ`, "latin1")).includes(`${name}=`);
  let rows: readonly string[] | undefined;
  return (pid) => {
    rows ??= output("ps", "-A", "-Eww", "-o", "pid=", "-o", "command=")
      .split("\n")
      .filter((row) => row.includes(`${name}=`));
    return rows.some((row) => Number.parseInt(row, 10) === pid);
  };
}

/** Parses the output of `ps -o pid=,ppid=,state=,lstart=`. */
export function entriesInPs(table: string): ProcessEntry[] {
  return table.split("\n").flatMap((row) => {
    const [pid, parent, state = "Z", ...started] = row.trim().split(/\s+/);
    return state.startsWith("Z") ? [] : [{ pid: Number(pid), parent: Number(parent), started: started.join("") }];
  });
}

/** Windows keeps the pid of a parent that has ended. A younger process with that pid is not the parent. */
export function entriesInPowerShell(table: string): ProcessEntry[] {
  const rows = Array.from(table.matchAll(/^(\d+) (\d+) (\d+)\s*$/gm), ([, pid, parent, started = ""]) => ({
    pid: Number(pid),
    parent: Number(parent),
    started,
  }));
  const starts = new Map(rows.map(({ pid, started }) => [pid, BigInt(started)]));
  return rows.map((row) => ((starts.get(row.parent) ?? 0n) > BigInt(row.started) ? { ...row, parent: 0 } : row));
}

function listProcesses(): ProcessEntry[] {
  if (process.platform === "win32")
    return entriesInPowerShell(output("powershell", "-NoProfile", "-NonInteractive", "-Command", WINDOWS_QUERY));
  if (process.platform !== "linux") return entriesInPs(ps("-A"));
  const pids = readdirSync("/proc").map(Number).filter(Boolean);
  return pids.flatMap((pid) => readProcess(pid) ?? []);
}

function ps(...selection: string[]): string {
  return output("ps", "-o", "pid=", "-o", "ppid=", "-o", "state=", "-o", "lstart=", ...selection);
}

function output(program: string, ...args: string[]): string {
  return unlessGone(() =>
    execFileSync(program, args, {
      encoding: "latin1",
      env: plainLocale(),
      stdio: ["ignore", "pipe", "ignore"],
      timeout: 10_000,
      maxBuffer: 64 * 1024 * 1024,
      windowsHide: true,
    }),
  );
}

/** Processes end while they are being read, and those of other users are unreadable. */
function unlessGone(read: () => string): string {
  try {
    return read();
  } catch {
    return "";
  }
}
