/** Quotes a command so that a shell reads it back as the same arguments. */

export interface ShellLine {
  /** Null if the line works in every shell of the platform. */
  readonly shell: "PowerShell" | "cmd.exe" | null;
  readonly line: string;
}

export interface Terminal {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
}

/**
 * npx and npm scripts always go through cmd.exe, so a process cannot tell which Windows shell its user has. Where the
 * two need different quotes, there is a line for each.
 */
export function shellLines(
  command: readonly string[],
  { platform, env }: Terminal = process,
): readonly [ShellLine, ...ShellLine[]] {
  // Git Bash sets MSYSTEM.
  if (platform !== "win32" || env["MSYSTEM"] !== undefined)
    return [{ shell: null, line: command.map(forSh).join(" ") }];
  const [powerShell, cmd] = [powerShellLine(command), command.map(forCmd).join(" ")];
  if (powerShell === cmd) return [{ shell: null, line: cmd }];
  return [
    { shell: "PowerShell", line: powerShell },
    { shell: "cmd.exe", line: cmd },
  ];
}

/** The line for the platform's default shell. */
export function shellLine(command: readonly string[], terminal?: Terminal): string {
  return shellLines(command, terminal)[0].line;
}

/** Prints each line after `label`, and names its shell if there are several. */
export function labelled(label: string, lines: readonly ShellLine[]): string[] {
  return lines.map(({ shell, line }) => `${label}${shell === null ? "" : ` (${shell})`}:`.padEnd(10).concat(" ", line));
}

function forSh(arg: string): string {
  if (/^[\w./:,@%+-][\w./:,@%+=-]*$/.test(arg)) return arg;
  return /["$`\\!]/.test(arg) ? `'${arg.replaceAll("'", String.raw`'\''`)}'` : `"${arg}"`;
}

/** PowerShell splits an unquoted flag at a dot or a colon, and may drop an unquoted `--`. */
function isBareOnWindows(arg: string): boolean {
  return /^[\w./:\\=-]+$/.test(arg) && !/^--$|^-.*[.:]/.test(arg);
}

/** The rules of the Windows C runtime. A quote is doubled, because cmd.exe would take `\"` for the end of the string. */
function forRuntime(arg: string): string {
  if (isBareOnWindows(arg)) return arg;
  return `"${arg.replace(/\\+(?="|$)|"/g, (signs) => signs + signs)}"`;
}

/** cmd.exe expands `%NAME%` even in quotes, and honours its escape character only outside them. */
function forCmd(arg: string): string {
  return /%\w+%/.test(arg) ? arg.split("%").map(forRuntime).join("^%") : forRuntime(arg);
}

function forPowerShell(arg: string): string {
  if (isBareOnWindows(arg)) return arg;
  // PowerShell also takes curly quotes for quotes.
  return /[$`"“”„]/.test(arg) ? `'${arg.replace(/['‘’‚‛]/g, "$&$&")}'` : `"${arg}"`;
}

function powerShellLine([program = "", ...args]: readonly string[]): string {
  const call = (name: string): string => (isBareOnWindows(name) ? name : `& ${forPowerShell(name)}`);
  // Versions before and after 7.3 pass these on differently, unless `--%` stops their parsing. That token does not
  // work through npx's PowerShell script.
  if (args.some((arg) => /^$|"|\s.*\\$/s.test(arg)))
    return [call(program === "npx" ? "npx.cmd" : program), "--%", ...args.map(forRuntime)].join(" ");
  return [call(program), ...args.map(forPowerShell)].join(" ");
}
