/**
 * etcdctl's setup before its first call: environment variables, output format, certificates, endpoints and credentials.
 */
import { unreachable } from "../../../../base/assert.ts";
import { fromText } from "../api/bytes.ts";
import { type EtcdClientConfig, etcdClientConfig } from "../client/config.ts";
import { durationText } from "../go/duration.ts";
import { type CobraCommand, inheritedFlags, type Path } from "./cobra/command.ts";
import { type Flag, type FlagValues, parseFlags } from "./cobra/flags.ts";
import { type Ctl, EXIT } from "./ctl.ts";
import { type Format, FORMATS } from "./format/printable.ts";

const variable = (flag: string) => `ETCDCTL_${flag.toUpperCase().replaceAll("-", "_")}`;

/** Fills in unset flags from environment variables. Invalid values are ignored. */
export function withEnvironment(path: Path, flags: FlagValues, env: Readonly<Record<string, string>>): FlagValues {
  const values = { ...flags.values };
  const changed = [...flags.changed];
  for (const of of inheritedFlags(path)) {
    const text = env[variable(of.name)];
    if (text === undefined || text === "" || flags.changed.includes(of.name)) continue;
    const parsed = parseFlags([of], [`--${of.name}=${text}`]);
    if (!parsed.ok) continue;
    values[of.name] = parsed.values[of.name] as FlagValues["values"][string];
    changed.push(of.name);
  }
  return { ...flags, values, changed };
}

/** Exits with an error if a flag is set both on the command line and in the environment. */
export function refuseConflicts(ctl: Ctl, path: Path, given: readonly string[]): void {
  for (const of of inheritedFlags(path)) {
    const name = variable(of.name);
    if (!given.includes(of.name) || (ctl.env[name] ?? "") === "") continue;
    ctl.printError(fromText(`${conflictText(ctl, name)}\n`));
    ctl.exit(EXIT.error);
  }
}

function conflictText({ rules }: Ctl, name: string): string {
  const why = "is shadowed by corresponding command-line flag (either unset environment variable or disable flag)";
  if (!rules.ownModule) return `pkg/flags: conflicting environment variable "${name}" ${why}`;
  return JSON.stringify({
    level: "fatal",
    msg: `conflicting environment variable ${why})`,
    "environment-variable": name,
  });
}

/** With `--debug`, prints every global flag as an environment variable. */
export function printDebug(ctl: Ctl, path: Path): void {
  if (!ctl.bool("debug")) return;
  for (const of of inheritedFlags(path)) {
    ctl.printError(fromText(`${variable(of.name)}=${valueText(ctl, of)}\n`));
  }
}

function valueText(ctl: Ctl, { type, name }: Flag): string {
  switch (type) {
    case "bool":
      return String(ctl.bool(name));
    case "stringSlice":
      return `[${ctl.list(name).join(",")}]`;
    case "duration":
      return durationText(ctl.number(name));
    case "string":
      return ctl.text(name);
    case "int":
    case "int64":
    case "uint":
      return String(ctl.number(name));
    default:
      return unreachable(type);
  }
}

export function settleFormat(ctl: Ctl): void {
  const format = FORMATS.find((name) => name === ctl.text("write-out"));
  if (format === undefined) return ctl.fail(EXIT.badFeature, "unsupported output format");
  ctl.format = format satisfies Format;
}

/** Checks the certificate flags and that their files exist. TLS itself is not simulated. */
export function checkCertificates(ctl: Ctl): void {
  for (const name of ["cert", "key", "cacert"])
    if (ctl.given(name) && ctl.text(name) === "") ctl.fail(EXIT.badArgs, `empty string is passed to --${name} option`);
  const [cert, key, cacert] = [ctl.text("cert"), ctl.text("key"), ctl.text("cacert")];
  if ((cert === "") !== (key === ""))
    ctl.fail(EXIT.badArgs, `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  if (ctl.article !== null && cert + cacert !== "") return ctl.article.onCertificates();
  for (const path of [cert, key, cacert])
    if (path !== "" && ctl.files.read(path) === null) ctl.fail(EXIT.badArgs, `open ${path}: no such file or directory`);
}

export interface CtlCredentials {
  readonly name: string;
  /** Null if the password must be prompted for. */
  readonly password: string | null;
}

const NOBODY: CtlCredentials = { name: "", password: "" };

/** Reads the credentials from `--user` and `--password`. */
export function credentials(ctl: Ctl): CtlCredentials {
  const [user, password] = [ctl.text("user"), ctl.text("password")];
  if (user === "" || ctl.text("auth-jwt-token") !== "") return NOBODY;
  if (password !== "") return { name: user, password };
  const colon = user.indexOf(":");
  return colon < 0 ? { name: user, password: null } : { name: user.slice(0, colon), password: user.slice(colon + 1) };
}

/** The error that clientv3.New would return; null if the configuration is valid. */
export function clientProblem(ctl: Ctl): string | null {
  if (ctl.list("endpoints").length === 0) return "etcdclient: no available endpoints";
  const [send, receive] = [ctl.number("max-request-bytes"), ctl.number("max-recv-bytes")];
  if (receive > 0 && send > receive)
    return `gRPC message recv limit (${receive} bytes) must be greater than send limit (${send} bytes)`;
  return null;
}

export function clientConfig(
  ctl: Ctl,
  user: EtcdClientConfig["user"],
  spec: CobraCommand,
  release: EtcdClientConfig["release"],
): EtcdClientConfig {
  const endpoints = ctl.list("endpoints");
  const resolved = (endpoints.length === 0 ? [""] : endpoints).map((endpoint) => ctl.resolve(endpoint));
  const limit = (name: string, usual: number) => (ctl.number(name) > 0 ? ctl.number(name) : usual);
  return etcdClientConfig([...new Set(resolved)], {
    dialTimeout: ctl.number("dial-timeout"),
    keepAlive: { time: Math.max(10_000_000, ctl.number("keepalive-time")), timeout: ctl.number("keepalive-timeout") },
    requireLeader: spec.use.startsWith("watch"),
    user,
    token: ctl.text("auth-jwt-token") || null,
    bytesMax: { send: limit("max-request-bytes", 2 * 1024 * 1024), receive: limit("max-recv-bytes", 2 ** 31 - 1) },
    release,
  });
}
