/** Definitions of the key, lease and lock commands. */
import { command, family } from "../cobra/command.ts";
import { flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";
import { CONSISTENCY } from "./flags.ts";

/** The text begins with an empty line, which etcdctl's own usage layout omits. */
const PUT_LONG = `
Puts the given key into the store.

When <value> begins with '-', <value> is interpreted as a flag.
Insert '--' for workaround:

$ put <key> -- <value>
$ put -- <key> <value>

If <value> isn't given as a command line argument and '--ignore-value' is not specified,
this command tries to read the value from standard input.

If <lease> isn't given as a command line argument and '--ignore-lease' is not specified,
this command tries to read the value from standard input.

For example,
$ cat file | put <key>
will store the content of the file to <key>.`;

export const PUT = command(
  "put [options] <key> <value> (<value> can also be given from stdin)",
  "Puts the given key into the store",
  [
    flag("string", "lease", "lease ID (in hexadecimal) to attach to the key", "0"),
    flag("bool", "prev-kv", "return the previous key-value pair before modification"),
    flag("bool", "ignore-value", "updates the key using its current value"),
    flag("bool", "ignore-lease", "updates the key using its current lease"),
  ],
  { long: PUT_LONG },
);

export const get = (rules: ToolRules) =>
  command("get [options] <key> [range_end]", "Gets the key or a range of keys", [
    CONSISTENCY,
    flag("string", "order", "Order of results; ASCEND or DESCEND (ASCEND by default)"),
    flag("string", "sort-by", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION"),
    flag("int64", "limit", "Maximum number of results"),
    flag("bool", "prefix", "Get keys with matching prefix"),
    flag("bool", "from-key", "Get keys that are greater than or equal to the given key using byte compare"),
    flag("int64", "rev", "Specify the kv revision"),
    flag("bool", "keys-only", "Get only the keys"),
    flag("bool", "print-value-only", 'Only write values when using the "simple" output format'),
    ...when(rules.countOnly, flag("bool", "count-only", "Get only the count")),
    ...when(
      rules.revisionBounds,
      flag("int64", "min-create-rev", "Minimum create revision"),
      flag("int64", "max-create-rev", "Maximum create revision"),
      flag("int64", "min-mod-rev", "Minimum modification revision"),
      flag("int64", "max-mod-rev", "Maximum modification revision"),
    ),
    ...when(rules.getStreams, flag("bool", "stream", "Use the RangeStream RPC")),
  ]);

export const del = (rules: ToolRules) =>
  command("del [options] <key> [range_end]", "Removes the specified key or range of keys [key, range_end)", [
    flag("bool", "prefix", "delete keys with matching prefix"),
    flag("bool", "prev-kv", "return deleted key-value pairs"),
    flag("bool", "from-key", "delete keys that are greater than or equal to the given key using byte compare"),
    ...when(rules.rangeDeleteWarns, flag("bool", "range", "delete range of keys")),
  ]);

export const watch = (rules: ToolRules) =>
  command(
    "watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
    "Watches events stream on keys or prefixes",
    [
      flag("bool", "interactive", "Interactive mode", "", "i"),
      flag("bool", "prefix", "Watch on a prefix if prefix is set"),
      flag("int64", "rev", "Revision to start watching"),
      flag("bool", "prev-kv", "get the previous key-value pair before the event happens"),
      ...when(
        rules.progressNotify,
        flag("bool", "progress-notify", "get periodic watch progress notification from server"),
      ),
    ],
  );

const TXN_LONG = `Txn reads multiple etcd requests from standard input and applies them as a single atomic transaction.

A transaction consists of three components:
1) a list of conditions,
2) a list of requests to apply if all the conditions are true,
3) a list of requests to apply if any condition is false.

Example interactive stdin usage:

---
etcdctl txn -i
# compares:
mod("key1") > "0"

# success requests (get, put, delete):
put key1 "overwrote-key1"

# failure requests (get, put, delete):
put key1 "created-key1"
put key2 "some extra key"
---

Refer to https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md#txn-options.`;

export const txn = (rules: ToolRules) =>
  command(
    "txn [options]",
    "Txn processes all the requests in one transaction",
    [flag("bool", "interactive", "Input transaction in interactive mode", "", "i")],
    { long: rules.fullerHelp ? TXN_LONG : "" },
  );

export const COMPACTION = command("compaction [options] <revision>", "Compacts the event history in etcd", [
  flag("bool", "physical", "'true' to wait for compaction to physically remove all old revisions"),
]);

export const lease = (rules: ToolRules) =>
  family("lease <subcommand>", "Lease related commands", [
    command("grant <ttl>", "Creates leases"),
    command("revoke <leaseID>", "Revokes leases"),
    command("timetolive <leaseID> [options]", "Get lease information", [
      flag("bool", "keys", "Get keys attached to this lease"),
    ]),
    command("list", "List all active leases"),
    command("keep-alive [options] <leaseID>", "Keeps leases alive (renew)", [
      // The mistake in this text is etcd's own, left by a search and replace.
      flag(
        "bool",
        "once",
        `Resets the keep-alive time to its original value and ${rules.ownModule ? "cobrautl.Exits" : "exits"} immediately`,
      ),
    ]),
  ]);

export const LOCK = command("lock <lockname> [exec-command arg1 arg2 ...]", "Acquires a named lock", [
  flag("int", "ttl", "timeout for session", "10"),
]);

export const ELECT = command("elect <election-name> [proposal]", "Observes and participates in leader election", [
  flag("bool", "listen", "observation mode", "", "l"),
]);
