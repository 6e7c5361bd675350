import { expect, it } from "vitest";
import { DEFAULT_CONFIG, present, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import { Run } from "../../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../../engine/run/systems.ts";
import { accountIn } from "../../../../../engine/systems/all/account.ts";
import { lineText } from "./shell-messages.ts";

/** The console's last line in both languages, when the only member is stopped. */
async function answerTo(text: string) {
  const config = { ...DEFAULT_CONFIG, system: "etcd", members: 1, clients: 0, etcd: { console: true } } as const;
  const run = new Run({ seed: 7, config }, [], undefined, ALL_SYSTEMS);
  await run.advance(SECOND);
  expect(run.command({ type: "crash", process: "n1" as ProcessId })).toBeNull();
  expect(run.command({ type: "console", client: "c1" as ProcessId, input: { do: "line", text } })).toBeNull();
  await run.advance(2 * SECOND);
  const line = present(
    accountIn(run.keyframe()).etcd?.console?.lines.findLast(({ said }) => said),
    "an answer",
  );
  return [lineText(line, "en").trim(), lineText(line, "zh-CN")];
}

it("a flag that is not simulated does not send the user to a setting that does not exist", async () => {
  expect(await answerTo("etcd --name=n1 --auto-compaction-retention=1m")).toEqual([
    "--auto-compaction-retention is not simulated. Start the member without it.",
    "这里不模拟 --auto-compaction-retention。请去掉它再启动成员。",
  ]);
});

it("a larger quota, which the console advises, starts the member", async () => {
  expect(await answerTo("etcd --name=n1 --quota-backend-bytes=100000000")).toEqual([
    "n1 is starting.",
    "n1 正在启动。",
  ]);
});
