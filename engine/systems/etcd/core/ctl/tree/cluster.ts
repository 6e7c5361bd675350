/** Definitions of the commands for the cluster and its members. */
import { command, family } from "../cobra/command.ts";
import { flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";
import { CONSISTENCY } from "./flags.ts";

export const ALARM = family("alarm <subcommand>", "Alarm related commands", [
  command("disarm", "Disarms all alarms"),
  command("list", "Lists all alarms"),
]);

const ALL_MEMBERS = flag("bool", "cluster", "use all endpoints from the cluster member list");

export const defrag = (rules: ToolRules) =>
  command("defrag", "Defragments the storage of the etcd members with given endpoints", [
    ALL_MEMBERS,
    ...when(
      !rules.filesLeftToEtcdutl,
      flag("string", "data-dir", "Optional. If present, defragments a data directory not in use by etcd."),
    ),
  ]);

export const endpoint = (rules: ToolRules) =>
  family(
    "endpoint <subcommand>",
    "Endpoint related commands",
    [
      command("health", "Checks the healthiness of endpoints specified in `--endpoints` flag"),
      command("status", "Prints out the status of endpoints specified in `--endpoints` flag", [], {
        long: `When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.
The items in the lists are endpoint, ID, version, db size, is leader, is learner, raft term, raft index, raft applied index, errors.`,
      }),
      command("hashkv", "Prints the KV history hash for each endpoint in --endpoints", [
        flag(
          "int64",
          "rev",
          `maximum revision to hash (default: ${rules.fullerHelp ? "latest revision" : "all revisions"})`,
        ),
      ]),
    ],
    { persistent: [ALL_MEMBERS] },
  );

export const member = (rules: ToolRules) =>
  family("member <subcommand>", "Membership related commands", [
    command("add <memberName> [options]", "Adds a member into the cluster", [
      flag("string", "peer-urls", "comma separated peer URLs for the new member."),
      flag("bool", "learner", "indicates if the new member is raft learner"),
    ]),
    command("remove <memberID>", "Removes a member from the cluster"),
    command("update <memberID> [options]", "Updates a member in the cluster", [
      flag("string", "peer-urls", "comma separated peer URLs for the updated member."),
    ]),
    command("list", "Lists all members in the cluster", when(rules.memberConsistency, CONSISTENCY), {
      long: `When --write-out is set to simple, this command prints out comma-separated member lists for each endpoint.
The items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.`,
    }),
    command("promote <memberID>", "Promotes a non-voting member in the cluster", [], {
      long: "Promotes a non-voting learner member to a voting one in the cluster.",
    }),
  ]);

export const MOVE_LEADER = command(
  "move-leader <transferee-member-id>",
  "Transfers leadership to another etcd cluster member.",
);

export const DOWNGRADE = family("downgrade <TARGET_VERSION>", "Downgrade related commands", [
  command("validate <TARGET_VERSION>", "Validate downgrade capability before starting downgrade"),
  command("enable <TARGET_VERSION>", "Start a downgrade action to cluster"),
  command("cancel", "Cancel the ongoing downgrade action to cluster"),
]);
