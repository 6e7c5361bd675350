import { describe, expect, it, vi } from "vitest";
import { decodeFile } from "../../../app/shared/link/run-file.ts";
import type { RunEvent } from "../../../bin/etcd.mjs";
import { SECOND } from "../../base/units.ts";
import { HeadlessRun } from "../../gateway/headless-run.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import { runFilePieces } from "../report.ts";
import { type Case, casesOf } from "./cases.ts";
import { jsonReport } from "./json.ts";
import { junitReport } from "./junit.ts";
import { type Narrative, narrativeOf } from "./narrative.ts";
import { OutputTail } from "./output-tail.ts";
import { Progress } from "./progress.ts";
import { Findings, type Result } from "./results.ts";
import { storyOf } from "./story.ts";
import { call, lockEvent, twoWorkers } from "./testing.ts";
import { summaryLines } from "./text.ts";

const [pause] = casesOf(twoWorkers(), ["pause"]) as [Case];
const faultEvent = (time: number, type: "injected" | "ended") =>
  ({ time, seconds: time + 1, type, fault: "when alice calls Put, drop the reply", targets: ["alice"] }) as const;
const sentencesOf = ({ moments, ending }: Narrative): string[] => [...moments.map((one) => one.sentence), ...ending];

function narrate(planned: Case, events: readonly RunEvent[], more: object = {}): Narrative {
  const faultedCalls = [call("alice", "LeaseKeepAlive", null, { lock: "holds" })];
  return narrativeOf(planned, { faultedCalls, lastCalls: [], exitCode: 1, limit: 20, report: { events }, ...more });
}

const blindUnlock = narrate(pause, [
  lockEvent(0.1, "acquired", "alice"),
  faultEvent(0.5, "injected"),
  lockEvent(5.2, "expired", "alice"),
  lockEvent(5.2, "acquired", "bob"),
  faultEvent(6.5, "ended"),
  lockEvent(6.6, "deleted", "bob", { by: "alice" }),
  lockEvent(6.6, "stale-write", "alice", { key: "/lock" }),
  lockEvent(6.7, "acquired", "carol"),
  lockEvent(7, "released", "carol"),
  lockEvent(7.1, "acquired", "alice"),
]);

describe("the narrative", () => {
  it("has the fault, the losses and the acquisitions that followed them", () => {
    expect(sentencesOf(blindUnlock)).toEqual([
      "alice called LeaseKeepAlive while it held the lock, and was paused for 6 s.",
      "alice lost /lock: its lease expired while it was paused.",
      "bob acquired /lock.",
      "alice resumed.",
      "bob lost /lock: alice deleted bob's key.",
      "carol acquired /lock.",
      "The command exited with code 1.",
    ]);
  });

  it("names the repeated call after a lost reply, and the blocked client of a hang", () => {
    const faultedCalls = [call("alice", "Txn", "/lock"), call("alice", "Txn", "/lock", { time: 0.2 })];
    const lastCalls = [call("alice", "Watch", "/lock"), call("bob", "LeaseRevoke")];
    const hang = { faultedCalls, lastCalls, exitCode: null };
    expect(sentencesOf(narrate({ ...pause, kind: "lost-reply" }, [faultEvent(0.1, "injected")], hang))).toEqual([
      "alice called Txn on /lock, and the reply was dropped.",
      "alice called Txn on /lock again.",
      "The command did not finish within 20 s.",
      "alice's last call, apart from renewals, was Watch on /lock.",
    ]);
  });
});

describe("the story", () => {
  const run = new HeadlessRun(ALL_SYSTEMS, gatewaySpec(1, [1, 2, 3]), { faults: [], onNotice: () => undefined });
  run.advance(9 * SECOND);

  it.each([false, true])(
    "is in a file that the page accepts, despite long and simultaneous events (mask: %s)",
    async (masked) => {
      const moments = [...blindUnlock.moments, { time: 6.7, sentence: `"commands":[] ${"k".repeat(999)}` }];
      const story = storyOf("pause", { ...blindUnlock, moments }, faultEvent(0.5, "injected"), run.record, [
        "x".repeat(999),
      ]);
      const decoded = await decodeFile(new Blob([...runFilePieces({ ...run.record, story }, masked)]));
      expect(decoded).toMatchObject({ ok: true, value: { story } });
      expect(story).toMatchObject({
        title: "The test fails after a pause",
        origin: 1,
        start: 0.2,
        captions: [0.5, 5.2, 5.201, 6.5, 6.6, 6.7, 6.701, 8].map((at) => ({ at })),
      });
    },
  );

  it("is left out if the recording was full before the fault", () => {
    expect(storyOf("pause", blindUnlock, faultEvent(20, "injected"), run.record, [])).toBeUndefined();
  });
});

describe("the reports", () => {
  const output = ["<a> & \u0001"];
  const failure = {
    narrative: blindUnlock,
    exitCode: 1,
    output,
    reproduce: [{ shell: null, line: "again" }] as const,
    runFile: "run.json",
    link: null,
  };
  function findingsOf(...statuses: Result["status"][]): Findings {
    const findings = Object.assign(new Findings(), { planned: statuses.length + 1, runs: 9, untried: ["last"] });
    for (const status of statuses) {
      const facts = { planned: pause, fault: `"${status}"`, status, reason: "why", run: 2, seconds: 1 };
      findings.results.push({ ...facts, failure: status === "failed" || status === "unconfirmed" ? failure : null });
    }
    return findings;
  }
  const findings = findingsOf("passed", "not-tested", "unconfirmed", "failed");

  it("exit 1 only for a confirmed failure, and 2 for an error without one", () => {
    const stopped = [findingsOf("passed"), findingsOf("failed")].map((one) => Object.assign(one, { error: "stop" }));
    expect([findings, findingsOf("unconfirmed"), ...stopped].map(({ exitCode }) => exitCode)).toEqual([1, 0, 2, 1]);
  });

  it("count every status", () => {
    expect(summaryLines(findings, 200)).toEqual([
      'not tested: "not-tested" (why)',
      "4 of 5 faults tried in 9 runs and 3 min: 1 confirmed failure, 1 unconfirmed, 1 passed, 1 not tested, 1 not tried",
    ]);
    expect(JSON.parse(jsonReport(findings, 200))).toMatchObject({
      exitCode: 1,
      results: [{}, {}, {}, { status: "failed", kind: "pause", summary: sentencesOf(blindUnlock), reproduce: "again" }],
      untried: ["last"],
    });
  });

  it("have a skipped case in JUnit for an empty shard, because Jenkins rejects a report without one", () => {
    expect(junitReport(new Findings(), 1)).toMatch(/tests="1" failures="0" errors="0" skipped="1".*<skipped /s);
  });

  it("escape the command's output in JUnit", () => {
    const xml = junitReport(findings, 200);
    expect(xml).toContain('tests="5" failures="1" errors="0" skipped="3"');
    expect(xml).toContain('name="&#34;failed&#34;"');
    expect(xml).toContain("| &#60;a&#62; &#38; ?\n");
  });
});

it("the output's tail is short and plain, and remembers a cached go test", () => {
  const tail = new OutputTail();
  for (const chunk of [
    "ok  \tlock\t(cac",
    "hed)\n",
    "line\n".repeat(9_000),
    "\u001b[31mFAIL\u001b[0m\r\n\n",
    "  at f\n".repeat(99),
  ])
    tail.add(chunk);
  expect([tail.hasCachedGoTest, tail.lines.length, tail.lines.at(-3)]).toEqual([true, 15, "FAIL"]);
});

it.each([
  [true, "\r\u001b[Kfirst\r\u001b[Kthe seco…\r\u001b[K"],
  [false, "first\n"],
])("progress is rewritten in place only on a terminal (%s)", (isTTY, expected) => {
  let written = "";
  vi.stubEnv("TERM", "xterm");
  const progress = new Progress({ isTTY, columns: 10, write: (text) => (written += text) });
  vi.unstubAllEnvs();
  for (const line of ["first", "the second line"]) progress.show(line);
  progress.erase();
  expect(written).toBe(expected);
});
