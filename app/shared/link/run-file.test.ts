import { assert, describe, expect, it } from "vitest";
import { DEFAULT_CONFIG, FILE_LIMITS, LINK_LIMITS, type Recorded, runFileOf } from "../../../engine/index.ts";
import { encodeLink } from "./link.ts";
import { decodeFile, encodeFile } from "./run-file.ts";

const heal = (n: number): Recorded => ({ n, at: n, command: { type: "heal" } });
const RUN = {
  spec: { seed: 3, config: DEFAULT_CONFIG },
  commands: [heal(1), heal(5)],
  n: 9,
  at: 9,
  hash: "0".repeat(16),
};
const TEXT = runFileOf(RUN);
const read = (text: string) => decodeFile(new Blob([text]));
const changed = (part: object): string => JSON.stringify({ ...JSON.parse(TEXT), ...part });

describe("a run file", () => {
  it("holds a run that is too long for a link", async () => {
    const commands = Array.from({ length: LINK_LIMITS.commands + 1 }, (_, n) => heal(n));
    const run = { ...RUN, commands, n: LINK_LIMITS.events + 1 };
    expect((await encodeLink(run)).ok).toBe(false);
    const file = encodeFile(run);
    assert(file.ok);
    expect(await decodeFile(file.value)).toMatchObject({ value: run });
  });

  it("stores named branches, and their shared commands only once", async () => {
    const run = { ...RUN, name: 'a "[b', futures: [{ name: "晚一点", commands: [heal(1), heal(7)], n: 8, at: 8 }] };
    expect(runFileOf(run).match(/heal/g)).toHaveLength(3);
    expect(await read(runFileOf(run))).toMatchObject({ value: run });
  });

  it("can be read after an editor has reformatted it", async () => {
    const fields = Object.fromEntries(Object.entries(JSON.parse(TEXT)).toReversed());
    expect(await read(`\uFEFF${JSON.stringify(fields, null, 2)}`)).toMatchObject({ value: RUN });
  });

  it("is reported as truncated, wherever it was cut", async () => {
    for (let end = '{"lockstep":1'.length; end < TEXT.trim().length; end += 1)
      expect(await read(TEXT.slice(0, end))).toMatchObject({ problem: { why: "cut" } });
  });

  it.each([
    ["nothing", "not-a-link", ""],
    ["other JSON", "not-a-link", '{"bin":{"lockstep":1}}'],
    ["a wrong sign", "damaged", TEXT.replace(",", ";")],
    ["a comment before it", "damaged", `// Ours\n${TEXT}`],
    ["its form in quotation marks", "not-valid", changed({ lockstep: "1" })],
    ["a later form", "newer", changed({ lockstep: 2 })],
    ["an unknown field", "newer", changed({ colour: 1 })],
    ["a figure out of range", "not-valid", changed({ seed: -1 })],
    ["a future out of order", "not-valid", changed({ futures: [{ after: 2, commands: [heal(2)], n: 9, at: 9 }] })],
    ["too many events", "too-large", changed({ n: FILE_LIMITS.events + 1 })],
    ["brackets without end", "too-large", `{"lockstep":1,"v":${"[".repeat(17_000_000)}`],
  ])("with %s is refused as %s", async (_, why, text) => {
    expect(await read(text)).toMatchObject({ problem: { why } });
  });

  it("is rejected without being read when it is huge", async () => {
    const huge = { size: FILE_LIMITS.bytes + 1 } as Blob;
    expect(await decodeFile(huge)).toMatchObject({ problem: { why: "too-large", of: "bytes" } });
  });
});
