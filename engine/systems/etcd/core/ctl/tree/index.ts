/**
 * The commands and flags of etcdctl and etcdutl. Their texts are the tools' interface, in the words of the etcd authors and of
 * cobra's (Apache License 2.0).
 *
 * The order of a root's commands is that in which they are guessed.
 */
import { type CobraCommand, family, nameOf } from "../cobra/command.ts";
import { type Flag, flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";
import * as cluster from "./cluster.ts";
import * as files from "./files.ts";
import { globalFlags, WRITE_OUT } from "./flags.ts";
import * as keys from "./keys.ts";
import * as others from "./others.ts";
import * as own from "./own.ts";
import * as users from "./users.ts";

export type Tool = "etcdctl" | "etcdutl";

export const toolsOf = (rules: ToolRules): readonly Tool[] => ["etcdctl", ...when<Tool>(rules.etcdutl, "etcdutl")];

const made = new Map<ToolRules, CobraCommand>();

export function treeOf(tool: Tool, rules: ToolRules): CobraCommand {
  if (tool === "etcdutl") return ETCDUTL;
  const tree = made.get(rules) ?? etcdctl(rules);
  made.set(rules, tree);
  return tree;
}

function etcdctl(rules: ToolRules): CobraCommand {
  const commands = [
    keys.get(rules),
    keys.PUT,
    keys.del(rules),
    keys.txn(rules),
    keys.COMPACTION,
    cluster.ALARM,
    cluster.defrag(rules),
    cluster.endpoint(rules),
    cluster.MOVE_LEADER,
    keys.watch(rules),
    own.versionOf("etcdctl"),
    keys.lease(rules),
    cluster.member(rules),
    files.snapshot(rules),
    others.makeMirror(rules),
    ...when(!rules.noMigrate, others.MIGRATE),
    keys.LOCK,
    keys.ELECT,
    users.auth(rules),
    users.USER,
    users.ROLE,
    others.check(rules),
    own.helpOf("etcdctl"),
    rules.ownCompletion ? own.OWN_COMPLETION : own.COMPLETION,
    ...when(rules.downgrade, cluster.DOWNGRADE),
  ];
  const root = family("etcdctl", "A simple command line client for etcd3.", commands, {
    persistent: globalFlags(rules),
  });
  return rules.groupedHelp ? grouped(root) : root;
}

const GROUPS = {
  "Key-value commands": ["get", "put", "del", "txn", "compaction", "watch", "lease"],
  "Cluster maintenance commands": ["alarm", "defrag", "endpoint", "move-leader", "member", "snapshot", "downgrade"],
  "Concurrency commands": ["lock", "elect"],
  "Authentication commands": ["auth", "user", "role"],
  "Utility commands": ["version", "make-mirror", "check", "completion", "options", "help"],
};

const hidden = (of: Flag): Flag => ({ ...of, isHidden: true });

/** Its help names neither flags nor the commands of a family, but says where they are. */
function grouped(root: CobraCommand): CobraCommand {
  const pointing = (of: CobraCommand): CobraCommand =>
    of.commands.length < 2
      ? of
      : { ...of, long: of.short, short: `${of.short}. Use \`etcdctl ${nameOf(of)} --help\` to see subcommands` };
  return {
    ...root,
    groups: GROUPS,
    commands: [...root.commands.map(pointing), own.OPTIONS],
    flags: [hidden(flag("bool", "help", "help for etcdctl", "", "h"))],
    persistent: root.persistent.map(hidden),
  };
}

const ETCDUTL = family(
  "etcdutl",
  "An administrative command line tool for etcd3.",
  [
    files.DEFRAG,
    files.SNAPSHOT,
    files.HASHKV,
    own.versionOf("etcdutl"),
    own.OWN_COMPLETION,
    files.MIGRATE,
    own.helpOf("etcdutl"),
  ],
  { persistent: [files.LOCK_TIMEOUT, WRITE_OUT] },
);

/** The requests of a transaction: a tree of its own, whose root has no name. */
export const txnRequests = (rules: ToolRules): CobraCommand =>
  family("", "", [keys.PUT, keys.get(rules), keys.del(rules), own.helpOf(""), own.COMPLETION]);
