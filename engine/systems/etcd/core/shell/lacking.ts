/** Programs that tutorials use and the console lacks, and the etcdctl commands that do the same. */
import type { EngineRules } from "./engine-rules.ts";
import type { ConsoleMessage } from "./messages.ts";

/** None of these is likely to begin a line of output. */
const PROGRAMS: ReadonlySet<string> = new Set(
  `curl wget http systemctl journalctl ls ll cd pwd cp mv rm ln touch chown chmod tar unzip tee sed sort xargs du df apt apt-get
  yum dnf brew git vi vim nano less ps pkill killall netstat ss lsof openssl cfssl scp rsync goreman helm kubeadm minikube
  python python3 pip useradd groupadd firewall-cmd ufw setenforce hexdump kill wait jobs fg`.split(/\s+/),
);
/** These are also likely keys or values, so they count only with an argument that a sentence would not have. */
const NEEDS_SIGN = /^(?:http|sort|less|kill|wait|jobs|touch|brew)$/;

/** These count only with an argument too. */
const MORE_PROGRAMS =
  /^(?:source|\.|\[|test|read|declare|local|readonly|let|eval|trap|seq|tr|uniq|find|diff|hostname|expr|xxd|service|su)$/;

/** Whether a program only prepares the author's machine, so that the commands after its `&&` make sense without it. */
export const onlyPrepares = (name: string): boolean =>
  /^(?:cd|rm|touch|chown|chmod|tar|unzip|ln|apt|apt-get|yum|dnf|brew)$/.test(name);

export function startsWithLacking(line: string, rules: EngineRules): boolean {
  const [, name = "", operand = ""] = /^\s*(\S*)\s*(\S*)/.exec(line) ?? [];
  if (rules.parsesPastedLines && /^\s*(?:which|source)\s+\S+\s*$/.test(line)) return true;
  if (rules.parsesPastedLines && MORE_PROGRAMS.test(name)) return /^[-$"'\d]|[/.=]\w|^[A-Z_]+$|^etcd/.test(operand);
  return PROGRAMS.has(name) && (!NEEDS_SIGN.test(name) || /^[-%$]|[/:]/.test(operand));
}

/** A program's path, or any name with a flag. */
export const looksLikeCommand = (line: string): boolean =>
  /^(?:\.\/[\w.-]+(?:\s|$)|\/(?:usr|opt|s?bin)\/\S+ +\S|[a-z][\w.-]* +(?:\S+ +){0,2}--?[a-z])/.test(line);

/** By the path of etcd's HTTP API. The first match counts. */
const BY_PATH: readonly (readonly [RegExp, string])[] = [
  [/\/(?:health|readyz|livez)\b/, "endpoint health"],
  [/\/(?:version|metrics|maintenance\/status|v2\/stats)\b/, "endpoint status"],
  [/\/kv\/put\b|-X ?PUT.*\/v2\/keys|\/v2\/keys.*-X ?PUT/, "put KEY VALUE"],
  [/\/kv\/deleterange\b|-X ?DELETE.*\/v2\/keys|\/v2\/keys.*-X ?DELETE/, "del KEY"],
  [/\/watch\b|wait=true/, "watch KEY"],
  [/\/(?:kv\/range|v2\/keys)\b/, "get KEY"],
  [/\/kv\/txn\b/, "txn"],
  [/\/kv\/compaction\b/, "compaction REVISION"],
  [/\/lease\/grant\b/, "lease grant TTL"],
  [/\/lease\/keepalive\b/, "lease keep-alive ID"],
  [/\/lease\/leases\b/, "lease list"],
  [/\/lease\/(revoke|timetolive)\b/, "lease $1 ID"],
  [/\/member\/(list|add|remove|update|promote)\b/, "member $1"],
  [/\/members\b/, "member list"],
  [/\/lock\/lock\b/, "lock NAME"],
  [/\/election\//, "elect NAME PROPOSAL"],
  [/\/auth\/(user|role)\/(add|get|list|delete)\b/, "$1 $2"],
  [/\/auth\/user\/grant\b/, "user grant-role USER ROLE"],
  [/\/auth\/role\/grant\b/, "role grant-permission ROLE TYPE KEY"],
  [/\/auth\/(enable|disable|status)\b/, "auth $1"],
  [/\/maintenance\/defragment\b/, "defrag"],
  [/\/maintenance\/snapshot\b/, "snapshot save FILE"],
  [/\/maintenance\/alarm\b/, "alarm list"],
];

function equivalentOf(name: string, line: string): string | undefined {
  if (/^(?:systemctl|service)$/.test(name) && /\betcd\b/.test(line)) {
    if (/\bstatus\b/.test(line)) return "etcdctl endpoint status";
    return /\bstart\b/.test(line) ? "etcd --name=n1" : undefined;
  }
  if (!/^(?:curl|wget|http)$/.test(name)) return undefined;
  for (const [path, command] of BY_PATH) {
    const [found] = path.exec(line) ?? [];
    if (found !== undefined) return `etcdctl ${found.replace(path, command)}`;
  }
  return undefined;
}

export function lackingNotice(name: string, args: readonly string[]): ConsoleMessage {
  const command = equivalentOf(name, args.join(" ").slice(0, 1_000));
  return command === undefined
    ? { rule: "lacking", figures: { name } }
    : { rule: "instead", figures: { name, command } };
}
