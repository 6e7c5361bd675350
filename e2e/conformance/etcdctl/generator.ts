/**
 * Generates random etcdctl sessions for one member: keys, transactions, leases, maintenance, users and help, in every
 * output format, with the flags of every release and some mistakes. Every third session enables authentication. None
 * depends on timing.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { toolRulesOf } from "../../../engine/systems/etcd/core/ctl/rules.ts";
import { treeOf } from "../../../engine/systems/etcd/core/ctl/tree/index.ts";
import { NEWEST } from "../../../engine/systems/etcd/core/releases.ts";
import type { EtcdctlSession, EtcdctlStep } from "./session.ts";

const COMMANDS = 50;

/**
 * Templates: `{name}` expands to one of that name's texts, `[text]` appears one time in four, and `∅` is an empty
 * argument.
 */
const TEXTS: Readonly<Record<string, readonly string[]>> = {
  key: ["a", "a", "a/1", "a/2", "b", "c", "钥匙", "∅"],
  value: ["1", "2", "one", "<&>", "é", "∅"],
  n: ["0", "1", "2", "3", "4", "6", "9", "99", "-1"],
  lease: ["<lease:1>", "<lease:1>", "<lease:2>", "1234", "zz"],
  span: ["{key}", "{key}", "{key} --prefix", "{key} --from-key"],
  target: ["KEY", "create", "MODIFY", "VALUE", "VERSION", "size"],
  getFlag: [
    "--limit={n}",
    "--rev={n}",
    "--keys-only",
    "--count-only",
    "--print-value-only",
    "--stream",
    "--consistency=s",
    "--order=DESCEND",
    "--sort-by={target}",
    "--min-mod-rev={n}",
    "--max-mod-rev={n}",
    "--min-create-rev={n}",
    "--max-create-rev={n}",
  ],
  request: [
    "put {key} {value} [--prev-kv] [--lease={lease}]",
    "put {key} {value} [--ignore-lease]",
    "put {key} {value}",
    "get {span} {getFlag} [{getFlag}]",
    "get {key} {key} [{getFlag}]",
    "del {span} [--prev-kv]",
    "del {key} {key} --range",
  ],
  operator: ["=", "!=", "<", ">"],
  compare: ['value("a") {operator} "1"', 'mod("b") {operator} "{n}"', 'ver("a/1") {operator} "{n}"', 'c("c") = "0"'],
  inTxn: ["{request}", "{request}", "put 'b c' \"d\\te\""],
  upkeep: [
    "lease timetolive {lease} [--keys]",
    "lease keep-alive --once {lease}",
    "lease revoke {lease}",
    "compaction {n} --physical",
    "member list [--consistency=s]",
    "alarm list",
    "alarm disarm",
    "defrag [--cluster]",
    "endpoint health [--cluster]",
    "snapshot save s.db",
    "downgrade validate 3.{n}",
    "auth status",
    "move-leader <member:1>",
  ],
  user: ["ann", "bob"],
  role: ["r", "s"],
  right: ["read", "write", "readwrite"],
  users: [
    "user add {user}:pw",
    "user get {user} [--detail]",
    "user list",
    "user grant-role {user} {role}",
    "user revoke-role {user} {role}",
    "role add {role}",
    "role get {role}",
    "role list",
    "role grant-permission {role} {right} {span}",
    "role revoke-permission {role} {span}",
  ],
  command: treeOf("etcdctl", toolRulesOf(NEWEST)).commands.flatMap((of) => [
    of.name,
    ...of.commands.map((below) => `${of.name} ${below.name}`),
  ]),
  help: ["help {command}", "{command} -h", "{command} --frob"],
  line: ["{request}", "{request}", "{request}", "{request}", "txn", "{upkeep}", "{upkeep}", "{users}", "{help}"],
  format: ["", "", "", "-w json", "-w json", "-w fields", "-w fields", "-w table"],
  who: ["", "--user=root:pw", "--user=root:pw", "--user=ann:pw", "--user=ann:pw", "--user=bob:pw"],
};

const LEASES = ["lease grant 600", "lease grant 900"];
const USERS = [
  "user add root:pw",
  "user add ann:pw",
  "role add r",
  "role grant-permission r readwrite a --prefix",
  "user grant-role ann r",
  "auth enable",
];

export function randomSession(seed: number): EtcdctlSession {
  const rng = rngFor(seed, "etcdctl");
  const hasUsers = seed % 3 === 0;
  const drawn = Array.from({ length: COMMANDS }, () => `{line} {format} [--hex] ${hasUsers ? "{who}" : ""}`);
  const steps = [...LEASES, ...(hasUsers ? USERS : []), ...drawn].map((line) => stepOf(rng, line));
  return { head: { session: `random-${seed}`, members: 1 }, steps };
}

function stepOf(rng: Rng, line: string): EtcdctlStep {
  const args = expandTemplate(rng, line)
    .trim()
    .split(/ +/u)
    .map((word) => word.replace("∅", ""));
  if (args[0] !== "txn") return { args };
  return {
    args,
    stdin: expandTemplate(rng, "{compare}\n[{compare}\n]\n{inTxn}\n[{inTxn}\n]\n[{inTxn}\n]\n").replaceAll("∅", '""'),
  };
}

function expandTemplate(rng: Rng, text: string): string {
  return text
    .replaceAll(/\[([^\]]*)\]/gu, (_, part: string) => (rng.below(4) === 0 ? part : ""))
    .replaceAll(/\{(\w+)\}/gu, (_, name: string) => {
      const texts = TEXTS[name] as readonly string[];
      return expandTemplate(rng, texts[rng.below(texts.length)] as string);
    });
}
