import { expect, it } from "vitest";
import { CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import { named, type NamedChallenge } from "../../shared/challenge/file.ts";
import { builtIn } from "../../shared/challenge/open.ts";
import { type LinkResult, packLink } from "../../shared/link/link.ts";
import { readHandIn } from "./hand-in.ts";

const valueOf = <Value>(result: LinkResult<Value>): Value => (result as { value: Value }).value;
const linkTo = async (body: object): Promise<string> =>
  `https://school.test/?challenge#${valueOf(await packLink(body))}`;

function outcomeOf(link: string, challenge: NamedChallenge = valueOf(builtIn("two-pods"))): string {
  const read = readHandIn(link, challenge);
  if ("reason" in read) return `${read.isForAnother ? "other" : "none"}: ${read.reason("en")}`;
  return read.isAltered ? "altered" : "accepted";
}

const NO_ANSWER = /^none: The link contains no answer/;

it.each<[string, object, RegExp]>([
  ["an answer", { challenge: "two-pods", answer: [] }, /^accepted/],
  ["only the challenge", { challenge: "two-pods" }, NO_ANSWER],
  ["a run", { v: 1, seed: 1 }, NO_ANSWER],
  ["another challenge", { challenge: "lose-a-write", answer: [] }, /^other: .*“Lose a committed write”/],
  ["an unknown challenge", { challenge: "nothing", answer: [] }, /^none: .*link.*challenge.*two-pods/],
  [
    "an answer of the wrong kind",
    { challenge: "two-pods", answer: "code" },
    /^none: .*link has an invalid value at answer/,
  ],
  ["a field that no challenge link has", { challenge: "two-pods", mark: 10 }, /^none: .*mark/],
])("a link with %s", async (_, body, expected) => expect(outcomeOf(await linkTo(body))).toMatch(expected));

it.each([
  [undefined, 1, true],
  [1, 1, true],
  [2, 2, false],
])("a repair with revision %s is judged by revision %d", async (revision, judged, isEarlier) => {
  const link = await linkTo({ challenge: "no-expiry", answer: "", revision });
  expect(readHandIn(link, valueOf(builtIn("no-expiry")))).toMatchObject({ judge: { revision: judged }, isEarlier });
});

it("tells a missing link from a truncated one", async () => {
  const link = await linkTo({ v: 1, seed: 1, padding: "a long run".repeat(9) });
  expect(outcomeOf("")).toBe("none: This row has no link.");
  expect(outcomeOf(link.slice(0, -9))).toMatch(/^none: .*(?:cut|truncated|incomplete)/);
});

it.each([
  ["two-pods", '"A pod becomes the leader"', '"A pod leads"', "accepted"],
  ["two-pods", '"Halve the clock rate of"', '"Slow down"', "accepted"],
  ["two-pods", '"faults":3', '"faults":4', "altered"],
  ["two-pods", '"cost":1', '"cost":0', "altered"],
  ["two-pods", '"seconds":30', '"seconds":31', "altered"],
  ["two-pods", '"who":"c2"', '"who":"c1"', "altered"],
  ["blind-release", '"fault":"partition"', '"fault":"none"', "altered"],
  ["blind-release", "sleep(200)", "sleep(100)", "altered"],
  ["blind-release", '"solution":[', '"solution":[1,', "accepted"],
  ["blind-release", '"ttlMax":300', '"ttlMax":9000', "altered"],
  ["stop-in-time", '"ttl":15', '"ttl":16', "altered"],
])("a copy of %s in which %s becomes %s is %s", async (id, from, to, expected) => {
  const [file, text] = [CHALLENGE_FILES.get(id), JSON.stringify(CHALLENGE_FILES.get(id))];
  expect(text).toMatch(from);
  const own = valueOf(named(file));
  const copy = JSON.parse(text.replace(from, to));
  expect(outcomeOf(await linkTo({ challenge: copy, answer: own.challenge.solution }), own)).toBe(expected);
});

it.each([
  ["two-pods", "another title", { title: "Mine", faults: 4 }],
  ["two-pods", "the course's id", null],
])("a link is for another challenge than a variation of %s if it has %s", async (id, _, change) => {
  const file = CHALLENGE_FILES.get(id);
  const link = await linkTo({ challenge: change ? { ...file, ...change } : id, answer: [] });
  expect(outcomeOf(link, valueOf(named({ ...file, faults: 2 })))).toMatch(/^other/);
});
