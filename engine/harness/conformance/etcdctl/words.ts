/** What a command line of etcdctl is about: its words without flags, with the command's own name in full. */

/** Flags with a value: it may stand apart, and is no word then. */
const VALUED: ReadonlySet<string> = new Set(
  [
    "-w --write-out --endpoints --user --password --auth-jwt-token",
    "--command-timeout --dial-timeout --keepalive-time --keepalive-timeout",
    "--cacert --cert --key -d --discovery-srv --discovery-srv-name",
    "--max-request-bytes --max-recv-bytes",
  ].flatMap((flags) => flags.split(" ")),
);

/** Those whose second word matters here. */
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

/** Up to a bare `--`. */
export function words(args: readonly string[]): readonly string[] {
  const found: string[] = [];
  for (let i = 0; i < args.length && args[i] !== "--"; i += 1) {
    const arg = args[i] as string;
    if (VALUED.has(arg)) i += 1;
    else if (!arg.startsWith("-") || arg === "-") found.push(arg);
  }
  const [command, sub, ...rest] = found;
  if (command === undefined) return found;
  const name = whole(command, COMMANDS);
  return sub === undefined ? [name] : [name, whole(sub, FAMILIES[name] ?? []), ...rest];
}

/** A beginning that only one name has stands for that name. */
function whole(word: string, names: readonly string[]): string {
  const [first, ...others] = names.filter((name) => name.startsWith(word));
  return names.includes(word) || first === undefined || others.length > 0 ? word : first;
}
