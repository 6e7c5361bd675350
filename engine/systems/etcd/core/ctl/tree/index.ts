/**
 * The commands and flags of etcdctl and etcdutl. The help texts are the tools' interface, and are quoted from the etcd
 * and cobra authors (Apache License 2.0).
 *
 * The order of a root's commands is the order in which they are suggested.
 */
import { type CobraCommand, family } from "../cobra/command.ts";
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

const treeCache = new Map<ToolRules, CobraCommand>();

export function treeOf(tool: Tool, rules: ToolRules): CobraCommand {
  if (tool === "etcdutl") return ETCDUTL;
  const tree = treeCache.get(rules) ?? etcdctl(rules);
  treeCache.set(rules, tree);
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

/** The grouped help layout, which omits flags and subcommands and explains how to list them. */
function grouped(root: CobraCommand): CobraCommand {
  const pointing = (of: CobraCommand): CobraCommand =>
    of.commands.length < 2
      ? of
      : { ...of, long: of.short, short: `${of.short}. Use \`etcdctl ${of.name} --help\` to see subcommands` };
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

/** The requests allowed inside `txn`: a separate command tree with an unnamed root. */
export const txnRequests = (rules: ToolRules): CobraCommand =>
  family("", "", [keys.PUT, keys.get(rules), keys.del(rules), own.helpOf(""), own.COMPLETION]);
