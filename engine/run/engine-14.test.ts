/** Outcomes that engine 14 has corrected, and that a stored run of engine 13 keeps. */
import { expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import { labOf, who } from "../labs/cases/parts.ts";
import { labRunConfig } from "./labs.ts";
import { N1, N2, N3 } from "./cases/case.ts";
import { DEFAULT_CONFIG, type RunConfig } from "./config.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

/** The view's parts some seconds after the commands, by engine 13 and by the current one. */
function partsAfter(config: RunConfig, seconds: number, ...commands: Command[]) {
  return Promise.all(
    [{ engine: 13 }, {}].map(async (engine) => {
      const run = new Run({ seed: 1, config, ...engine }, [], undefined, ALL_SYSTEMS);
      await run.advance(6 * SECOND);
      for (const command of commands) expect(run.command(command)).toBeNull();
      await run.advance((6 + seconds) * SECOND);
      return run.keyframe().parts;
    }),
  );
}

const CONSOLE: RunConfig = {
  ...DEFAULT_CONFIG,
  system: "etcd",
  members: 3,
  timing: "etcd",
  clients: 0,
  etcd: { console: true },
};

async function printed(text: string, seconds: number): Promise<string[]> {
  const parts = await partsAfter(CONSOLE, seconds, {
    type: "console",
    client: "c1" as ProcessId,
    input: { do: "line", text },
  });
  return parts.map((one) => one?.etcd?.fields.console?.lines.map((line) => line.text).join("") ?? "");
}

it("a lease expires although authentication is on", async () => {
  const text =
    "lease grant 3; user add root:pw; user grant-role root root; auth enable; sleep 8; lease list --user root:pw";
  expect((await printed(text, 12)).map((all) => /found \d/.exec(all)?.[0])).toEqual(["found 1", "found 0"]);
});

it("the refusal of a timer's flag says where timers are set", async () => {
  const [, today] = await printed("etcd --name=n1 --heartbeat-interval=500", 1);
  expect(today).toMatch(/--heartbeat-interval .*Settings › Cluster.*timers=500,5000/);
});

it.each([
  ["redis-token", 1, [N1]],
  ["redlock", 5, [N1, N2, N3]],
] as const)("a hold of %s ends with the crash that erases its key", async (system, servers, crashed) => {
  const lab = labOf(system, "published", [who(0)], { work: 5 * SECOND, ttl: 10 * SECOND }, { servers });
  const parts = await partsAfter(
    labRunConfig(lab),
    1,
    ...crashed.map((process) => ({ type: "crash", process }) as const),
  );
  expect(parts.map((one) => one?.lab?.fields.held?.at(-1)?.to)).toEqual([null, 6 * SECOND]);
});

it("a hold of Redlock outlasts a minority's crash, which erases that server's key", async () => {
  const lab = labOf("redlock", "published", [who(0)], { work: 5 * SECOND, ttl: 10 * SECOND }, { servers: 5 });
  const run = new Run({ seed: 1, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
  const commands: Command[] = [
    { type: "crash", process: N1 },
    { type: "restart", process: N1 },
    { type: "crash", process: N2 },
    { type: "crash", process: N3 },
  ];
  await run.advance(6 * SECOND);
  for (const [i, command] of commands.entries()) {
    expect(run.command(command)).toBeNull();
    await run.advance((6.25 + i / 4) * SECOND);
  }
  const { held, copies } = run.keyframe().parts?.lab?.fields ?? {};
  expect([held?.at(-1)?.to, copies]).toEqual([null, { n4: "c1", n5: "c1" }]);
});

it("a hold of Redlock ends when its keys expire on paused servers", async () => {
  const lab = labOf("redlock", "published", [who(0)], { work: 5 * SECOND, ttl: 10 * SECOND }, { servers: 5 });
  const pauses = [N1, N2, N3].map((process) => ({ type: "pause", process }) as const);
  const [stored, today] = await partsAfter(labRunConfig(lab), 20, ...pauses);
  expect(stored?.lab?.fields.held?.at(-1)?.to).toBeNull();
  expect(today?.lab?.fields.held?.at(-1)?.to).toBeCloseTo(15 * SECOND, -5);
  expect(today?.lab?.fields.copies).toEqual({});
});
