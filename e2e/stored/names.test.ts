/** Released names that can be checked without a build. */
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { readOptions } from "../../app/pages/embed/options.ts";
import { readRequest } from "../../app/pages/embed/requests.ts";
import { STARTING_IDS } from "../../app/pages/sandbox/code/start.ts";
import { factSchema } from "../../app/shared/challenge/fact-schema.ts";
import { decodeFile } from "../../app/shared/link/run-file.ts";
import { parseParams } from "../../app/shared/url/location.ts";
import { readParameters } from "../../app/shared/url/parameters.ts";
import { readFaults } from "../../engine/gateway/faults/file.ts";
import { vocabulary } from "../../engine/gateway/faults/grammar.ts";
import { gatewaySpec } from "../../engine/gateway/spec.ts";
import { declarationOf } from "../../engine/labs/catalog.ts";
import { COMMANDS } from "../../engine/bus/commands/table.ts";
import { ALL_STORIES, NARRATED_STORIES } from "../../engine/story/catalog.ts";
import { range } from "../../engine/story/sliders/slider.ts";
import { SLIDERS } from "../../engine/story/sliders/index.ts";
import { RUN_FILES } from "./corpus.ts";
import { COMMAND_TYPES, linesOf, PROGRAM_IDS, SCENE_COUNTS, STORY_IDS, words } from "./surface.ts";

const missing = (released: readonly string[], current: readonly string[]) =>
  released.filter((name) => !current.includes(name));

it("story ids and scene numbers", () => {
  expect(STORY_IDS).toHaveLength(301);
  expect(
    missing(
      STORY_IDS,
      ALL_STORIES.map(({ id }) => id),
    ),
  ).toEqual([]);
  expect(Object.fromEntries(NARRATED_STORIES.map(({ id, script }) => [id, script.scenes.length]))).toMatchObject(
    SCENE_COUNTS,
  );
});

it("command types", () => expect(missing(COMMAND_TYPES, Object.keys(COMMANDS))).toEqual([]));

it("program ids", () => expect(PROGRAM_IDS.filter((id) => declarationOf(id) === undefined)).toEqual([]));

it("the editor's starting points", () => {
  const released = words("etcd-buggy etcd-fixed redis-buggy redis-fixed redlock redis-semaphore");
  expect(missing(released, STARTING_IDS)).toEqual([]);
});

it.each([
  ["pause", range(1, 24)],
  ["renewal", range(1, 9)],
  ["ttl", range(2, 14)],
  ["work", range(1, 16)],
  ["waiters", range(1, 10)],
  ["crashes", range(0, 4)],
  ["election-timeout", [150, 151, 155, 175, 200, 300]],
])("the values of the slider %s", (name, values) => {
  expect(SLIDERS.find((control) => control.name === name)?.values).toEqual(expect.arrayContaining(values));
});

it("the facts of a challenge's goals", () => {
  const facts = Object.entries({
    "leaderless majority connected same-logs leader-lacks-write write-lost two-leaders stale-read": {},
    "overlap free lost-update lease-expired leads asks follows primary write-committed": {},
    "leads asks follows": { who: "n1", term: 1 },
    "write-committed": { late: true },
    "committed applied": { who: "n1", entry: "x=1" },
    copies: { entry: "x=1", count: 2 },
    "runs frozen down unreachable primary": { who: "n1" },
    "believes holds expired wrote refused": { who: "c1" },
    key: { key: "k", value: null },
    "typed ever-printed": { text: "OK" },
    printed: { lines: ["OK"] },
    not: { fact: { is: "free" } },
    "all any": { facts: [{ is: "free" }] },
  }).flatMap(([names, fields]) => words(names).map((is) => ({ is, ...fields })));
  const schema = factSchema(["n1", "c1"]);
  expect(facts.filter((fact) => !v.is(schema, fact))).toEqual([]);
});

describe("URL parameters", () => {
  const PAGE = {
    sandbox: "raft etcd locks",
    story: "figure-8",
    members: "1 9",
    timing: "paper wide etcd",
    seed: "0 42",
    speed: "0.001 0.01 0.0333 0.1 1 10 max auto deserved",
    lang: "en zh-CN auto",
    theme: "light dark auto",
    autoplay: "0 1",
  };
  const MARKS = "1.5 start poster overlap verdict step:2 step:2+ scene:2";
  const EMBED = {
    ...PAGE,
    control: "pause",
    value: "0 20",
    challenge: "leaderless",
    at: MARKS,
    until: MARKS,
    start: "poster still visible now",
    show: "title,caption,play,timeline,steps,transport,open none",
    act: "all play none",
    size: "auto talk",
    keys: "host own slide",
    src: "outage.lockstep.json https://a.example/b.json",
  };

  it.each(Object.entries(PAGE))("for the page: %s", (name, values) => {
    for (const value of words(values))
      expect(readParameters(parseParams(`?${name}=${value}`))).toEqual({
        values: { [name]: expect.anything() },
        problems: [],
      });
  });

  it.each(Object.entries(EMBED))("for an embed: %s", (name, values) => {
    for (const url of words(values).flatMap((value) => [`?${name}=${value}`, `#anew&${name}=${value}`]))
      expect(readOptions(new URL(url, "https://a.example"), false)).toEqual({
        options: { [name]: expect.anything() },
        invalidOptions: [],
      });
  });
});

it("requests of protocol 1", () => {
  const requests = [
    ...words("play pause next back link").map((type) => ({ type })),
    ...words("event message role lock step:put").map((kind) => ({ type: "step", kind, back: true })),
    { type: "seek", to: "verdict", play: true },
    { type: "open", story: "lease", s: "1.AAAA" },
    { type: "open", control: "pause" },
    { type: "open", challenge: "leaderless" },
    { type: "set", value: 12 },
    { type: "open", file: new Blob() },
    { type: "set", theme: "dark", speed: "auto", lang: "zh-CN", size: "talk", ticks: true },
    { type: "do", command: { type: "heal" } },
    { type: "picture", as: "png", width: 400 },
  ];
  expect(requests.map(readRequest)).toEqual(requests);
  expect(readRequest({ type: "set", speed: "deserved" })).toEqual({ type: "set", speed: "auto" });
});

it("the grammar of fault files", () => {
  const file = `at 1s, crash the leader for 2s # a comment
    every 2min, restart every member
    200ms later, pause a follower
    when a client holds the lock for 1.5s, resume the followers
    while a client holds /job, cut off the holder
    while a client waits for the lock for 1s, cut every client from n1
    whenever a client waits for /job, heal
    whenever a client has lost the lock for 1s, slow the line of client worker to 200ms
    when nobody holds the lock and key a exists and key b is missing and key c is 1, slow the disk of n2 to 1s
    when there is a leader and there is no leader and there is no majority, lose 10% of messages
    when a member asks for votes and n1 leads and n2 follows, hand over to n3
    when n1 runs and n2 is paused and n3 is down, heal
    150ms after a client calls Txn on /lock, pause the caller for 12s or until another client releases the lock
    when a client calls Txn, isolate the caller's lease for 3s or until another client has held the lock for 1s
    when a client calls Txn, delay the reply by 3s or until another client acquires the lock`;
  expect(readFaults(file, gatewaySpec(1, [1, 2, 3]).config)).toHaveLength(15);
});

it("the forms of fault lines", () => {
  const forms = Object.values(vocabulary(gatewaySpec(1, [1, 2, 3]).config)).flat();
  expect(missing(["fault-forms-9.txt", "fault-forms-10.txt"].flatMap(linesOf), forms)).toEqual([]);
});

it("every field of a story file, at its documented limit", async () => {
  const run = JSON.parse(RUN_FILES.find(({ name }) => name.startsWith("lock-fair-pause-story"))?.text ?? "");
  const [heading, text, note] = [100, 400, 2_000].map((length) => "x".repeat(length));
  const story = {
    title: heading,
    origin: 5,
    start: 0.5,
    end: 626,
    poster: 2,
    program: Array.from({ length: 6 }, () => ({ text: "x".repeat(40), steps: ["work"] })),
    order: "revision",
    captions: Array.from({ length: 50 }, (_, i) => ({
      at: i + 1,
      heading,
      text,
      note,
      highlight: words("n1 A lock file")[i % 4],
      show: words("lock servers")[i % 2],
    })),
  };
  for (const given of [story, {}])
    expect(await decodeFile(new Blob([JSON.stringify({ ...run, story: given })]))).toMatchObject({
      ok: true,
      value: { story: given },
    });
});
