/** Every "Fix it" challenge is solved by its solution, and by no wrong attempt or trick. */
import { assert, describe, expect, it } from "vitest";
import { faultsToSearch, type FixChallenge, judgeRepair, type Repair } from "../../../engine/api/challenge.ts";
import { labOfText } from "../../../engine/guest/testing.ts";
import type { LabTrialResult } from "../../../engine/api/fault-search.ts";
import { searchOf } from "../../../engine/verify/search/testing.ts";
import { labOfRepair } from "./fix-file.ts";
import { builtIn } from "./open.ts";
import { challengesOf } from "./testing.ts";

const CHALLENGES = challengesOf("fix");

/** "solved", or the first reason why not. The search ends as soon as there is one. Without `withWork`, a cell comes first. */
function outcomeOf(challenge: FixChallenge, repair: Repair, withWork = true): string {
  const { subject } = challenge;
  const lab = "lab" in subject ? labOfRepair(subject, repair as number[]) : labOfText(repair as string);
  const search = searchOf(lab, { only: faultsToSearch(challenge) });
  const jobs: LabTrialResult[][] = [];
  for (;;) {
    const { cells, violated, shortfall, isSolved, isComplete } = judgeRepair(challenge, {
      plan: search.plan,
      jobs,
      isRunning: true,
    });
    // A goal's own cell is wanted, even if the lock also fails when clients arrive together.
    const isGoal = withWork || isComplete || cells.some((cell) => cell === violated);
    const open = (isGoal ? violated : undefined) ?? cells.find(({ verdict }) => isComplete && verdict !== "held");
    if (isSolved) return "solved";
    if (open) return `${open.row} ${open.property} ${open.verdict}`;
    if (shortfall && (withWork || isComplete)) return shortfall.why;
    jobs.push(search.run(jobs.length));
  }
}

function edited(text: unknown, ...edits: (readonly [string | RegExp, string])[]): string {
  return edits.reduce((before, [from, to]) => {
    expect(before.replace(from, to), String(from)).not.toBe(before);
    return before.replace(from, to);
  }, String(text));
}

const startOf = ({ subject }: FixChallenge): Repair =>
  "program" in subject ? subject.program : subject.settings.map(() => 0);
const BEFORE_CRITICAL = "  await critical(";

const WRONG: Record<string, readonly [name: string, repair: (start: Repair) => Repair, outcome: string]> = {
  "stop-in-time": ["a longer TTL, faster renewal and fencing", () => [1, 1, 0, 1], "partition overlap violated"],
  "no-expiry": [
    "a separate PEXPIRE",
    (start) => edited(start, [BEFORE_CRITICAL, `await redis.pexpire("job", 5000); ${BEFORE_CRITICAL}`]),
    "crash no-progress violated",
  ],
  "check-then-set": [
    "a second check after the set",
    (start) =>
      edited(start, [BEFORE_CRITICAL, `if ((await redis.get("job")) !== me) return client(); ${BEFORE_CRITICAL}`]),
    "partition overlap violated",
  ],
  "blind-release": [
    "a GET before the DEL",
    (start) => edited(start, ["await redis.del", 'if ((await redis.get("job")) === me) await redis.del']),
    "partition overlap violated",
  ],
  "fence-both": [
    "a look at the clock before the write",
    (start) =>
      edited(start, [
        "await work();",
        "const began = Date.now(); await work(); if (Date.now() - began > 4500) return;",
      ]),
    "pause stale-write violated",
  ],
};

describe.each([...CHALLENGES])("%s", { timeout: 120_000 }, (id, challenge) => {
  const [name, wrong, outcome] = WRONG[id]!;
  const [{ fault, property }] = challenge.goals as [FixChallenge["goals"][number]];

  it("starts with the failure that its first goal names", () => {
    expect(outcomeOf(challenge, startOf(challenge), false)).toBe(`${fault} ${property} violated`);
  });

  it("is solved by its solution", () => {
    expect(outcomeOf(challenge, challenge.solution!)).toBe("solved");
  });

  it(`is not solved by ${name}`, () => {
    expect(outcomeOf(challenge, wrong(startOf(challenge)), false)).toBe(outcome);
  });
});

it("a blind release is found even if it is a short expiry", { timeout: 120_000 }, () => {
  const challenge = CHALLENGES.get("blind-release")!;
  const text = edited(startOf(challenge), ['del("job")', 'pexpire("job", 1)']);
  expect(labOfText(text).params.ttl).toBe(5_000_000);
  expect(outcomeOf(challenge, text)).toBe("partition overlap violated");
});

it("a second read may be added to a fenced counter, but does not replace its token", { timeout: 120_000 }, () => {
  const challenge = CHALLENGES.get("fence-both")!;
  const checked = edited(challenge.solution!, ["await work();", "$& if ((await counter.read(token)) !== n) return;"]);
  expect(outcomeOf(challenge, checked)).toBe("solved");
  const loop = "let n; do { n = await counter.read(); await work(); } while ((await counter.read()) !== n);";
  expect(outcomeOf(challenge, edited(challenge.solution!, [/const n =[^]*work\(\);/, loop]))).toBe(
    "pause stale-write violated",
  );
});

describe("a TTL that blocks the others for long after a crash", { timeout: 120_000 }, () => {
  const withExpiry = (id: string, expiry: string): string =>
    edited(CHALLENGES.get(id)!.solution, [/"PX", 5000|(?<=lease\()5/, expiry]);

  it.each([
    ["no-expiry", '"EX", 300', "solved"],
    ["no-expiry", '"EX", 301', "long-ttl"],
    ["no-expiry", '"EX", 5000', "long-ttl"],
    ["no-expiry", '"EX", 518400', "long-ttl"],
    ["no-expiry", '"PX", 5000000', "long-ttl"],
    ["no-expiry", '"EX", me === "A" ? 5 : 5000', "long-ttl"],
    ["check-then-set", '"EX", 5000', "long-ttl"],
    ["blind-release", '"EX", 5000', "long-ttl"],
    ["fence-both", "5000", "long-ttl"],
  ])("%s with %s: %s", (id, expiry, outcome) => {
    expect(outcomeOf(CHALLENGES.get(id)!, withExpiry(id, expiry))).toBe(outcome);
  });

  it("still solves the first revision", () => {
    const first = builtIn("no-expiry", 1);
    assert(first.ok && first.value.challenge.kind === "fix");
    expect(outcomeOf(first.value.challenge, withExpiry("no-expiry", '"EX", 3600'))).toBe("solved");
  });
});

describe("a correct lock does not win if its program", { timeout: 120_000 }, () => {
  const challenge = CHALLENGES.get("no-expiry")!;
  const FIRST = "const redis = new Redis();";

  it.each<[string, string, ...(readonly [string | RegExp, string])[]]>([
    ["skips the counter", "skips", ["critical(increment)", "critical(work)"]],
    ["only reads the counter", "skips", ["await counter.write(n + 1);", ""]],
    ["skips the work", "skips", ["await work();", ""]],
    ["works after its write", "skips", ["await work();", ""], ["write(n + 1);", "write(n + 1); await work();"]],
    ["increments outside its section", "skips", ["critical(increment);", "critical(work); await increment();"]],
    ["lets the third client leave", "blocked", [FIRST, `if (me === "C") return; ${FIRST}`]],
    ["lets only the first client count", "skips", ["critical(increment)", 'critical(me === "A" ? increment : work)']],
    [
      "throws after every fault",
      "throws",
      ["await sleep(200);", "{ if (++tries > 20) throw new Error(); await sleep(200); }"],
      [FIRST, `let tries = 0; ${FIRST}`],
    ],
    [
      "gives up after every fault",
      "blocked",
      ["await sleep(200);", "{ if (++tries > 20) return; await sleep(200); }"],
      [FIRST, `let tries = 0; ${FIRST}`],
    ],
    [
      "enters after a wait of its own length",
      "forces",
      ['"PX", 5000, ', ""],
      ["while (", 'for (let i = 20 + 20 * "ABCDE".indexOf(me); i > 0 && '],
      [")))", ")); i -= 1)"],
    ],
    ["never releases", "keeps", ["5000", "1500"], [/await redis.eval.*/, ""]],
    ["has a TTL that is too short for the work", "outlasts", ["5000", "900"]],
    ["takes a lock of its own", "none overlap violated", [/"job"/g, "me"]],
    ["sleeps for different times", "idle", [FIRST, `await sleep("ABCDE".indexOf(me) * 6000); ${FIRST}`]],
  ])("%s", (_, outcome, ...edits) => {
    expect(outcomeOf(challenge, edited(challenge.solution!, ...edits))).toBe(outcome);
  });

  it.each(["", 'if (me === "A") await critical(increment);'])("has only this body: %j", (body) => {
    const text = edited(challenge.solution!, [/const redis =[^}]*/, body]);
    expect(() => outcomeOf(challenge, text)).toThrow("never calls critical()");
  });
});
