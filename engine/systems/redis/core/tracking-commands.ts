/** CLIENT TRACKING, CACHING and TRACKINGINFO. They set and show a connection's mode, which `tracking.ts` implements. */
import { lower } from "./bytes.ts";
import { integer } from "./numbers.ts";
import { array, bulk, bulks, error, int, OK, RedisCommandError, type RedisReply, SYNTAX } from "./reply.ts";
import { type RedisSession, TRACKING_FLAGS, type TrackingFlag, type TrackingMode } from "./session.ts";
import { addFlag, has } from "./tracking.ts";

const OFF_FIRST = "before disabling tracking for this client, and then re-enabling it with a different mode.";

export function setTracking(
  session: RedisSession,
  [state = "", ...options]: readonly string[],
  all: readonly RedisSession[],
): RedisReply {
  const mode = readMode(options, all);
  if (lower(state) === "off") {
    session.tracking = null;
    return OK;
  }
  if (lower(state) !== "on") return error(SYNTAX);
  const old = session.tracking?.prefixes ?? [];
  const problem = conflict(session, mode) ?? overlap(old, mode.prefixes);
  if (problem !== null) return error(`ERR ${problem}`);
  const added = mode.flags.includes("bcast") && mode.prefixes.length === 0 ? [""] : mode.prefixes;
  const isCaching = has(session, "caching-yes") || has(session, "caching-no");
  session.tracking = { ...mode, prefixes: [...new Set([...old, ...added])].sort() };
  if (isCaching && has(session, "optin")) addFlag(session, "caching-yes");
  if (isCaching && has(session, "optout")) addFlag(session, "caching-no");
  return OK;
}

function readMode(options: readonly string[], all: readonly RedisSession[]): TrackingMode {
  const flags: TrackingFlag[] = [];
  const prefixes: string[] = [];
  let redirect = 0;
  for (let i = 0; i < options.length; i += 1) {
    const word = lower(options[i] as string);
    if (word === "bcast" || word === "optin" || word === "optout" || word === "noloop") {
      flags.push(word);
      continue;
    }
    i += 1;
    const value = options[i];
    if (value === undefined || (word !== "prefix" && word !== "redirect")) throw new RedisCommandError(SYNTAX);
    if (word === "prefix") prefixes.push(value);
    else if (redirect === 0) redirect = existing(integer(value), all);
    else throw new RedisCommandError("ERR A client can only redirect to a single other client");
  }
  return { flags, redirect, prefixes };
}

function existing(number: number, all: readonly RedisSession[]): number {
  if (all.some((one) => one.number === number)) return number;
  throw new RedisCommandError("ERR The client ID you want redirect to does not exist");
}

function conflict(session: RedisSession, { flags, prefixes }: TrackingMode): string | null {
  const [bcast, optin, optout] = [flags.includes("bcast"), flags.includes("optin"), flags.includes("optout")];
  if (!bcast && prefixes.length > 0) return "PREFIX option requires BCAST mode to be enabled";
  if (session.tracking !== null && has(session, "bcast") !== bcast)
    return `You can't switch BCAST mode on/off ${OFF_FIRST}`;
  if (bcast && (optin || optout)) return "OPTIN and OPTOUT are not compatible with BCAST";
  if (optin && optout) return "You can't specify both OPTIN mode and OPTOUT mode";
  const switches = (optin && has(session, "optout")) || (optout && has(session, "optin"));
  return switches ? `You can't switch OPTIN/OPTOUT mode ${OFF_FIRST}` : null;
}

function overlap(old: readonly string[], added: readonly string[]): string | null {
  for (const [i, prefix] of added.entries()) {
    const other = [...old, ...added.slice(i + 1)].find((one) => one.startsWith(prefix) || prefix.startsWith(one));
    if (other === undefined) continue;
    const which = old.includes(other) ? "an existing" : "another provided";
    return `Prefix '${prefix}' overlaps with ${which} prefix '${other}'. Prefixes for a single client must not overlap.`;
  }
  return null;
}

export function setCaching(session: RedisSession, given: string): RedisReply {
  if (session.tracking === null)
    return error(
      "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled",
    );
  const word = lower(given);
  if (word !== "yes" && word !== "no") return error(SYNTAX);
  const mode = word === "yes" ? "optin" : "optout";
  if (!has(session, mode))
    return error(
      `ERR CLIENT CACHING ${word.toUpperCase()} is only valid when tracking is enabled in ${mode.toUpperCase()} mode.`,
    );
  addFlag(session, `caching-${word}`);
  return OK;
}

export function trackingInfo(session: RedisSession): RedisReply {
  const { tracking } = session;
  const flags = [tracking === null ? "off" : "on", ...TRACKING_FLAGS.filter((flag) => has(session, flag))];
  return array([
    bulk("flags"),
    bulks(flags),
    bulk("redirect"),
    int(tracking?.redirect ?? -1),
    bulk("prefixes"),
    bulks(tracking?.prefixes ?? []),
  ]);
}
