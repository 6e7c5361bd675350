/** Each generated line gives bash's output, files and exit code, or is refused. `SHELL_LINES` sets their number. */
import { spawnSync } from "node:child_process";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { rngFor } from "../../../engine/base/rng.ts";
import { CURRENT_RULES, type EngineRules } from "../../../engine/systems/etcd/core/shell/engine-rules.ts";
import { Files, HOME } from "../../../engine/systems/etcd/core/shell/files.ts";
import { quoteWord } from "../../../engine/systems/etcd/core/shell/grammar.ts";
import { Shell } from "../../../engine/systems/etcd/core/shell/shell.ts";
import type { ShellOutput, Tools } from "../../../engine/systems/etcd/core/shell/tools.ts";
import { PRELUDE, shellLine } from "./shell-lines.ts";

const hasTools = process.platform === "linux" && spawnSync("bash", ["-c", "type grep awk timeout"]).status === 0;
const rng = rngFor(1, "shell lines");
const LINES = Array.from({ length: Number(process.env["SHELL_LINES"] ?? 600) }, () => shellLine(rng));
/** A leap day, in microseconds. */
const NOW = 1_835_425_323_250_000;
const SEPARATOR = "\n=====\n";

async function inBash(): Promise<string[]> {
  await using temporary = await mkdtempDisposable(join(tmpdir(), "lockstep-bash-"));
  const cwd = temporary.path;
  const runs = LINES.map(
    (line) =>
      `rm -rf g d; (${PRELUDE}; eval ${quoteWord(line)}) </dev/null; printf '|%s|' $?; cat f g; printf '${SEPARATOR}'`,
  );
  const input = [`date() { command date -d @${NOW / 1e6} "$@"; }`, ...runs].join("\n");
  const env = { PATH: process.env["PATH"], HOME, LC_ALL: "C", TZ: "UTC" };
  const { stdout } = spawnSync("bash", { cwd, env, input, stdio: ["pipe", "pipe", "ignore"], maxBuffer: Infinity });
  return stdout.toString("latin1").split(SEPARATOR);
}

const NO_TOOLS: Tools = {
  has: () => false,
  toolFor: () => null,
  releaseHint: () => null,
  isEndless: () => false,
  clock: () => ({ awake: 0, wall: NOW }),
  start: () => {},
  sleep: () => {},
  typedInto: () => null,
  preset: () => null,
};

/** Null for a refusal. */
function inConsole(line: string, rules: EngineRules): string | null {
  const files = new Files(rules);
  const result = { stdout: "", isRefused: false };
  const output: ShellOutput = {
    write: (stream, text) => (result.stdout += stream === "stdout" ? text : ""),
    say: ({ rule }) => (result.isRefused ||= !/^(?:unset-empty|exited|output|comment|look|open)$/.test(rule)),
    echo: () => {},
  };
  const shell = new Shell(NO_TOOLS, output, files, rules);
  for (const text of [PRELUDE, line]) shell.enter(`${text}\n`);
  shell.runQueued();
  // A command that is not complete waits for its next line, where bash reports the end of its input.
  const code = shell.waiting.isOpen ? 2 : shell.code;
  return result.isRefused ? null : `${result.stdout}|${code}|${files.read("f")}${files.read("g") ?? ""}`;
}

describe.runIf(hasTools)("compared with bash", () => {
  let expected: string[] = [];
  beforeAll(async () => void (expected = await inBash()), 100 * LINES.length);

  const answered = (rules: EngineRules) =>
    LINES.map((line, i) => ({ line, ours: inConsole(line, rules), bash: expected[i] })).filter(
      ({ ours }) => ours !== null,
    );

  it(
    "no line is wrong, and most are not refused",
    () => {
      const results = answered(CURRENT_RULES);
      expect(results.filter(({ ours, bash }) => ours !== bash)).toEqual([]);
      expect(results.length).toBeGreaterThan(LINES.length / 2);
    },
    100 * LINES.length,
  );

  it.each(["refusesOtherForms", "expandsLikeBash", "needsExport", "hasStrictPrograms"])(
    "a shell without the rule %s is found out",
    (rule) => {
      expect(answered({ ...CURRENT_RULES, [rule]: false }).some(({ ours, bash }) => ours !== bash)).toBe(true);
    },
  );
});
