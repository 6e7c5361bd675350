/** Makes a postmortem's subject from a recorded run. */
import type { Micros } from "../../base/units.ts";
import type { Command } from "../../bus/command.ts";
import { backingSystemOf, serversLabel } from "../../labs/config.ts";
import type { RecordedStory } from "../../run/cases/case.ts";
import type { RunSpec } from "../../run/config.ts";
import type { RecordedAccount } from "../../run/record-account.ts";
import { SYSTEM_INFO } from "../../systems/all/about.ts";
import type { SystemInfo } from "../../systems/contract/config.ts";
import { NEWEST } from "../../systems/etcd/core/releases.ts";
import { onClock } from "../../trace/account.ts";
import type { TimeSpan } from "../replay.ts";
import { type Subject, withCountedWrites } from "./subject.ts";

function serversOf({ config: { lab, system, etcd } }: RunSpec): Subject["servers"] {
  if (lab === undefined) return { name: system === "etcd" ? `etcd ${etcd?.release ?? NEWEST}` : "Raft", hasRaft: true };
  const about: SystemInfo = SYSTEM_INFO[backingSystemOf(lab.system)];
  return { name: serversLabel(lab), hasRaft: about.raft !== undefined };
}

/** A run may have many thousands of these, and none is a fault by itself. */
export const REQUESTS: ReadonlySet<Command["type"]> = new Set(["write", "read", "console", "outside"]);

/**
 * @param recorded already on the story's clock, as in a replay
 * @param origin the simulation time at which that clock shows 0
 */
export function subjectOf(run: RecordedStory, recorded: RecordedAccount, origin: Micros, span: TimeSpan): Subject {
  const { account, broken } = recorded;
  return {
    spec: run.spec,
    servers: serversOf(run.spec),
    commands: run.commands.flatMap(({ at, command }) =>
      REQUESTS.has(command.type) ? [] : { at: at - origin, command },
    ),
    account: withCountedWrites(account),
    broken,
    from: span.from,
    to: span.to,
  };
}

/** Like `subjectOf`, for an account that is on the run's own clock. */
export function subjectSince(
  run: RecordedStory,
  { account, broken }: RecordedAccount,
  origin: Micros,
  span: TimeSpan,
): Subject {
  const shifted = { account: onClock(account, origin, -origin), broken: broken && { at: broken.at - origin } };
  return subjectOf(run, shifted, origin, span);
}
