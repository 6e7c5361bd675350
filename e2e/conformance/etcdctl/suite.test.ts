import { describe, expect, it } from "vitest";
import { requiredRecordings } from "../recordings.ts";
import { withoutHelp } from "./session.ts";
import { etcdctlSuite } from "./suite.ts";

describe("sessions of a real etcdctl", () => {
  it.each(requiredRecordings("etcdctl"))("%s matches", async (name, text) => {
    expect(await etcdctlSuite.run(name, text)).toBeNull();
  });
});

describe("a session that differs", () => {
  const head = { session: "own", etcd: "3.4.23", members: 1 };
  const played = (...steps: readonly object[]): Promise<string | null> =>
    etcdctlSuite.run("own.jsonl", [head, ...steps].map((line) => JSON.stringify(line)).join("\n"));

  it("is reported with its step, the recorded output and the simulated one", async () => {
    const put = { args: ["put", "a", "b"], stdout: "KO\n", stderr: "", exit: 0 };
    expect(await played(put)).toMatch(/^step 1: .*"put".*\n {2}stdout differs from line 1 on\n +- KO\n +- \n +\+ OK/u);
  });

  it("is detected when help was recorded but other output was printed", async () => {
    const [help, put] = [{ stdout: "<help>\n", stderr: "", exit: 0 }, ["put", "a", "b"]];
    expect(await played({ args: ["lease"], ...help })).toBeNull();
    expect(await played({ args: put, ...help })).toContain("stdout differs");
  });
});

describe("help texts", () => {
  it.each([
    ["NAME:\n\tlease - …\n\nUSAGE:\n\tetcdctl lease\n", "<help>\n"],
    ["Error: unknown flag: --x\nUsage:\n  etcdctl get\n\nFlags:\n  -h\n", "Error: unknown flag: --x\n<help>\n"],
    ["Usage:\n   get\n\nError: bad\n", "<help>\nError: bad\n"],
    ["Usage: none\n", "Usage: none\n"],
  ])("in %j are reduced to %j", (text, left) => {
    expect(withoutHelp(text)).toBe(left);
  });
});
