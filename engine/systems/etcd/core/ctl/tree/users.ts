/** Definitions of the auth, user and role commands. */
import { command, family } from "../cobra/command.ts";
import { flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";

export const auth = (rules: ToolRules) =>
  family("auth <enable or disable>", "Enable or disable authentication", [
    command("enable", "Enables authentication"),
    command("disable", "Disables authentication"),
    ...when(rules.authStatus, command("status", "Returns authentication status")),
  ]);

export const USER = family("user <subcommand>", "User related commands", [
  command("add <user name or user:password> [options]", "Adds a new user", [
    flag("bool", "interactive", "Read password from stdin instead of interactive terminal", "true"),
    flag("string", "new-user-password", "Supply password from the command line flag"),
    flag("bool", "no-password", "Create a user without password (CN based auth only)"),
  ]),
  command("delete <user name>", "Deletes a user"),
  command("get <user name> [options]", "Gets detailed information of a user", [
    flag("bool", "detail", "Show permissions of roles granted to the user"),
  ]),
  command("list", "Lists all users"),
  command("passwd <user name> [options]", "Changes password of user", [
    flag("bool", "interactive", "If true, read password from stdin instead of interactive terminal", "true"),
  ]),
  command("grant-role <user name> <role name>", "Grants a role to a user"),
  command("revoke-role <user name> <role name>", "Revokes a role from a user"),
]);

export const ROLE = family("role <subcommand>", "Role related commands", [
  command("add <role name>", "Adds a new role"),
  command("delete <role name>", "Deletes a role"),
  command("get <role name>", "Gets detailed information of a role"),
  command("list", "Lists all roles"),
  command("grant-permission [options] <role name> <permission type> <key> [endkey]", "Grants a key to a role", [
    flag("bool", "prefix", "grant a prefix permission"),
    flag(
      "bool",
      "from-key",
      "grant a permission of keys that are greater than or equal to the given key using byte compare",
    ),
  ]),
  command("revoke-permission <role name> <key> [endkey]", "Revokes a key from a role", [
    flag("bool", "prefix", "revoke a prefix permission"),
    flag(
      "bool",
      "from-key",
      "revoke a permission of keys that are greater than or equal to the given key using byte compare",
    ),
  ]),
]);
