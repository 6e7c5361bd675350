import { expect, it } from "vitest";
import { neighboursIn, stemOf, termsOf, tokensOf, wordsOf } from "./words.ts";

it.each([
  ["Pre-Vote, ＴＴＬ!", "pre vote ttl"],
  ["etcd 13.4.23 in 120 s", "etcd 13.4.23 in 120 s"],
  ["k8s, sha256 and 2pc", "k8s sha256 and 2pc"],
  ["lock续约", "lock 续 约"],
  ["?", ""],
])("splits %j into %j", (text, tokens) => expect(tokensOf(text).join(" ")).toBe(tokens));

it.each([
  ["retry", "retries retried"],
  ["vote", "votes voted voting"],
  ["add", "adds added adding"],
  ["speed", "speed"],
  ["lock", "locks locked locking"],
  ["fenc", "fence fences fenced fencing"],
  ["stop", "stopped stopping"],
  ["connect", "connected connection connections"],
  ["isolat", "isolate isolated isolation"],
  ["back", "backward backwards"],
  ["leader", "leadership"],
  ["repeat", "repeated repeatedly"],
  ["multiply", "multiply multiplies"],
  ["session", "sessions"],
  ["status", "status"],
  ["process", "process"],
  ["k8s", "k8s"],
  ["has", "has"],
  ["ping", "ping"],
  ["die", "dies"],
  ["linger", "linger"],
])("the stem %s is that of %s", (stem, words) => expect([...new Set(words.split(" ").map(stemOf))]).toEqual([stem]));

it.each([
  ["why is the master late", ["master synonym leader", "late plain late"]],
  ["more than half of the plums", ["more than half synonym quorum", "plums plain plum"]],
  ["vector clocks", ["vector clocks not-covered vector clock"]],
  ["leader plum", ["leader synonym leader", "plum plain plum"]],
  ["为什么香蕉的心跳", ["香蕉 plain 香蕉", "心跳 synonym heartbeat"]],
  ["香蕉和苹果", ["香蕉 plain 香蕉", "苹果 plain 苹果"]],
  ["巧克力", ["巧克力 plain 巧克 克力"]],
  ["猫", []],
  ["猫和香蕉", ["香蕉 plain 香蕉"]],
  ["香蕉苹果", ["香蕉 plain 香蕉", "苹果 plain 苹果"]],
])("reads %j as its longest known phrases, without stop words", (query, expected) => {
  expect(wordsOf(tokensOf(query)).map(({ text, kind, terms }) => [text, kind, ...terms].join(" "))).toEqual(expected);
});

it.each([
  ["the masters of the plum", "leader plum master"],
  ["13.40.2 and 1.5", "13.40.2 1.5 13.40"],
  ["巧克力 的", "巧克 克力"],
])("a page with %j is indexed by its ideas and its literal words", (text, terms) => {
  expect(termsOf(text).join(" ")).toBe(terms);
});

it("pairs each word with its neighbour, in either order", () => {
  expect(neighboursIn(wordsOf(["plum", "pear", "plum"]))).toEqual(["pear+plum", "pear+plum"]);
});
