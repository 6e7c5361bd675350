/** Writes command lines that can be pasted into a shell. */

export function shellLine(args: readonly string[], platform: NodeJS.Platform = process.platform): string {
  return args.map((arg) => quoted(arg, platform)).join(" ");
}

/** The program's name as the user typed it: `lockstep` is on the PATH only while npx runs. */
export function lockstepLine(...args: readonly string[]): string {
  const launcher = process.env["npm_command"] === "exec" ? ["npx", "--no-install"] : [];
  return shellLine([...launcher, "lockstep", ...args]);
}

function quoted(arg: string, platform: NodeJS.Platform): string {
  if (platform === "win32") return /^[\w./:\\=-]+$/.test(arg) ? arg : `"${arg.replaceAll('"', '\\"')}"`;
  if (/^[\w./:,@%+-][\w./:,@%+=-]*$/.test(arg)) return arg;
  return /["$`\\!]/.test(arg) ? `'${arg.replaceAll("'", String.raw`'\''`)}'` : `"${arg}"`;
}
