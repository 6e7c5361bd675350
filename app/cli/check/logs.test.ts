import { expect, it } from "vitest";
import { labOfText, programOf } from "../../../engine/guest/testing.ts";
import { labRunConfig } from "../../../engine/run/labs.ts";
import { withSource } from "../../../engine/verify/search/own/blank-lab.ts";
import { SOURCE_MAX } from "../../../engine/labs/own/source.ts";
import { logsOf } from "./logs.ts";

const IOREDIS = 'import Redis from "ioredis"; const redis = new Redis();';
const TURN = "await redis.ping(); await critical(work);";
const LAB = { ...labOfText(programOf(TURN, IOREDIS)), clients: [{ startAt: 0 }] };
const failure = (message: string): string => `redis.silentEmit("error", new Error("${message}"));`;

function textsOf(body: string, padding = ""): string[] {
  const lab = withSource(LAB, { text: programOf(`${body} ${TURN}`, IOREDIS) + padding });
  const logs = logsOf({ spec: { seed: 1, config: labRunConfig(lab) }, faults: [] });
  return logs.map(({ client, text }) => `${client}: ${text}`);
}

it("keeps every line that the program logs, and each of ioredis's errors once, with its message", () => {
  const body = `console.log("hi"); console.log("hi"); ${["refused", "reset", "refused"].map(failure).join("")}`;
  expect(textsOf(body)).toEqual([
    "A: hi",
    "A: hi",
    "A: [ioredis] Unhandled error event: Error: refused",
    "A: [ioredis] Unhandled error event: Error: reset",
  ]);
});

it("keeps the bare stack if the program is too long for the code that adds the message", () => {
  const texts = textsOf(failure("refused"), " ".repeat(SOURCE_MAX - 400));
  expect(texts).toEqual([expect.stringMatching(/^A: \[ioredis\] Unhandled error event:(?!.*refused)/s)]);
});
