import { expect, it } from "vitest";
import { MS, SECOND } from "../base/units.ts";
import type { Command } from "../bus/command.ts";
import { N1, N2, N3 } from "../run/cases/case.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../run/config.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { checkTiming, type FaultTiming, TimedFaults } from "./timed-faults.ts";

const SPEC: RunSpec = { seed: 1, config: { ...DEFAULT_CONFIG, system: "etcd", members: 3, timing: "etcd" } };
const PAUSE: Command = { type: "pause", process: N1 };

async function started() {
  const run = new Run(SPEC, [], undefined, ALL_SYSTEMS);
  const timed = new TimedFaults(run);
  await run.advance(5 * SECOND);
  const dispatch = async (command: Command, timing?: FaultTiming) => {
    const { pending } = timed;
    expect(run.command(command)).toBeNull();
    await timed.plan(pending, timing && { command, timing });
  };
  const log = () => run.commands.map(({ at, command }) => `${(at / SECOND).toFixed(1)} ${command.type}`);
  return { run, dispatch, log };
}

it("a repeated fault becomes commands that replay and rewind to the same run", async () => {
  const { run, dispatch, log } = await started();
  await dispatch(PAUSE, { duration: 2 * SECOND, repeats: { period: 5 * SECOND, times: 2 } });
  expect(log()).toEqual(["5.0 pause", "7.0 resume", "10.0 pause", "12.0 resume"]);
  const shared = new Run(SPEC, run.commands, undefined, ALL_SYSTEMS);
  await Promise.all([run.advance(15 * SECOND), shared.advance(15 * SECOND)]);
  const { hash } = run;
  run.seek(6 * SECOND);
  await run.advance(15 * SECOND);
  expect([shared.hash, run.hash, run.position.commands]).toEqual([hash, hash, 4]);
});

it.each<[Command, string]>([
  [{ type: "partition", groups: [[N1], [N2, N3]] }, "mend"],
  [{ type: "crash", process: N2 }, "restart"],
  [{ type: "disk", process: N2, quality: { fsyncMin: SECOND, fsyncMax: SECOND, tornWrites: true } }, "disk"],
  [{ type: "network", quality: { ...DEFAULT_CONFIG.network, latencyMax: SECOND } }, "network"],
])("%j ends with %s", async (command, repair) => {
  const { run, dispatch, log } = await started();
  await dispatch(command, { duration: SECOND });
  expect(log()).toEqual([`5.0 ${command.type}`, `6.0 ${repair}`]);
  expect(run.commands[1]!.command).not.toEqual(command);
});

it("a later command leaves the schedule in place, but a branch from before the fault has none of it", async () => {
  const { run, dispatch, log } = await started();
  await dispatch(PAUSE, { duration: 2 * SECOND });
  await run.advance(6 * SECOND);
  await dispatch({ type: "crash", process: N2 }, { duration: 3 * SECOND });
  await run.advance(10 * SECOND);
  expect([log(), run.branches]).toEqual([["5.0 pause", "6.0 crash", "7.0 resume", "9.0 restart"], []]);
  run.seek(5_500 * MS);
  await dispatch({ type: "crash", process: N3 });
  expect(log()).toEqual(["5.0 pause", "5.5 crash", "7.0 resume"]);
  run.seek(4 * SECOND);
  await dispatch({ type: "crash", process: N3 });
  expect(log()).toEqual(["4.0 crash"]);
});

it("a stop's duration counts from the exit, also after further commands", async () => {
  const { run, dispatch } = await started();
  let exitedAt = 0;
  await dispatch({ type: "stop", process: N1 }, { duration: 3 * SECOND });
  run.listener = ({ at, event }) => {
    if (event.type === "crashed") exitedAt = at;
  };
  await dispatch(PAUSE, { duration: 2 * SECOND });
  await run.advance(30 * SECOND, () => exitedAt > 0);
  await dispatch({ type: "snapshot", process: N2 });
  expect(exitedAt).toBeGreaterThanOrEqual(7 * SECOND);
  expect(run.commands.at(-1)).toMatchObject({ at: exitedAt + 3 * SECOND, command: { type: "restart", process: N1 } });
});

const ROLLING: FaultTiming = { duration: 3 * SECOND, repeats: { period: 10 * SECOND, times: 3, others: [N2, N3] } };
const turnsOf = ({ commands }: Run): string[] =>
  commands.flatMap(({ at, command }) =>
    command.type === "stop" || command.type === "restart"
      ? `${Math.round(at / SECOND)} ${command.type} ${command.process}`
      : [],
  );

it("a rolling restart waits for a late exit, and keeps its times through further commands", async () => {
  const { run, dispatch } = await started();
  await dispatch({ type: "stop", process: N1 }, ROLLING);
  await run.advance(14 * SECOND);
  await dispatch({ type: "pause", process: N2 }, { duration: 10 * SECOND });
  const turns = turnsOf(run);
  expect(turns).toEqual(["5 stop n1", "15 restart n1", "17 stop n2", "34 restart n2", "36 stop n3", "39 restart n3"]);
  for (const at of [16, 20, 32, 35]) {
    await run.advance(at * SECOND);
    await dispatch({ type: "snapshot", process: N1 });
    expect(turnsOf(run)).toEqual(turns);
  }
});

it("a rolling restart goes on after an early restart, and skips a member that has crashed", async () => {
  const { run, dispatch } = await started();
  await dispatch({ type: "stop", process: N1 }, ROLLING);
  await run.advance(13 * SECOND);
  await dispatch({ type: "restart", process: N1 });
  await dispatch({ type: "crash", process: N2 });
  expect(turnsOf(run)).toEqual(["5 stop n1", "13 restart n1", "25 stop n3", "35 restart n3"]);
});

it.each<[Command, FaultTiming, string, string]>([
  [PAUSE, { duration: 3 * SECOND, repeats: { period: 2 * SECOND, times: 2 } }, "period", "from 3000000 to"],
  [PAUSE, { duration: 0 }, "duration", "from 1 to 600000000"],
  [PAUSE, { repeats: { period: 60 * SECOND, times: 12 } }, "times", "from 1 to 11"],
  [PAUSE, ROLLING, "others", "only a stop"],
  [{ type: "heal" }, { duration: SECOND }, "duration", "heal has no repair"],
])("%j with %j is refused", (command, timing, field, limit) => {
  expect(checkTiming(command, timing)).toEqual({ rule: "invalid", field, problem: expect.stringContaining(limit) });
});
