import { expect, it } from "vitest";
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import { caseNamed } from "./cases.ts";
import { recordOf } from "./record.ts";
import { resume } from "./resume.ts";

/** Steps triggered by time or by a program step, aimed at the leader, and delaying or dropping a message. */
const KINDS = [
  "figure-8",
  "pause-open-write",
  "leader-dies",
  "missed-delete-published",
  "lost-reply-zookeeper-published",
];
const SLIGHT: Command = { type: "clock", process: "n3" as ProcessId, driftPpm: 0, jumpUs: 1 };

it.each(KINDS)("%s: resumes from any prefix of its recording, running each step once", (id) => {
  const { commands } = recordOf(id);
  for (let done = 0; done <= commands.length; done += 1)
    expect(resume(ALL_SYSTEMS, caseNamed(id), commands.slice(0, done)).commands).toEqual(commands.slice(done));
});

it.each(KINDS)("%s: a user action just before a step, at the same instant, does not displace it", (id) => {
  const { spec, commands } = recordOf(id);
  for (const [i, due] of commands.entries()) {
    const past = [...commands.slice(0, i), { ...due, command: SLIGHT }];
    const rest = resume(ALL_SYSTEMS, caseNamed(id), past).commands;
    expect(rest[0]).toMatchObject({ at: due.at, command: due.command });
    const record = [...past, ...rest];
    const live = new RunExecution(spec, null, ALL_SYSTEMS);
    while (live.replayOne(record, { n: NO_LIMIT, at: rest.at(-1)?.at ?? 0, commands: NO_LIMIT }));
    expect(live.done).toBe(record.length);
  }
});
