import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runTranscript } from "./suite.ts";
import { parseTranscript } from "./transcript.ts";

const OWN = join(import.meta.dirname, "testdata");

/** Recorded from go.etcd.io/raft 3.7.0, of commands written for this suite. */
describe("Lockstep's own transcripts", () => {
  it.each(readdirSync(OWN).filter((name) => name.endsWith(".txt")))("%s matches byte for byte", (name) => {
    expect(runTranscript(readFileSync(join(OWN, name), "utf8"))).toBeNull();
  });
});

describe("the transcript format", () => {
  it("has comments and blank lines between commands, continued lines, lists, and input", () => {
    const [command] = parseTranscript(
      "# note\n\nadd-nodes 3 \\\n voters=(1, 2,3) index=10 x=\ninput\n# kept\n----\nok\n\n",
    );
    expect(command).toMatchObject({
      line: 3,
      name: "add-nodes",
      args: [
        { key: "3", values: null },
        { key: "voters", values: ["1", "2", "3"] },
        { key: "index", values: ["10"] },
        { key: "x", values: [""] },
      ],
      input: "input\n# kept",
      expected: "ok\n",
    });
  });

  it("allows blank lines in an output between double separators", () => {
    const [first, second] = parseTranscript("a\n----\n----\none\n\ntwo\n----\n----\n\nb\n----\nok\n");
    expect(first?.expected).toBe("one\n\ntwo\n");
    expect(second?.name).toBe("b");
  });

  it("reports malformed input with an error message", () => {
    expect(runTranscript("campaign 1\n")).toMatch(/line 1: no ----/);
    expect(runTranscript("campaign (\n----\n")).toMatch(/campaign/);
    expect(runTranscript("campaign 1\n----\nok\n")).toMatch(/there is no node 1/);
    expect(runTranscript("add-nodes x\n----\nok\n")).toMatch(/whole number/);
    expect(runTranscript("add-nodes 1 what=1\n----\nok\n")).toMatch(/unknown option what=1/);
    expect(runTranscript("add-nodes 1 voters=(1\n----\nok\n")).toMatch(/unbalanced/);
    expect(runTranscript("")).toMatch(/no command/);
  });

  it("answers an unknown command as etcd does", () => {
    expect(runTranscript("fly 1\n----\nunknown command\n")).toBeNull();
  });

  it("shows the expected and the actual output", () => {
    expect(runTranscript("add-nodes 0\n----\nnot ok\n")).toBe("line 1: add-nodes 0\n- not ok\n+ ok\n  ");
  });
});
