/** Progress goes to stderr, so that stdout carries only a command's result. */

export function log(line: string) {
  process.stderr.write(`${line}\n`);
}

/** @returns formats the time since this call */
export function stopwatch(): () => string {
  const start = performance.now();
  return () => `${((performance.now() - start) / 1_000).toFixed(1)} s`;
}

/** Picks the line that names the cause from the output of npm, git or a build. */
export function causeIn(output: string) {
  const [, cause] = /^(?:npm (?:error|ERR!) (?!code |errno |syscall )|fatal: |\S*Error: )(.+)$/m.exec(output) ?? [];
  return cause ?? output.trim().split("\n").at(-1) ?? "";
}
