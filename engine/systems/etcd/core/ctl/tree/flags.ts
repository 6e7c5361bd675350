/** Flags shared by several commands. */
import { flag } from "../cobra/flags.ts";
import { type ToolRules, when } from "../rules.ts";

export const CONSISTENCY = flag("string", "consistency", "Linearizable(l) or Serializable(s)", "l");
export const WRITE_OUT = flag(
  "string",
  "write-out",
  "set the output format (fields, json, protobuf, simple, table)",
  "simple",
  "w",
);

const TIMEOUTS = [
  flag("duration", "dial-timeout", "dial timeout for client connections", "2s"),
  flag("duration", "command-timeout", "timeout for short running command (excluding dial timeout)", "5s"),
  flag("duration", "keepalive-time", "keepalive time for client connections", "2s"),
  flag("duration", "keepalive-timeout", "keepalive timeout for client connections", "6s"),
];

export const globalFlags = (rules: ToolRules) => [
  flag("stringSlice", "endpoints", "gRPC endpoints", "[127.0.0.1:2379]"),
  flag("bool", "debug", "enable client-side debug logging"),
  WRITE_OUT,
  flag("bool", "hex", "print byte strings as hex encoded strings"),
  ...TIMEOUTS,
  flag("bool", "insecure-transport", "disable transport security for client connections", "true"),
  flag("bool", "insecure-discovery", "accept insecure SRV records describing cluster endpoints", "true"),
  flag(
    "bool",
    "insecure-skip-tls-verify",
    "skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)",
  ),
  flag("string", "cert", "identify secure client using this TLS certificate file"),
  flag("string", "key", "identify secure client using this TLS key file"),
  flag("string", "cacert", "verify certificates of TLS-enabled secure servers using this CA bundle"),
  flag("string", "user", "username[:password] for authentication (prompt if password is not supplied)"),
  flag(
    "string",
    "password",
    "password for authentication (if this option is used, --user option shouldn't include password)",
  ),
  flag("string", "discovery-srv", "domain name to query for SRV records describing cluster endpoints", "", "d"),
  flag("string", "discovery-srv-name", "service name to query when using DNS discovery"),
  ...when(
    rules.sizeLimits,
    flag(
      "int",
      "max-request-bytes",
      "client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)",
    ),
    flag("int", "max-recv-bytes", 'client-side response receive limit in bytes (if 0, it defaults to "math.MaxInt32")'),
  ),
  ...when(
    rules.givenToken,
    flag(
      "string",
      "auth-jwt-token",
      "JWT token used for authentication (if this option is used, --user and --password should not be set)",
    ),
  ),
];
