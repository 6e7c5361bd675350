/** What both forms of the gateway are told, checked. */
import * as v from "valibot";
import { readTextFile } from "./text-file.ts";
import type { EtcdOptions } from "../../bin/etcd.mjs";
import { RELEASES } from "../systems/etcd/core/releases.ts";
import { MEMBERS_MAX } from "../sim/command.ts";
import { integer } from "../sim/commands/ranges.ts";
import { UsageError } from "./usage.ts";

const Options = v.strictObject(
  {
    seed: v.optional(v.message(integer(0), "A seed is a whole number, 0 or more."), 1),
    members: v.optional(v.message(integer(1, MEMBERS_MAX), `A cluster has 1 to ${MEMBERS_MAX} members.`)),
    ports: v.optional(
      v.message(
        v.pipe(v.array(integer(0, 65_535)), v.minLength(1), v.maxLength(MEMBERS_MAX)),
        `Ports are 1 to ${MEMBERS_MAX} numbers from 0 to 65535, one for each member.`,
      ),
    ),
    release: v.optional(v.picklist(RELEASES, `The releases are ${RELEASES.join(" and ")}.`)),
    faults: v.optional(v.string("Faults are the text of a faults file."), ""),
    tls: v.optional(
      v.message(v.strictObject({ cert: v.string(), key: v.string() }), "tls is { cert, key }, as PEM text."),
    ),
    allowedHosts: v.optional(
      v.message(
        v.array(v.pipe(v.string(), v.regex(/^(?:[\w.-]+|\[[\da-f:.]+\])(?::\d+)?$/i))),
        "An allowed host is a name such as host.docker.internal, without a scheme or a wildcard.",
      ),
      [],
    ),
    onEvent: v.optional(v.function("onEvent is a function.")),
    onStrike: v.optional(v.function("onStrike is a function.")),
  },
  ({ received }) => `There is no option ${received}.`,
);

export function checkOptions(given: EtcdOptions) {
  const checked = v.safeParse(Options, given);
  if (!checked.success) throw new UsageError(checked.issues[0].message);
  const { members, ports = Array.from({ length: members ?? 3 }, () => 0) } = checked.output;
  if (ports.length !== (members ?? ports.length)) throw new UsageError(`${members} members need ${members} ports.`);
  return { ...checked.output, ports };
}

/** Of a flag. `Number` alone would take "" and "0x10". */
export function numberIn(text: string): number {
  return /^\d+$/.test(text) ? Number(text) : Number.NaN;
}

export interface PortFlags extends Readonly<Partial<Record<"ports" | "cert-file" | "key-file", string>>> {
  readonly "allow-host"?: readonly string[];
}

/** Of the flags that both forms have. */
export function portOptions({
  ports,
  "cert-file": cert,
  "key-file": key,
  "allow-host": allowedHosts,
}: PortFlags): EtcdOptions {
  if (!cert !== !key) throw new UsageError("--cert-file and --key-file go together.");
  const tls =
    cert && key ? { cert: readTextFile(cert, "--cert-file"), key: readTextFile(key, "--key-file") } : undefined;
  return { ports: ports?.split(",").map(numberIn), tls, allowedHosts };
}
