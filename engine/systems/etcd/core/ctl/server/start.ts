/**
 * Handles `etcd …` at the console: decides which machine to start and from which data. Like a service manager, it
 * returns at once.
 */
import type { ProcessId } from "../../../../../bus/command.ts";
import { predates } from "../../../../../bus/engine-rules.ts";
import type { Launch } from "../../../../../bus/launch.ts";
import { RULES } from "../../engine-rules.ts";
import { DEFAULT_QUOTA_BYTES } from "../../member/config.ts";
import type { EtcdRelease } from "../../releases.ts";
import type { Variables } from "../../shell/expand.ts";
import type { Files } from "../../shell/files.ts";
import type { ConsoleMessage, MessageParams, Rule } from "../../shell/messages.ts";
import { type DataDir, imageOf, machineAt, readRestored } from "./data-dir.ts";

export interface StartContext {
  readonly files: Files;
  readonly env: Variables;
  readonly release: EtcdRelease;
  readonly machines: readonly ProcessId[];
  readonly engine?: number;
}

export type Start =
  /** `folder` is the console directory that is handed over to the machine. */
  | { readonly launch: Launch; readonly folder: string | null }
  | { readonly said: ConsoleMessage; readonly code: number }
  | { readonly printed: string };

/** Accepted flags. Most have no effect, because a machine's addresses and the cluster's members are already known. */
const ACCEPTED_FLAGS =
  /^(?:name|data-dir|initial-cluster(?:-state|-token)?|[a-z-]+-(?:peer|client)-urls|log-[a-z]+|logger)$/u;

export function isServer(word: string): boolean {
  return /(?:^|^\.\/|\bbin\/)etcd$/u.test(word);
}

const FORCE_FLAG = "force-new-cluster";
const TIMER_FLAGS: ReadonlySet<string | undefined> = new Set(["heartbeat-interval", "election-timeout"]);
const QUOTA_FLAG = "quota-backend-bytes";

export function startOf(args: readonly string[], context: StartContext): Start {
  const { env, release } = context;
  const takesQuota = !predates(RULES.takesQuotaFlag, context);
  const flags = flagsOf(args);
  if (flags === null) return refused("server-usage");
  if (flags.has("help") || flags.has("h")) return { said: { rule: "server-usage", figures: {} }, code: 0 };
  if (flags.has("version")) return { printed: `etcd Version: ${release}\n` };
  const given = (flag: string) => flags.get(flag) ?? env[`ETCD_${flag.toUpperCase().replaceAll("-", "_")}`];
  if (given(FORCE_FLAG) !== undefined && predates(RULES.takesForceNewCluster, context)) return refused("server-force");
  const isAccepted = (flag: string): boolean =>
    ACCEPTED_FLAGS.test(flag) || flag === FORCE_FLAG || (takesQuota && flag === QUOTA_FLAG);
  const other = [...flags.keys()].find((flag) => !isAccepted(flag));
  const isTimer = TIMER_FLAGS.has(other) && !predates(RULES.explainsTimerFlags, context);
  if (other !== undefined) return refused(isTimer ? "server-timer" : "server-flag", { flag: `--${other}` });
  const quota = takesQuota ? given(QUOTA_FLAG) : undefined;
  if (quota !== undefined && !/^-?\d{1,15}$/.test(quota)) return refused("server-quota", { quota });
  const start = startFrom(given, flags.has("data-dir") ? "server-no-folder" : "server-usage", context);
  if (quota === undefined || !("launch" in start)) return start;
  // As in etcd, 0 means the default, and a negative number turns the quota off.
  return { ...start, launch: { ...start.launch, flags: { quotaBytes: Number(quota) || DEFAULT_QUOTA_BYTES } } };
}

/** The value of a flag, or of its variable. */
type Given = (flag: string) => string | undefined;

/** @param withoutAddress what to say if nothing tells which machine is meant */
function startFrom(given: Given, withoutAddress: Rule, { files, release, machines }: StartContext): Start {
  const folder = given("data-dir") ?? `${given("name") ?? "default"}.etcd`;
  const restored = readRestored(files, folder, release);
  if (typeof restored === "string") return refused("server-damaged", { folder, why: restored });
  const address = given("initial-advertise-peer-urls")?.split(",")[0] ?? given("name");
  if (/^(?:true|1|t)$/i.test(given(FORCE_FLAG) ?? "")) return asNewCluster(restored, folder, address, machines);
  if (restored !== null) return fromFolder(restored, folder, machines);
  return address === undefined ? refused(withoutAddress, { folder }) : fromOwnDisk(address, machines);
}

function fromOwnDisk(address: string, machines: readonly ProcessId[]): Start {
  const machine = machines.find((id) => id === machineAt(address));
  if (machine === undefined) return refused("server-no-machine", { address });
  return { launch: { machine, image: null }, folder: null };
}

/** `--force-new-cluster`: the member goes on alone, with the data on its machine. */
function asNewCluster(
  restored: DataDir | null,
  folder: string,
  address: string | undefined,
  machines: readonly ProcessId[],
): Start {
  if (restored !== null && !restored.isHandedOver) return fromFolder(restored, folder, machines);
  // A member's own folder is named after it by default.
  const owner = restored?.own.node ?? /\b(n\d)(?:\.etcd)?\/?$/.exec(folder)?.[1];
  const machine = machines.find((id) => id === machineAt(owner ?? address ?? ""));
  if (machine === undefined) return refused("server-force-whom");
  return { launch: { machine, image: null, isAlone: true }, folder: null };
}

function fromFolder(restored: DataDir, folder: string, machines: readonly string[]): Start {
  const free = new Set(machines);
  const unplacedMember = restored.state.membership.list().find(({ node }) => !free.delete(node));
  if (unplacedMember !== undefined) return refused("server-no-machine", { address: unplacedMember.peerUrls.join(",") });
  const machine = restored.own.node as string as ProcessId;
  return { launch: { machine, image: restored.isHandedOver ? null : imageOf(restored) }, folder };
}

/**
 * Parses flags like Go's flag package: one or two dashes, with the value after `=` or in the next word. Returns null if
 * a word is not a flag.
 */
function flagsOf(args: readonly string[]): ReadonlyMap<string, string> | null {
  const flags = new Map<string, string>();
  const left = [...args];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/su.exec(word) ?? [];
    if (name === undefined) return null;
    const next = value ?? (left[0]?.startsWith("-") === false ? left.shift() : undefined);
    if (next === undefined && ACCEPTED_FLAGS.test(name)) return null;
    flags.set(name, next ?? "true");
  }
  return flags;
}

function refused(rule: Rule, figures: MessageParams = {}): Start {
  return { said: { rule, figures }, code: 1 };
}
