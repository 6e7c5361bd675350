import { describe, expect, it } from "vitest";
import { DEFAULT_CONFIG, type RunSpec } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { SharedLink } from "../../../playback/link.ts";
import type { RunInfo } from "../../../playback/playback.ts";
import { attributesOf, type Opening, ownFile } from "./opening.ts";
import { openingsOfRun } from "./run-openings.ts";

const TITLES: Readonly<Record<string, string>> = { "labstory.lease": "A lease", "story.vote": "A vote" };
const LANGUAGE = { lang: "en", find: (key: string) => TITLES[key] ?? null } as Language;
const LINK: SharedLink = { ok: true, value: "https://a.example/#s=1.x" };
const TOO_LARGE = { ok: false, problem: { why: "too-large" } };
const EMPTY = { ok: false, problem: { why: "not-replayable" } };

const specWith = (config: object): RunSpec => ({ seed: 4, config: { ...DEFAULT_CONFIG, members: 3, ...config } });
const store = (etcd: object): RunSpec => specWith({ system: "etcd", timing: "etcd", etcd });
const RAFT = specWith({ timing: "wide" });
const STORE = store({ console: true, services: true });
const LOCK = specWith({ lab: {} });

const CASE = { view: { story: "lease" } };
const NARRATED = { view: { story: "vote" }, narration: { scene: 1 } };
const scripted = (script: object) => ({ ...NARRATED, bundle: { story: { script } } });
const SLIDER = { name: "pause", values: [{ value: 5 }, { value: 9 }] };

function openings(info: object, spec: RunSpec | undefined, forms = {}): Opening[] {
  const given = { view: {}, isEdited: false, ...info } as RunInfo;
  return openingsOfRun(given, { spec, moment: LINK, asStory: LINK, ...forms }, LANGUAGE);
}

const choice = (wanted: string, ...run: Parameters<typeof openings>) =>
  openings(...run).find(({ id }) => id === wanted);

it.each([
  ["a cluster", {}, RAFT, "story moment sandbox"],
  ["a run whose spec is not known yet", {}, undefined, "story moment"],
  ["the whole stack", { view: { stack: true } }, STORE, "moment sandbox story"],
  ["a case", CASE, LOCK, "story moment whole sandbox"],
  ["a lock that is no case", {}, LOCK, "story moment"],
  ["a user's program", { source: "" }, RAFT, "story moment"],
  ["real clients", { externalClients: "recorded" }, STORE, "story moment"],
  ["a story with scenes", NARRATED, RAFT, "whole scene story moment"],
  ["a user's story", { ...NARRATED, bundle: { own: {}, story: { script: {} } } }, RAFT, "story moment"],
])("the choices for %s", (_, info, spec, ids) => {
  expect(openings(info, spec).map(({ id }) => id)).toEqual(ids.split(" "));
});

it.each([
  ["sandbox", {}, RAFT, { sandbox: "raft", members: "3", seed: "4", timing: "wide" }],
  ["sandbox", {}, specWith({ timing: {} }), { sandbox: "raft", members: "3", seed: "4" }],
  [
    "sandbox",
    {},
    specWith({ timing: {}, checkQuorum: false, timerRule: "paper" }),
    { sandbox: "raft", members: "3", seed: "4", rules: "paper" },
  ],
  ["sandbox", {}, STORE, { sandbox: "etcd", members: "3", seed: "4", timing: "etcd" }],
  [
    "sandbox",
    {},
    store({ services: false }),
    { sandbox: "etcd", members: "3", seed: "4", timing: "etcd", services: "0" },
  ],
  ["sandbox", { view: { story: "lease", stack: true } }, LOCK, { sandbox: "locks", stack: "1", story: "lease" }],
  ["moment", {}, RAFT, { s: "1.x" }],
  ["story", {}, RAFT, { s: "1.x" }],
  ["whole", CASE, LOCK, { story: "lease" }],
  ["whole", NARRATED, RAFT, { story: "vote" }],
  ["scene", NARRATED, RAFT, { story: "vote", at: "scene:2" }],
])("the attributes of “%s” (row %#)", (id, info, spec, named) => {
  expect(choice(id, info, spec)?.named).toStrictEqual(named);
});

it.each([
  [{ controls: { pause: ["How long?", "多久？"] } }, { control: "pause" }],
  [{ control: { ...SLIDER, initial: 1 } }, { control: "pause" }],
  [{ control: { ...SLIDER, initial: 0 } }, { control: "pause", value: "9" }],
])("a slider's embed has a value only if it is not the initial one: %j", (script, named) => {
  expect(openings(scripted(script), RAFT).at(-1)?.named).toStrictEqual(named);
});

it.each([
  ["a cluster", {}, RAFT, [], []],
  ["a store without a console", {}, store({ services: true }), [], []],
  ["a store with services", {}, STORE, ["terminal"], ["terminal", "services"]],
  ["an empty store", {}, store({ console: true, services: false }), ["terminal"], ["terminal"]],
  ["a case with a console", CASE, STORE, ["terminal"], []],
])("the switches for the moment and the sandbox of %s", (_, info, spec, moment, sandbox) => {
  expect(["moment", "sandbox"].map((id) => choice(id, info, spec)?.switches)).toEqual([moment, sandbox]);
});

it.each([
  [{}, "An interactive simulation of a distributed lock"],
  [CASE, "A lease"],
  [{ ...CASE, title: ["Own title", "标题"] }, "Own title"],
  [{ ...CASE, isEdited: true }, "An interactive simulation of a distributed lock"],
])("the link of %j has the title “%s”", (info, title) => expect(choice("moment", info, LOCK)?.title).toBe(title));

it.each([
  [{ asStory: undefined, moment: undefined }, undefined],
  [{ asStory: TOO_LARGE }, "too-large"],
  [{ asStory: { ...LINK, isTrimmed: true } }, "too-large"],
  [{ asStory: EMPTY }, "nothing-to-play"],
  [{ asStory: EMPTY, moment: undefined }, undefined],
])("a story with the links %j has no attributes, and the problem %s", (forms, problem) => {
  const played = choice("story", {}, RAFT, forms);
  expect([played?.named, played?.problem]).toEqual([null, problem]);
});

describe("the dialog's settings", () => {
  it.each([
    ["moment", "HTML", false, { s: "1.x" }],
    ["moment", "HTML", true, { s: "1.x", terminal: "1" }],
    ["moment", "Marp", false, { s: "1.x", sandbox: "etcd" }],
    ["story", "Marp", true, { s: "1.x" }],
    ["sandbox", "HTML", true, expect.objectContaining({ terminal: "1", services: "0" })],
  ] as const)("apply to “%s” in %s with the switches set to %s", (id, kind, isOn, named) => {
    const opening = choice(id, {}, STORE) as Opening;
    expect(attributesOf(opening, kind, { terminal: isOn, services: isOn })).toEqual(named);
  });

  it("give no attributes while the link is being made", () => {
    const opening = choice("moment", {}, STORE, { moment: undefined }) as Opening;
    expect(attributesOf(opening, "HTML", { terminal: true, services: true })).toBeNull();
  });
});

it("a story file's name has a hash of its content", () => {
  const names = [1, 2].map((byte) => ownFile("outage", Uint8Array.of(byte)).name);
  expect(names[0]).toMatch(/^outage-[\da-f]{8}\.lockstep\.json$/);
  expect(names[0]).not.toBe(names[1]);
});
