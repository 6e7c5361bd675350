/** Definitions of the commands whose usage text is all that is simulated. */
import { command, family } from "../cobra/command.ts";
import { flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";

export const makeMirror = (rules: ToolRules) =>
  command("make-mirror [options] <destination>", "Makes a mirror at the destination etcd cluster", [
    flag("string", "prefix", "Key-value prefix to mirror"),
    flag(
      "string",
      "dest-prefix",
      "destination prefix to mirror a prefix to a different prefix in the destination cluster",
    ),
    flag("bool", "no-dest-prefix", "mirror key-values to the root of the destination cluster"),
    flag("string", "dest-cert", "Identify secure client using this TLS certificate file for the destination cluster"),
    flag("string", "dest-key", "Identify secure client using this TLS key file"),
    flag("string", "dest-cacert", "Verify certificates of TLS enabled secure servers using this CA bundle"),
    flag("bool", "dest-insecure-transport", "Disable transport security for client connections", "true"),
    ...when(
      rules.mirrorLogsIn,
      flag(
        "string",
        "dest-user",
        "Destination username[:password] for authentication (prompt if password is not supplied)",
      ),
      flag(
        "string",
        "dest-password",
        "Destination password for authentication (if this option is used, --user option shouldn't include password)",
      ),
    ),
    ...when(
      rules.mirrorFromRevision,
      flag("int64", "rev", "Specify the kv revision to start to mirror"),
      flag(
        "uint",
        "max-txn-ops",
        "Maximum number of operations permitted in a transaction during syncing updates.",
        "128",
      ),
    ),
  ]);

export const MIGRATE = command("migrate", "Migrates keys in a v2 store to a mvcc store", [
  flag("bool", "no-ttl", "Do not convert TTL keys"),
  flag("string", "data-dir", "Path to the data directory"),
  flag("string", "wal-dir", "Path to the WAL directory"),
  flag("string", "transformer", "Path to the user-provided transformer program"),
]);

const OF_LOADS =
  ". Different workload models use different configurations in terms of number of clients and expected throughput.";

const checkFlags = (what: string, ofLoads = "") => [
  flag(
    "string",
    "load",
    `The ${what === "perf" ? "performance" : what} check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge)${ofLoads}`,
    "s",
  ),
  flag(
    "string",
    "prefix",
    `The prefix for writing the ${what === "perf" ? "performance" : what} check's keys.`,
    `/etcdctl-check-${what}/`,
  ),
  flag("bool", "auto-compact", "Compact storage with last revision after test is finished."),
  flag("bool", "auto-defrag", "Defragment storage after test is finished."),
];

export const check = (rules: ToolRules) =>
  family("check <subcommand>", "commands for checking properties of the etcd cluster", [
    command(
      "perf [options]",
      "Check the performance of the etcd cluster",
      checkFlags("perf", rules.fullerHelp ? OF_LOADS : ""),
    ),
    command(
      "datascale [options]",
      "Check the memory usage of holding data for different workloads on a given server endpoint.",
      checkFlags("datascale"),
      {
        long: "If no endpoint is provided, localhost will be used. If multiple endpoints are provided, first endpoint will be used.",
      },
    ),
  ]);
