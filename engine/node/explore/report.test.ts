import { describe, expect, it, vi } from "vitest";
import { decodeFile } from "../../../app/shared/link/run-file.ts";
import { SECOND } from "../../base/units.ts";
import { HeadlessRun } from "../../gateway/headless-run.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import { maskedRun, runFilePieces, unmaskedRun } from "../report.ts";
import { Secrets } from "../secrets.ts";
import { type PlannedRun, plannedRunsOf } from "./planned-runs.ts";
import { jsonReport } from "./json.ts";
import { junitReport } from "./junit.ts";
import type { Narrative } from "./narrative.ts";
import { Output } from "./output.ts";
import { Progress } from "./progress.ts";
import { Findings, type Result } from "./results.ts";
import { storyOf } from "./story.ts";
import { twoWorkers } from "./testing.ts";
import { summaryLines } from "./text.ts";

const [pause] = plannedRunsOf(twoWorkers(), ["pause"]) as [PlannedRun];
const faultEvent = (time: number, type: "injected" | "ended") =>
  ({ time, seconds: time + 1, type, fault: "when alice calls Put, drop the reply", targets: ["alice"] }) as const;
const sentencesOf = ({ moments, ending }: Narrative): string[] => [...moments.map((one) => one.sentence), ...ending];

const moments = [0.5, 5.2, 5.2, 6.5, 6.6, 6.7].map((time, i) => ({ time, sentence: `Event ${i}.` }));
const blindUnlock: Narrative = { moments, ending: ["The command exited with code 1."] };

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
      const decoded = await decodeFile(
        new Blob([...runFilePieces((masked ? maskedRun : unmaskedRun)({ ...run.record, story }))]),
      );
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
    errorLines: [],
    outputFile: null,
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

  it("list what a search without a failure covered, and what it could not", () => {
    const workers = new Map([["alice", "connections" as const]]);
    const passed = Object.assign(findingsOf("passed", "passed"), {
      clean: { ...twoWorkers(), workers },
    });
    expect(summaryLines(passed, 1).slice(0, 3)).toEqual([
      "passed: 2 pauses at a call",
      "without faults, /lock was taken by alice, bob; no two clients ever competed",
      "not tested: a pause of one worker of alice, because a pause stops the whole process",
    ]);
    expect(JSON.parse(jsonReport(passed, 1)).coverage).toMatchObject({ passed: { pause: 2 }, competed: false });
    expect(junitReport(passed, 1)).toMatch(/name="a pause of one worker.*<skipped/);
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
  const tail = new Output(new Secrets());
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
  ["TAP", "not ok 1 - it\n  error: |-\n    2 != 3\n  stack: |-", ["not ok 1 - it", "  error: |-", "    2 != 3"]],
  ["pytest", "    except Error as e:\nE   assert 1 == 2", ["E   assert 1 == 2"]],
  [
    "Go",
    "--- FAIL: TestLock\n    lock_test.go:9: counter = 1",
    ["--- FAIL: TestLock", "    lock_test.go:9: counter = 1"],
  ],
  ["Java", "java.lang.IllegalStateException: two\n\tat Error.main", ["java.lang.IllegalStateException: two"]],
])("the error of %s is found above a long footer, and the whole output is kept", (_runner, error, expected) => {
  const output = new Output(new Secrets());
  const text = `${"starting\n".repeat(9_000)}${error}\n${"# fail 1\n# duration_ms 3\n".repeat(20)}`;
  for (const chunk of text.match(/.{1,999}/gs) ?? []) output.add(chunk);
  expect([output.errorLines, output.text === text]).toEqual([expected, true]);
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
