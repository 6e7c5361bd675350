/** The search's rules, on a few entries. `e2e/browser/learn/learn-search.spec.ts` measures its ranking on the site's own. */
import { expect, it } from "vitest";
import { Index, type Searchable } from "./search.ts";
import { SYNONYMS } from "./vocabulary.ts";
import { tokensOf, wordsOf } from "./words.ts";

const ENTRIES = [
  { id: "pause-long", names: ["A pause"], text: "A heartbeat is lost after 18 s; the fence blocks it. 进程停顿" },
  { id: "old-3.4", names: ["One heartbeat lost", "丢失一次心跳"], text: "etcd 3.4.23" },
  { id: "pause", names: ["Figure 8", "图 8"], text: "etcd’s lock" },
  { id: "question/tie", names: ["Can an election end in a tie?"], text: "A timer in the cluster settles it." },
  { id: "voting", names: ["Rounds"], text: "An election in a cluster." },
];

const search = (query: string, entries: readonly Searchable[] = ENTRIES) => new Index(entries).search(query);
const idsOf = (...args: Parameters<typeof search>) => search(...args).entries.map(({ id }) => id);
const page = (id: string, text: string, ...names: string[]): Searchable => ({ id, text, names });

it.each([
  ["LOST heartbeats", ["old-3.4", "pause-long"]],
  ["pause", ["pause", "pause-long"]],
  ["fencing", ["pause-long"]],
  ["the fig", ["pause"]],
  ["heartb", ["old-3.4", "pause-long"]],
  ["8", ["pause"]],
  ["3.4", ["old-3.4"]],
  ["lock", ["pause"]],
  ["心跳丢失了怎么办", ["old-3.4", "pause-long"]],
  ["图８", ["pause"]],
  ["fence卡顿", ["pause-long", "pause"]],
  ["heartbeat banana", ["old-3.4", "pause-long"]],
  ["haertbeat lost", ["old-3.4", "pause-long"]],
  ["haertbeat", ["old-3.4", "pause-long"]],
  ["1", []],
  ["(.*", []],
  ["constructor", []],
])("%s finds %j", (query, ids) => {
  expect(idsOf(query)).toEqual(ids);
});

it("names the subjects that are not covered, and the words that no entry has", () => {
  expect(search("how does EPaxos lock a banana 香蕉")).toMatchObject({
    notCovered: ["epaxos"],
    unknown: ["banana", "香蕉"],
  });
});

it.each([
  ["what if the election is tied", "question/tie"],
  ["presidential election tie", "voting"],
  ["kafka election tie", "voting"],
  ["cluster timer", "voting"],
  ["election tie settles cluster", "voting"],
  ["election", "voting"],
  ["election ends in a tie, banana", "voting"],
  ["election ends in a tie, kafka", "voting"],
  ["election ends in a tie, kafka banana", "voting"],
  ["election ends in a tie in the cluster", "question/tie"],
])("a question leads only if the query asks it: %s", (query, id) => {
  const { entries, answer } = search(query);
  expect([entries[0]?.id, answer?.id]).toEqual([id, id === "voting" ? undefined : id]);
});

it.each<[string, string, Searchable[], string[]]>([
  ["a title", "plum pear", [{ ...page("a", "", "Pear or plum"), weight: 9 }, page("b", "", "Plum: pear")], ["b", "a"]],
  [
    "the first of two equal titles",
    "plum",
    [page("a", "", "Plum"), { ...page("b", "", "Plum"), weight: 9 }],
    ["a", "b"],
  ],
  ["an introduction", "共识", [page("a", "", "Consensus today"), page("first-election", "")], ["first-election", "a"]],
  [
    "a name from the paper",
    "voted_for",
    [page("a", "", "Voted twice"), page("paper/votedFor", "")],
    ["paper/votedFor", "a"],
  ],
  ["a word of such a name", "match", [page("a", "match"), page("paper/matchIndex", "")], ["paper/matchIndex", "a"]],
  ["no introduction of another subject", "plum", [page("first-election", ""), page("b", "plum")], ["b"]],
  ["a keyword", "flapping", [page("a", "flapping"), page("pre-vote", "")], ["pre-vote", "a"]],
  ["a word of a title", "plum", [page("a", "plum"), page("b", "", "Pear or plum")], ["b", "a"]],
  ["a phrase", "plum pear", [page("a", "", "Plum fig pear"), page("b", "", "Fig pear plum")], ["b", "a"]],
  ["an alias", "plum", [page("a", "plum"), { ...page("b", ""), aliases: ["Plum"] }], ["b", "a"]],
  [
    "no alias that repeats a title",
    "plum",
    [
      { ...page("a", "", "Red plum"), weight: 1.1 },
      { ...page("b", "", "Big plum"), aliases: ["Big plum"] },
    ],
    ["a", "b"],
  ],
  ["a word of an error code", "plum", [{ ...page("a", ""), aliases: ["PlumMissing"] }], ["a"]],
  ["the words of an unknown name", "RipePlumException", [page("a", "pear"), page("b", "ripe plum")], ["b"]],
  ["a known name, and not its words", "RipePlum", [page("a", "ripe plum"), page("b", "RipePlum")], ["b"]],
  [
    "every word, even in a body",
    "plum pear",
    [
      { ...page("a", "plum"), weight: 8 },
      { ...page("b", "plum"), body: "pear" },
    ],
    ["b", "a"],
  ],
  ["a heavier page", "plum", [page("a", "plum"), { ...page("b", "plum"), weight: 2 }], ["b", "a"]],
  ["a description over a body", "plum", [{ ...page("a", ""), body: "plum" }, page("b", "plum")], ["b", "a"]],
  [
    "a case with every word over a lesson with most",
    "plum pear lime",
    [{ ...page("a", "plum", "Pear"), weight: 3 }, page("b", "lime pear plum")],
    ["b", "a"],
  ],
  ["the subject of a how-question", "how do plums work?", [page("a", "work"), page("b", "plum")], ["b"]],
  ["a whole word, and not a longer one", "plum", [page("a", "plumber"), page("b", "plum")], ["b"]],
  ["an id, and not a manual's folder", "guides", [page("docs/guides/a", ""), page("b-guides", "")], ["b-guides"]],
  ["a page's rare word, and not its correction", "leaden", [page("a", "leader"), page("b", "leaden")], ["b"]],
  ["the correction of a title's word", "plumm", [page("a", "", "Plum"), page("b", "pear")], ["a"]],
  ["the correction of the field's word", "quorun", [page("a", "majority"), page("b", "pear")], ["a"]],
])("the search prefers %s", (_, query, entries, ids) => expect(idsOf(query, entries)).toEqual(ids));

it("after the first eight, lists a weak match only if it has all of the words", () => {
  const weak = (id: string, text: string) => ({ ...page(id, text), weight: 0.001 });
  const strong = Array.from({ length: 9 }, (_, i) => page(`${i}`, i === 0 ? "plum pear" : "plum"));
  const rest = [weak("both", "plum pear"), weak("one", "plum")];
  expect(idsOf("plum pear", [...strong.slice(0, 6), ...rest]).slice(-2)).toEqual(["both", "one"]);
  expect(idsOf("plum pear", [...strong.slice(0, 7), ...rest]).at(-1)).toBe("both");
  expect(idsOf("plum fig", [...strong, ...strong.map(({ id }) => page(`${id}-too`, "fig"))])).toHaveLength(18);
  expect(idsOf("plum pear", [...strong, ...rest]).at(-1)).toBe("both");
});

it("no word is the synonym of two ideas", () => {
  const termsOf = (phrase: string): string => wordsOf(tokensOf(phrase))[0]?.terms.join() ?? "";
  expect(SYNONYMS.flatMap((group) => group.filter((word) => termsOf(word) !== termsOf(group[0]!)))).toEqual([]);
});
