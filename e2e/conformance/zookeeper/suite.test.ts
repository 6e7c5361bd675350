import { describe, expect, it } from "vitest";
import { requiredRecordings } from "../recordings.ts";
import { runTrace } from "./suite.ts";

const trace = (...lines: readonly object[]): string =>
  [{ op: "case", name: "own", tickTime: 200 }, ...lines].map((line, i) => JSON.stringify({ i, ...line })).join("\n");
const opened = { op: "open", client: "A", askedTimeout: 4000, timeout: 4000 };
const create = { op: "request", client: "A", call: "create", args: ["/n", "v"] };

describe("responses recorded from a real ZooKeeper", () => {
  it.each(requiredRecordings("zookeeper"))("%s matches with one member and with three", (_name, text) => {
    expect(runTrace(text)).toBeNull();
  });
});

describe("a request on a connection that is gone", () => {
  const lost = { op: "reply", client: "A", err: "ConnectionLoss" };

  it.each([{ op: "cut", client: "A" }, { op: "closeSession", client: "A" }, { op: "restartServer" }])(
    "is answered ConnectionLoss, after $op",
    (end) => {
      expect(runTrace(trace(opened, end, create, lost))).toBeNull();
    },
  );
});

describe("a request that is too long for ZooKeeper", () => {
  const createOf = (length: number): object => ({ ...create, args: ["/big", "x".repeat(length)] });

  it("closes the connection and changes nothing; one byte less is accepted, as by the real server", () => {
    const lost = [createOf(1_048_525), { op: "reply", client: "A", err: "ConnectionLoss" }];
    const back = { op: "reopen", client: "A", askedTimeout: 4000, result: "SameSession", timeout: 4000 };
    const taken = [createOf(1_048_524), { op: "reply", client: "A", err: "OK", path: "/big", zxid: 1 }];
    expect(runTrace(trace(opened, ...lost, back, ...taken))).toBeNull();
  });
});

describe("a trace that differs", () => {
  it("is reported with the expected and the actual response, for both ensembles", () => {
    const failure = runTrace(trace(opened, create, { op: "reply", client: "A", err: "OK", path: "/m", zxid: 1 }));
    expect(failure).toMatch(/^1 member, line 2: .*"create".*\n {2}want .*"\/m".*\n {2}got {2}.*"\/n"/);
    expect(failure).toContain("3 members, line 2");
  });

  it("says which line it cannot read", () => {
    expect(runTrace('{"op":"case"}\n{')).toContain("line 2 is not JSON");
    expect(runTrace(trace(opened, { op: "fly", client: "A" }))).toContain("unknown op fly");
  });
});
