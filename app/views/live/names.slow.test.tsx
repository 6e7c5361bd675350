/** The live panels, "Why?" and the branches call a member by the name that its user gave it. */
import type { ComponentProps, ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { ChartReader, explain, suggestionsAt } from "../../../engine/api/explain.ts";
import { chartOf } from "../../../engine/chart/testing.ts";
import { present, type ProcessId, type ViolationView } from "../../../engine/index.ts";
import { MESSAGES as BRANCH_MESSAGES } from "../../features/branches/messages.ts";
import { namesOf } from "../../features/branches/names.ts";
import { Narrator } from "../../features/why/text/narrator.ts";
import type { Lang } from "../../i18n/lang.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { setLang } from "../../i18n/store.ts";
import type { Playback } from "../../playback/playback.ts";
import { MAIN_RUN, patchRunState, runsStore } from "../../playback/store/run-state.ts";
import { PlaybackContext } from "../../playback/use.ts";
import type { MenuAt } from "../../shared/ui/menu.tsx";
import { accountFor } from "../../shared/view/facts.ts";
import { withNames } from "../picture/headline/named-params.ts";
import { describeViolation } from "../picture/headline/violation.ts";
import { ScriptedRun } from "../picture/testing.ts";
import { AskWhyContext } from "../why-button/why-button.tsx";
import { hasNumber, sentencesOf } from "./announcements/sentences.ts";
import { smallEvent } from "./announcements/small-event.ts";
import { flightSummary } from "./cluster/flight-summary.ts";
import { MemberMenu } from "./cluster/member-menu.tsx";
import { Member } from "./cluster/member.tsx";
import MessageList from "./cluster/message-list.tsx";
import Problems from "./cluster/panics.tsx";
import PartitionDialog from "./cluster/partition-dialog.tsx";
import { MemberIds } from "./console/member-ids.tsx";
import MembersPanel from "./members/members-panel.tsx";
import HistoryPanel from "./panels/etcd/history-panel.tsx";
import LeasesPanel from "./panels/etcd/leases-panel.tsx";
import RequestsPanel from "./panels/etcd/requests-panel.tsx";
import StoragePanel from "./panels/etcd/storage-panel.tsx";
import WatchesPanel from "./panels/etcd/watches-panel.tsx";
import EventsPanel from "./panels/events-panel.tsx";
import { FaultForm } from "./panels/lab/fault-form.tsx";
import { MembersSection } from "./panels/members-section.tsx";
import NetworkPanel from "./panels/network-panel.tsx";
import RaftCode from "./panels/raft/raft-code.tsx";
import ScenesPanel from "./panels/scenes/scenes-panel.tsx";
import ServersPanel from "./plain/servers-panel.tsx";
import { liveLanes } from "./timeline/live-lanes.ts";

// Test files share their modules, and those that are loaded already would not see the mocks.
vi.hoisted(() => vi.resetModules());
// The real hook has no snapshot for rendering outside a browser.
vi.mock("../../i18n/use-text.ts", async () => {
  const [language, store] = await Promise.all([import("../../i18n/language.ts"), import("../../i18n/store.ts")]);
  const useLanguage = () => language.languageOf(store.useLang());
  return { useLanguage, useText: () => useLanguage().text };
});
// These draw into portals, which need a document.
vi.mock("../../shared/ui/dialog.tsx", () => ({ Dialog: ({ children }: { children: ReactNode }) => children }));
vi.mock("../../shared/ui/menu.tsx", () => ({
  MenuAt: ({ label, title, entries }: ComponentProps<typeof MenuAt>) =>
    [label, title, ...entries.map((entry) => entry.title)].join(" · "),
}));
vi.mock("virtual:stories/topics", () => ({ TOPICS: [] }));

const LANGS: readonly Lang[] = ["en", "zh-CN"];
const ETCD = "run etcd writer=on sites=2,2,1";
const ODD_NAMES = `${ETCD} names=3/4,<b>,{process},$&,__proto__`;

beforeAll(async () => {
  await Promise.all(LANGS.map(loadLang));
  vi.stubGlobal("document", { documentElement: {}, querySelector: () => null });
  // Outside a browser, React reads a store's initial state.
  vi.spyOn(runsStore, "getInitialState").mockImplementation(runsStore.getState);
});
afterAll(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

/** The texts that are seen or read aloud, one for each element and label. */
function textsOf(part: ReactNode, { spec, view }: ScriptedRun, lang: Lang = "en"): string[] {
  setLang(lang);
  patchRunState(MAIN_RUN, { status: "open", spec, view, furthest: view });
  const markup = renderToStaticMarkup(
    <PlaybackContext value={{ runId: MAIN_RUN } as unknown as Playback}>
      <AskWhyContext value={vi.fn<() => void>()}>{part}</AskWhyContext>
    </PlaybackContext>,
  );
  const labels = Array.from(markup.matchAll(/ (?:title|aria-label|aria-description)="([^"]*)"/g), ([, text]) => text!);
  return [...markup.split(/<[^>]*>/), ...labels].filter(Boolean);
}

function whyTexts({ spec, run, view }: ScriptedRun, lang: Lang): string[] {
  const reader = new ChartReader(chartOf({ spec, commands: run.commands, until: view.at, around: view.at }));
  const narrator = new Narrator(reader, languageOf(lang), 0);
  const questions = [
    ...suggestionsAt(reader, view.at).map(({ question }) => question),
    ...view.memberIds.map((id) => ({ about: "process", id }) as const),
  ];
  const answers = questions.flatMap((question) => explain(reader, question, view.at) ?? []);
  const all = run.commands.map((_, index) => index);
  return [
    ...answers
      .flatMap(({ title, gist, steps }) => [title, gist, ...steps.map(({ phrase }) => phrase)])
      .map((phrase) => narrator.phrase(phrase)),
    ...answers.flatMap(({ chains }) => chains.flat()).map((event) => narrator.event(event)),
    ...reader.chart.texts,
    ...reader.faults.map((note) => narrator.fault(note)),
    narrator.faults({ needed: all, redundant: [], isComplete: true, commands: run.commands }),
  ];
}

/** The member that could be added next has no name. */
const withIds = (texts: readonly string[], { spec }: ScriptedRun): string[] => [
  ...new Set(texts.filter((text) => new RegExp(`\\bn[1-${spec.config.members}]\\b`).test(text))),
];

describe.each([
  `${ETCD}; at 6; lose-site Frankfurt; at 9; restore-site Frankfurt; at 10`,
  `${ETCD}; at 6; lose-site Frankfurt; lose-site Dublin; at 10`,
  `${ETCD}; at 6; split n1 n2; slow-disk n3 2; slow n4 n5 500; at 10`,
  `${ETCD}; at 6; transfer n4; at 7; crash n5; wipe n5; remove n5; at 8`,
  "run sites=1,1,1; at 2; pause n1; cut n2 n3; at 6; resume n1; heal; at 9",
])("%s", (script) => {
  let run: ScriptedRun;
  beforeAll(async () => {
    run = await ScriptedRun.of(script);
  });

  it.each(LANGS)("shows no id in a panel in %s", (lang) => {
    const { lab } = run.spec.config;
    const panels = (
      <>
        <EventsPanel />
        <ScenesPanel />
        <MessageList />
        <NetworkPanel />
        <MembersSection />
        <RaftCode />
        <PartitionDialog onClose={vi.fn<() => void>()} />
        <Problems onTab={vi.fn<() => void>()} />
        <MemberMenu id={"n1" as ProcessId} x={0} y={0} byKey onClose={vi.fn<() => void>()} onWrite={null} />
        <ServersPanel />
        {run.view.memberIds.map((id) => (
          <Member key={id} id={id} />
        ))}
        <MembersPanel />
        <LeasesPanel />
        <WatchesPanel />
        <RequestsPanel />
        <StoragePanel />
        {lab && <FaultForm lab={lab} />}
      </>
    );
    expect(withIds(textsOf(panels, run, lang), run)).toEqual([]);
  });

  it.each(LANGS)("shows no id on the timeline or in a summary in %s", (lang) => {
    const [{ view }, language] = [run, languageOf(lang)];
    const lanes = liveLanes(view, view.at, language);
    const texts = lanes.flatMap(({ name, bands }) => [name, ...bands.map(({ label }) => label)]);
    expect(withIds([...texts, ...flightSummary(view, language)], run)).toEqual([]);
  });

  it.each(LANGS)("shows no id in an answer to “Why?” in %s", (lang) => {
    expect(withIds(whyTexts(run, lang), run)).toEqual([]);
  });
});

it("announces the small events of a write without ids", async () => {
  const run = await ScriptedRun.of(`${ETCD}; at 6; type put a b`);
  const texts: string[] = [];
  for (let step = 0; step < 100; step += 1) {
    const before = run.view;
    await run.advance(before.at + 1_000);
    texts.push(smallEvent(before, run.view, languageOf("en")) ?? "");
  }
  expect(texts.join()).toMatch(/ip-10-\S+ finishes a write/);
  expect(withIds(texts, run)).toEqual([]);
});

it("names the lost site as the cause of an election, on the timeline and in a branch's name", async () => {
  const run = await ScriptedRun.of(`${ETCD}; at 5; transfer n1; at 6; lose-site Frankfurt; at 10`);
  const { view, spec } = run;
  expect(whyTexts(run, "en")).toEqual(
    expect.arrayContaining(["Frankfurt is lost.", expect.stringContaining("Frankfurt site lost (6.0\u00a0s)")]),
  );
  const bands = liveLanes(view, view.at, languageOf("en")).flatMap((lane) => lane.bands);
  expect(bands.map(({ label }) => label)).toContain("Frankfurt site lost");
  expect(textsOf(<ScenesPanel />, run)).toContain("What if Frankfurt had not been lost?");
  const { commands } = run.run;
  const branches = [{ spec, commands }, { commands: commands.slice(0, -1) }] as const;
  expect(namesOf(branches, 0, BRANCH_MESSAGES.en, view.topology)).toEqual([
    "Frankfurt is lost at 6 s",
    "Without the loss of Frankfurt",
  ]);
});

it("states the latency between sites beside the network's own", async () => {
  expect(textsOf(<NetworkPanel />, await ScriptedRun.of(`${ETCD}; at 1`))).toContain(
    "Whatever is set here, a message takes at least 12 ms between Frankfurt and Dublin, 25 ms between Frankfurt and Stockholm, and 31 ms between Dublin and Stockholm.",
  );
});

it("leaves a key and a value that look like ids alone", async () => {
  const run = await ScriptedRun.of(`${ETCD}; at 6; type put n1 n2; at 7`);
  expect(textsOf(<HistoryPanel />, run)).toEqual(expect.arrayContaining(["n1", "n2"]));
  expect(withNames({ key: "n1", value: "n2", for: "n1" }, accountFor(run.view))).toEqual({
    key: "n1",
    value: "n2",
    for: "ip-10-0-12-101",
  });
});

it("says in the console which id is whose, if members have names", async () => {
  const texts = textsOf(<MemberIds />, await ScriptedRun.of(`${ETCD}; at 1`));
  expect(texts.slice(0, 4)).toEqual(["n1", " ", "…12-101", "ip-10-0-12-101"]);
  expect(textsOf(<MemberIds />, await ScriptedRun.of("run etcd; at 1"))).toEqual([]);
});

it("shows any name as it was typed", async () => {
  const run = await ScriptedRun.of(`${ODD_NAMES}; at 6; crash n4; at 7`);
  const [{ view, spec }, language] = [run, languageOf("en")];
  const params = withNames({ process: "n3", for: "n1", term: 2, last: "1/5", ours: "1/0" }, accountFor(view));
  expect(language.translateText("note", "voted", params)).toMatch(
    /^\{process\} votes for 3\/4 in term 2\. Candidate's last entry: .*index 5/,
  );
  const figures = { term: 2, leaders: ["n2", "n5"] };
  const violation: ViolationView = { rule: "election-safety", event: 1, at: 0, process: "n2" as ProcessId, figures };
  expect(describeViolation(language, violation, view)).toBe("term 2 has two leaders, <b>, __proto__.");
  const branches = [{ spec, commands: run.run.commands }, { commands: [] }] as const;
  expect(namesOf(branches, 0, BRANCH_MESSAGES.en, view.topology)[0]).toBe("$& crashes at 6 s");
  expect(textsOf(<ServersPanel />, run)).toEqual(expect.arrayContaining(["3/4", "&lt;b&gt;", "$&amp;", "__proto__"]));
});

it("takes no part of a name for a number or the end of a sentence", async () => {
  const { topology } = (await ScriptedRun.of("run etcd sites=3 names=10.0.0.1,Jr.,c; at 1")).view;
  const [first, second] = sentencesOf("Jr. follows 10.0.0.1. It waits 2 s.", topology);
  expect(first).toBe("Jr. follows 10.0.0.1.");
  expect([first, second].map((sentence) => hasNumber(present(sentence, "a sentence"), topology))).toEqual([
    false,
    true,
  ]);
});
