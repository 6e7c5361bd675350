/** Validates the options shared by `lockstep --gateway`, `lockstep etcd` and `startEtcd`. */
import * as v from "valibot";
import { REQUEST_BYTES_MAX } from "../bus/commands/outside.ts";
import { readTextFile } from "./text-file.ts";
import type { EtcdOptions } from "../../bin/etcd.mjs";
import { RELEASES } from "../systems/etcd/core/releases.ts";
import { MEMBERS_MAX } from "../bus/command.ts";
import { integer } from "../bus/commands/ranges.ts";
import { type FreeTimers, timersProblem } from "../systems/contract/timers.ts";
import { UsageError } from "./usage.ts";

const Options = v.strictObject(
  {
    seed: v.optional(v.message(integer(0), "The seed must be a non-negative integer."), 1),
    members: v.optional(v.message(integer(1, MEMBERS_MAX), `A cluster must have 1 to ${MEMBERS_MAX} members.`)),
    ports: v.optional(
      v.message(
        v.pipe(v.array(integer(0, 65_535)), v.minLength(1), v.maxLength(MEMBERS_MAX)),
        `Ports must be 1 to ${MEMBERS_MAX} numbers from 0 to 65535, one for each member.`,
      ),
    ),
    release: v.optional(v.picklist(RELEASES, `The supported releases are ${RELEASES.join(" and ")}.`)),
    quotaBytes: v.optional(
      v.message(
        integer(Number.MIN_SAFE_INTEGER),
        "The quota must be a number of bytes, 0 for the default, or -1 for none.",
      ),
    ),
    maxRequestBytes: v.optional(
      v.message(integer(1, REQUEST_BYTES_MAX), `The request limit must be 1 to ${REQUEST_BYTES_MAX} bytes.`),
    ),
    maxTxnOps: v.optional(v.message(integer(1), "The limit on a transaction's operations must be a positive integer.")),
    heartbeatInterval: v.optional(v.number("The heartbeat interval must be a whole number of milliseconds.")),
    electionTimeout: v.optional(v.number("The election timeout must be a whole number of milliseconds.")),
    faults: v.optional(v.string("faults must be a string with the text of a fault file."), ""),
    tls: v.optional(
      v.message(v.strictObject({ cert: v.string(), key: v.string() }), "tls must be { cert, key }, as PEM text."),
    ),
    allowedHosts: v.optional(
      v.message(
        v.array(v.pipe(v.string(), v.regex(/^(?:[\w.-]+|\[[\da-f:.]+\])(?::\d+)?$/i))),
        "An allowed host must be a name such as host.docker.internal, without a scheme or a wildcard.",
      ),
      [],
    ),
    onEvent: v.optional(v.function("onEvent must be a function.")),
    onCall: v.optional(v.function("onCall must be a function.")),
    onFault: v.optional(v.function("onFault must be a function.")),
  },
  ({ received }) => `There is no option ${received}.`,
);

export function checkOptions(given: EtcdOptions) {
  const checked = v.safeParse(Options, given);
  if (!checked.success) throw new UsageError(checked.issues[0].message);
  const { members, ports = Array.from({ length: members ?? 3 }, () => 0) } = checked.output;
  if (ports.length !== (members ?? ports.length)) throw new UsageError(`${members} members need ${members} ports.`);
  return { ...checked.output, ports, timers: timersOf(checked.output) };
}

/** A timer that is not given keeps etcd's default. */
function timersOf({ heartbeatInterval, electionTimeout }: v.InferOutput<typeof Options>): FreeTimers | undefined {
  if (heartbeatInterval === undefined && electionTimeout === undefined) return undefined;
  const timers = { heartbeatMs: heartbeatInterval ?? 100, electionMs: electionTimeout ?? 1_000 };
  const problem = timersProblem(timers, {
    heartbeatMs: "The heartbeat interval",
    electionMs: electionTimeout === undefined ? "The default election timeout" : "The election timeout",
  });
  if (problem !== null) throw new UsageError(`${problem}.`);
  return timers;
}

/** Parses a flag's integer value. `Number` alone would accept "" and "0x10". */
export function numberIn(text: string): number {
  return /^-?\d+$/.test(text) ? Number(text) : Number.NaN;
}

export interface PortFlags extends Readonly<Partial<Record<"ports" | "cert-file" | "key-file", string>>> {
  readonly "allow-host"?: readonly string[];
}

/** Converts the flags shared by `lockstep --gateway` and `lockstep etcd`. */
export function portOptions({
  ports,
  "cert-file": cert,
  "key-file": key,
  "allow-host": allowedHosts,
}: PortFlags): EtcdOptions {
  if (!cert !== !key) throw new UsageError("--cert-file and --key-file must be used together.");
  const tls =
    cert && key ? { cert: readTextFile(cert, "--cert-file"), key: readTextFile(key, "--key-file") } : undefined;
  return { ports: ports?.split(",").map(numberIn), tls, allowedHosts };
}
