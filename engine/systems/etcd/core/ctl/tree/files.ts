/** Definitions of the etcdctl and etcdutl commands for snapshots and data directories. */
import { command, family } from "../cobra/command.ts";
import { type Flag, flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";

const EXAMPLE = `# Save snapshot to a given file
etcdctl snapshot save /backup/etcd-snapshot.db

# Get snapshot from given address and save it to file
etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db

# Get snapshot from given address with certificates
etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.crt --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key snapshot save /backup/etcd-snapshot.db

# Get snapshot with certain user and password
etcdctl --user=root --password=password123 snapshot save /backup/etcd-snapshot.db

# Get snapshot from given address with timeout
etcdctl --endpoints=https://127.0.0.1:2379 --dial-timeout=20s snapshot save /backup/etcd-snapshot.db

# Save snapshot with desirable time format
etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db`;

const MANAGES = "Manages etcd node snapshots";
const RESTORES = "Restores an etcd member snapshot to an etcd directory";

const RESTORE_FLAGS = [
  flag("string", "wal-dir", "Path to the WAL directory (use --data-dir if none given)"),
  flag(
    "string",
    "initial-cluster",
    "Initial cluster configuration for restore bootstrap",
    "default=http://localhost:2380",
  ),
  flag(
    "string",
    "initial-cluster-token",
    "Initial cluster token for the etcd cluster during restore bootstrap",
    "etcd-cluster",
  ),
  flag(
    "string",
    "initial-advertise-peer-urls",
    "List of this member's peer URLs to advertise to the rest of the cluster",
    "http://localhost:2380",
  ),
  flag("string", "name", "Human-readable name for this member", "default"),
  flag("bool", "skip-hash-check", "Ignore snapshot integrity hash value (required if copied from data directory)"),
];

const STATUS = command("status <filename>", "Gets backend snapshot status of a given file", [], {
  long: `When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.
The items in the lists are hash, revision, total keys, total size.`,
});

export function snapshot(rules: ToolRules) {
  const example = rules.fullerHelp ? EXAMPLE : "";
  const save = command("save <filename>", "Stores an etcd node backend snapshot to a given file", [], { example });
  const restore = command("restore <filename> [options]", RESTORES, [
    flag("string", "data-dir", "Path to the data directory"),
    ...RESTORE_FLAGS,
  ]);
  return family("snapshot <subcommand>", MANAGES, [save, ...when(!rules.filesLeftToEtcdutl, restore, STATUS)], {
    example,
  });
}

// ── etcdutl ──

const required = (name: string, usage: string): Flag => ({ ...flag("string", name, usage), isRequired: true });

export const LOCK_TIMEOUT = flag(
  "duration",
  "timeout",
  "time to wait to obtain a file lock on db file, 0 to block indefinitely",
  "10s",
);

export const SNAPSHOT = family("snapshot <subcommand>", MANAGES, [
  command("restore <filename> --data-dir {output dir} [options]", RESTORES, [
    flag("string", "data-dir", "Path to the output data directory"),
    ...RESTORE_FLAGS,
    flag(
      "uint",
      "initial-memory-map-size",
      "Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0",
      "10737418240",
    ),
    flag("uint", "bump-revision", "How much to increase the latest revision after restore"),
    flag(
      "bool",
      "mark-compacted",
      "Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > 0, disallowed otherwise)",
    ),
  ]),
  STATUS,
]);

export const DEFRAG = command("defrag", "Defragments the storage of the etcd", [
  required("data-dir", "Required. Defragments a data directory not in use by etcd."),
]);

export const HASHKV = command(
  "hashkv <filename>",
  "Prints the KV history hash of a given file",
  [flag("int64", "rev", "maximum revision to hash (default: latest revision)")],
  { wordCount: 1 },
);

export const MIGRATE = command(
  "migrate",
  "Migrates schema of etcd data dir files to make them compatible with different etcd version",
  [
    required("data-dir", "Path to the etcd data dir"),
    required(
      "target-version",
      'Target etcd version to migrate contents of data dir. Minimal value 3.5. Format "X.Y" for example 3.6.',
    ),
    flag("bool", "force", "Ignore migration failure and forcefully override storage version. Not recommended."),
  ],
);
