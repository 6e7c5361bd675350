/** Extracts the positional arguments of an etcdctl command line, and expands abbreviated command names. */

/** Flags that take a value, which may be the next argument. */
const VALUED: ReadonlySet<string> = new Set(
  [
    "-w --write-out --endpoints --user --password --auth-jwt-token",
    "--command-timeout --dial-timeout --keepalive-time --keepalive-timeout",
    "--cacert --cert --key -d --discovery-srv --discovery-srv-name",
    "--max-request-bytes --max-recv-bytes",
  ].flatMap((flags) => flags.split(" ")),
);

/** The commands whose subcommand matters here. */
const FAMILIES: Readonly<Record<string, readonly string[]>> = {
  downgrade: ["cancel", "enable", "validate"],
  member: ["add", "list", "promote", "remove", "update"],
  endpoint: ["hashkv", "health", "status"],
  lease: ["grant", "keep-alive", "list", "revoke", "timetolive"],
  snapshot: ["restore", "save", "status"],
};
const COMMANDS: readonly string[] = [
  Object.keys(FAMILIES).join(" "),
  "get put del txn compaction watch lock elect",
  "alarm defrag move-leader make-mirror migrate check",
  "auth user role version completion options help",
].flatMap((names) => names.split(" "));

/** Stops at a bare `--`. */
export function positionalArgs(args: readonly string[]): readonly string[] {
  const found: string[] = [];
  for (let i = 0; i < args.length && args[i] !== "--"; i += 1) {
    const arg = args[i] as string;
    if (VALUED.has(arg)) i += 1;
    else if (!arg.startsWith("-") || arg === "-") found.push(arg);
  }
  const [command, sub, ...rest] = found;
  if (command === undefined) return found;
  const name = expandPrefix(command, COMMANDS);
  return sub === undefined ? [name] : [name, expandPrefix(sub, FAMILIES[name] ?? []), ...rest];
}

/** Expands an unambiguous prefix to the full name. */
function expandPrefix(word: string, names: readonly string[]): string {
  const [first, ...others] = names.filter((name) => name.startsWith(word));
  return names.includes(word) || first === undefined || others.length > 0 ? word : first;
}
