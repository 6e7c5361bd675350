import { expect, it } from "vitest";
import { describeFileProblem } from "../../views/file-problem.ts";
import { actionsOf, CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import { courseOf } from "../../../engine/api/catalogue.ts";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { isChallengeLink } from "../link/fragment.ts";
import { packLink } from "../link/link.ts";
import { decodeFile } from "../link/run-file.ts";
import {
  decodeChallenge,
  encodeChallenge,
  fingerprintOf,
  parseAnswer,
  parseChallenge,
  readChallengeFile,
  withoutSolution,
} from "./file.ts";
import { challengesOf } from "./testing.ts";

/** A copy of one of the course's files, with the value at a path replaced. */
function fileWith(id: string, path: string, value: unknown): object {
  const file = structuredClone(CHALLENGE_FILES.get(id)) as object;
  const names = path.split(".");
  const parent = names.slice(0, -1).reduce((inner, name) => Reflect.get(inner, name) as object, file);
  Reflect.set(parent, names.at(-1)!, value);
  return JSON.parse(JSON.stringify(file)) as object;
}

const nested = (depth: number): object => (depth === 0 ? { is: "overlap" } : { is: "not", fact: nested(depth - 1) });

it.each<[id: string, path: string, value: unknown, named?: string]>([
  ["lose-a-write", "title", undefined],
  ["lose-a-write", "title", ["only English"], "title.1"],
  ["lose-a-write", "kind", "mend"],
  ["lose-a-write", "budget", 3],
  ["lose-a-write", "faults", "3"],
  ["lose-a-write", "faults", 0],
  ["lose-a-write", "start.seconds", 60],
  ["lose-a-write", "start.off.0", "vote"],
  ["lose-a-write", "start.cluster", []],
  ["lose-a-write", "start.cluster.members", 12],
  ["lose-a-write", "start.cluster.prevote", true],
  ["lose-a-write", "start.steps", [{ at: 0, command: { type: "crash" } }], "start.steps.0.command.process"],
  ["lose-a-write", "goals", []],
  ["lose-a-write", "goals.1.when.is", "lost"],
  ["lose-a-write", "goals.0.when", { is: "down", who: "n4" }, "goals.0.when.who"],
  ["lose-a-write", "goals.0.when", nested(4), "goals.0.when.fact.fact.fact.is"],
  ["lose-a-write", "goals.0.when", nested(500), "goals"],
  ["lose-a-write", "actions.0.do", "constructor"],
  ["lose-a-write", "actions.1.do", "isolate"],
  ["lose-a-write", "actions.0.on", ["n1", "n9"], "actions.0.on.1"],
  ["lose-a-write", "solution.1.do", "pause"],
  ["lose-a-write", "solution.1.on", "n7"],
  ["lose-a-write", "solution.3.at", 0],
  ["old-value", "start.steps.0.at", -5],
  ["old-value", "actions.0.do", "write"],
  ["old-value", "actions.2.label", undefined],
  ["two-pods", "actions.2.command.driftPpm", 1e9],
  ["two-pods", "start.lock.program", "zookeeper"],
  ["fencing-gap", "start.lock.params.ttl", "5s"],
  ["fencing-gap", "start.lock.clients", null],
  ["no-expiry", "program", "one string"],
  ["no-expiry", "ttlMax", "5m"],
  ["no-expiry", "goals.0.fault", "fire"],
  ["stop-in-time", "settings.0.choices.1.lock.params.tll", 1],
  ["stop-in-time", "solution.2", 2],
])("%s with a mistake at %s names the field", (id, path, value, named = path) => {
  expect(parseChallenge(fileWith(id, path, value))).toMatchObject({ ok: false, problem: { path: named } });
});

it.each([null, 7, [], "text", { challenge: 2 }])("%j is refused", (given) => {
  expect(parseChallenge(given).ok).toBe(false);
});

it("a file is the same challenge in any spacing and encoding, and another after any change", async () => {
  const file = CHALLENGE_FILES.get("leaderless")!;
  const saved = Buffer.from(`\uFEFF${JSON.stringify(file, null, 4).replaceAll("\n", "\r\n")}`, "utf16le");
  expect(await readChallengeFile(new Blob([saved]))).toMatchObject({
    ok: true,
    value: { source: withoutSolution(file) },
  });
  expect(fingerprintOf(fileWith("leaderless", "faults", 4))).not.toBe(fingerprintOf(file));
  expect(await readChallengeFile(new Blob(['{\n"challenge": 1,\n}\n']))).toMatchObject({
    problem: { detail: "line 3, column 1" },
  });
});

it.each([
  [Buffer.from('{"challenge":1}', "utf16le"), /nor UTF-16 with a byte order mark/],
  [Buffer.from('{"challenge":1}', "utf16le").swap16(), /nor UTF-16 with a byte order mark/],
  [Buffer.from('{"challenge":1,"title":"café"}', "latin1"), /Save the file as UTF-8/],
  [Buffer.from('{"challenge":1,"title":"锁').subarray(0, -1), /is truncated/],
])("a file with invalid bytes is refused with the cause, also as a run file (%#)", async (bytes, message) => {
  for (const result of [await readChallengeFile(new Blob([bytes])), await decodeFile(new Blob([bytes]))])
    expect(result.ok || describeFileProblem("en", result.problem)).toMatch(message);
});

it.each([
  [JSON.parse("[".repeat(17) + "]".repeat(17)), "at lesson. It is nested more than 16 levels deep."],
  ["锁".repeat(60_000), "the limit is 60,000 characters."],
])("a refusal says what the limit counts (%#)", (lesson, message) => {
  const result = parseChallenge({ ...CHALLENGE_FILES.get("leaderless"), lesson });
  expect(result.ok || describeFileProblem("en", result.problem)).toContain(message);
});

it.each([...CHALLENGE_FILES])("%s fits in a link", async (_, file) => {
  const link = await encodeChallenge({ source: file }, [0]);
  const url = `https://example.org/#${link.ok && link.value}`;
  expect([isChallengeLink(url), decodeChallenge(url)]).toEqual([
    true,
    { ok: true, value: { challenge: file, answer: [0], engine: ENGINE_VERSION } },
  ]);
});

it("an answer cannot change the start, exceed the budget or use another action", async () => {
  const challenge = challengesOf("break").get("leaderless")!;
  const crash = (on: string, at = 0) => ({ at, do: "crash", on });
  const link = await packLink({ challenge: "leaderless", answer: [], start: { seed: 2 } });
  expect(decodeChallenge(link.ok ? link.value : "")).toMatchObject({ problem: { path: "start" } });
  expect(parseAnswer(challenge, [{ ...crash("n1"), cost: 0 }])).toMatchObject({ problem: { path: "answer.0.cost" } });
  expect(
    [
      ["n1", "n2", "n3", "n4"].map((id) => crash(id)),
      [crash("n1"), { at: 0, do: "pause", on: "n2" }],
      [crash("c1")],
      [crash("n1", 1), crash("n2", 0.5)],
      [crash("n1", 4)],
    ].map((moves) => Object.values(actionsOf(challenge, moves)).join(" ")),
  ).toEqual(["over-budget 3", "forbidden 1", "forbidden 0", "out-of-time 1", "out-of-time 0"]);
  expect(parseAnswer(challengesOf("fix").get("stop-in-time")!, "a program").ok).toBe(false);
});

it("the course has every challenge once, in both languages, and each chapter but that on running etcd ends with one", () => {
  const course = courseOf(NARRATED_STORIES);
  expect(course.flatMap((step) => ("kind" in step ? step.id : []))).toEqual(
    [...CHALLENGE_FILES.keys()].map((id) => `challenge=${id}`),
  );
  const endings = Object.fromEntries(course.map((step) => [step.chapter, "kind" in step]));
  expect(endings).toEqual({ raft: true, etcd: true, lock: true, today: true, running: false });
  for (const { title, task, lesson = ["", ""], goals, hints } of [
    ...challengesOf("break").values(),
    ...challengesOf("fix").values(),
  ])
    for (const [, chinese] of [title, task, lesson, ...hints.slice(0, 2), ...goals.map(({ text }) => text)])
      expect(chinese).toMatch(/\p{Script=Han}/u);
});

it.each([
  [JSON.stringify(fileWith("leaderless", "title", "")), /at title\. It must not be empty\.$/],
  [JSON.stringify(fileWith("leaderless", "title", ["A", ""])), /at title\.1\. It must not be empty\.$/],
  [JSON.stringify(fileWith("leaderless", "goals", [])), /at goals\. It must not be empty\.$/],
  ['{"challenge": 1,}', /column 17\. Remove the comma/],
  ['// Ours\n{"challenge": 1}', /column 1\. Remove the comment/],
  ['```json\n{"challenge": 1}\n```', /Markdown fence/],
])("a file's mistake is named in words (%#)", async (text, message) => {
  const result = await readChallengeFile(new Blob([text]));
  expect(result.ok ? "opened" : describeFileProblem("en", result.problem)).toMatch(message);
});
