/** From a run to the sentences that a reader gets, and to the drawing. */
import { computeInPage } from "../../playback/testing.ts";
import { beforeAll, describe, expect, it } from "vitest";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { ChartBuilder } from "../../../engine/chart/builder.ts";
import { chartOf, runOf, traceOf } from "../../../engine/chart/testing.ts";
import { chartWithout } from "../../../engine/chart/without.ts";
import { ChartReader, type ChartRequest, explain, type Question, suggestionsAt } from "../../../engine/api/explain.ts";
import { DEFAULT_CONFIG, MS, present, SECOND } from "../../../engine/index.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import type { Palette } from "../../shared/ui/palette.ts";
import { drawDiagram } from "./draw/diagram.ts";
import { svgOf } from "./draw/svg-renderer.ts";
import { DiagramModel } from "./model.ts";
import { Narrator } from "./text/narrator.ts";
import { ScriptedRun } from "../../views/picture/testing.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

/** Without the lengths of waits: they are the seed's. */
function answerLines(run: ChartRequest, question: Question): string[] {
  const reader = new ChartReader(chartOf(run));
  const narrator = new Narrator(reader, languageOf("en"), 0);
  const { title, gist, steps } = present(explain(reader, question, run.until), "an answer");
  return [title, gist, ...steps.map(({ phrase }) => phrase)].map((phrase) =>
    narrator.phrase(phrase).replaceAll(/[\d.]+\u00a0m?s/gu, "…"),
  );
}

async function inquiryInto(run: ChartRequest, builder = new ChartBuilder(ALL_SYSTEMS)): Promise<DiagramModel> {
  const position = { at: 0, end: run.until, origin: 0, playing: false, isOver: false, event: null };
  const source = {
    recording: async () => ({ ...run, n: 0, at: 0, hash: "" }),
    position: () => position,
    subscribe: () => () => {},
    seek: async (at: number) => void (position.at = at),
    toggle() {},
    compute: computeInPage,
  };
  const charts = {
    chart: async (wanted: ChartRequest) => chartOf(wanted, builder),
    without: async (wanted: ChartRequest, left: readonly number[]) => chartWithout(wanted, left),
  };
  const model = new DiagramModel(source, charts, languageOf("en"));
  await model.start();
  return model;
}

/** Each colour is its token's name. */
const INK = new Proxy({} as Palette, {
  get: (_, token) => (token === "series" ? (term: number) => `term-${term}` : token),
});

function drawn({ state }: DiagramModel, title = ""): string {
  const frame = { x: 0, y: 0, width: 1200, height: 600 };
  const scene = { ...present(state.charted, "a chart"), ...state };
  return svgOf({ ...frame, title, family: "", measure: (text) => 7 * text.length }, (gfx) =>
    drawDiagram(scene, gfx, INK, frame),
  );
}

it("a lane has the name that the narrator uses", () => {
  const names = (run: ChartRequest) => {
    const reader = new ChartReader(chartOf(run));
    const narrator = new Narrator(reader, languageOf("en"), 0);
    return reader.chart.lanes.flatMap(({ kind }, lane) => (kind === "server" ? [] : narrator.name(lane)));
  };
  const config = { ...DEFAULT_CONFIG, system: "etcd", clients: 0, etcd: { console: true } } as const;
  const idle = { spec: { seed: 1, config }, commands: [], until: SECOND, around: 0 };
  expect(names(idle)).toEqual(["etcdctl", "t2", "t3", "t4", "leases"]);
  // A terminal that was never opened is not drawn.
  expect(chartOf(idle).lanes.filter(({ id, used }) => used && id.startsWith("t"))).toEqual([]);
  expect(names(runOf("fence-the-read"))).toEqual(["A", "B", "counter", "leases"]);
  expect(names(runOf("pause-open-write"))).toEqual(["A", "B", "file", "leases"]);
});

describe("an answer", () => {
  it("for Figure 8's election names the timer and the logs", () => {
    expect(answerLines(runOf("figure-8"), { about: "leader" })).toMatchInlineSnapshot(`
      [
        "Why did n2 win term 5?",
        "Its election timer fired first, and its last entry is from a newer term.",
        "The leader, n1, crashes.",
        "n2 hears no leader for …. Its timer fires first.",
        "n2 asks for votes. Its last entry is from term 2.",
        "n3 grants its vote: its own last entry is from term 1.",
        "With 2 votes, n2 leads term 5.",
      ]
    `);
  });
  it("for Figure 8 explains how a committed entry was lost", () => {
    expect(answerLines(runOf("figure-8"), { about: "breach" })).toMatchInlineSnapshot(`
      [
        "Why does the new leader lack “x”?",
        "It was marked as committed, yet the new leader did not have it.",
        "This bug is switched on deliberately: “Commit old entries by counting replicas”.",
        "n1 appends “x” in term 1.",
        "n2 appends “y” in term 2.",
        "n3 gets “x” too: a majority has it.",
        "n1 marks “x” as committed, though it is from an older term.",
        "n2 wins term 5 without “x”: its last entry is from a newer term.",
      ]
    `);
  });
  it("for the lost update includes the pause, the expiry and both writes", () => {
    expect(answerLines(runOf("pause-open-write"), { about: "lost-write" })).toMatchInlineSnapshot(`
      [
        "Why was B’s update lost?",
        "A wrote after B, without having the lock. The file accepted the write.",
        "A is paused for …. It can send nothing.",
        "A’s TTL runs out. It loses the lock.",
        "B has the lock now, and writes.",
        "A resumes, and overwrites B’s update.",
      ]
    `);
  });
  it.each([SECOND, 1_400 * MS])(
    "for a partition that heals at %i µs includes the partition, the other leader and the healing",
    (at) => {
      const run = runOf("minority", undefined, [{ at, command: { type: "heal" } }]);
      expect(answerLines(run, { about: "lost-write" }).slice(2).join("|")).toMatch(
        /^A partition separates n1 and n5 from[^|]*\|n1 and n5 have “b”[^|]*\|n2 wins term 2 without “b”\.\|[^|]+\|n\d adopts n\d’s log/u,
      );
    },
  );
  it("for a missing leader distinguishes a pending timer from a missing quorum", () => {
    expect(answerLines(runOf("figure-8"), { about: "leader", at: SECOND })).toMatchInlineSnapshot(`
      [
        "Why is there no leader?",
        "No server asks for votes until its election timer fires.",
        "The leader, n1, crashes.",
        "n2’s election timer fires next, in ….",
      ]
    `);
    expect(answerLines(runOf("servers-away-published"), { about: "leader" })).toContain("No server is running.");
  });
  it("for an expired lease begins with its last renewal", () => {
    expect(answerLines(runOf("lease-and-leader"), { about: "expiry" }).slice(2).join()).toMatch(
      /keep-alive.*No renewal follows.*lease expired.*deleted worker/u,
    );
  });
  it("for a lost increment blames the read, because the writer holds the lock", () => {
    const run = runOf("fence-the-read");
    const { event } = present(chartOf(run).account.writes.at(-1), "B's write");
    expect(answerLines(run, { about: "event", event }).join()).toMatch(
      /B read the counter before A wrote it.*B reads 0.*A writes 1.*B writes 1/u,
    );
  });
  it("does not blame a partition that the holder survived, and blames the crash that lost the lock", () => {
    const run = runOf("redlock-majority-forgets-published");
    expect(answerLines(run, { about: "expiry" }).join()).not.toContain("cuts");
    const at = present(chartOf(run).account.overlaps[0], "an overlap").from;
    expect(answerLines(run, { about: "holder", at }).join()).toMatch(/n\d crashes.*no longer have A’s lock/u);
  });
  it("says “an unknown owner” for a key that belongs to no program", () => {
    expect(answerLines(runOf("service-no-lease"), { about: "expiry" }).join()).toContain(
      "An unknown owner’s TTL runs out.",
    );
  });
  it("is absent for a subject that is not in the run", () => {
    const reader = new ChartReader(chartOf(runOf("figure-8")));
    const questions: Question[] = [
      { about: "event", event: 1e9 },
      { about: "event", event: Number.NaN },
      { about: "message", id: -1 },
      { about: "process", id: "n99" },
      { about: "entry", id: "n1", index: 99 },
      { about: "holder" },
      { about: "expiry" },
    ];
    expect(questions.filter((question) => explain(reader, question, SECOND) !== null)).toEqual([]);
  });
});

describe.each(["figure-8", "pause-fenced-write", "waiter-dies-zookeeper-published", "failover-forgets", "one-put"])(
  "%s",
  (id) => {
    it("explains every kind of event with the trace's causal chain, in a few complete sentences in both languages", () => {
      const run = runOf(id);
      const [trace, reader] = [traceOf(run), new ChartReader(chartOf(run))];
      const narrators = (["en", "zh-CN"] as const).map((lang) => new Narrator(reader, languageOf(lang), 0));
      const kinds = new Map(trace.map((traced) => [traced.event.type, traced]));
      expect(kinds.size).toBeGreaterThanOrEqual(20);
      for (const { id: event, at } of kinds.values()) {
        const { chains, steps, gist } = present(explain(reader, { about: "event", event }, at), "an answer");
        expect(chains[0]?.[0]).toBe(event);
        for (const chain of chains)
          expect(chain.slice(1)).toEqual(chain.slice(0, -1).map((link) => trace[link - 1]?.cause));
        expect(steps.length).toBeOneOf([1, 2, 3, 4, 5, 6]);
        expect(steps.filter((step) => !(step.at <= at))).toEqual([]);
        const sentences = narrators.flatMap((narrator) =>
          [gist, ...steps.map(({ phrase }) => phrase)].map((phrase) => narrator.phrase(phrase)),
        );
        expect(sentences.join()).not.toMatch(/undefined|NaN|Infinity/u);
      }
    });

    it("answers and draws each suggested question under its title", async () => {
      const run = runOf(id);
      const model = await inquiryInto(run);
      const { reader } = present(model.state.charted, "a chart");
      const firstHeld = reader.chart.bands.find(({ kind }) => kind === "holder")?.from ?? 0;
      for (const { title, question } of [firstHeld, run.until].flatMap((now) => suggestionsAt(reader, now))) {
        await model.ask(question);
        expect(model.state.answer?.title).toEqual(title);
        expect(model.state.answer?.claim?.holdsIn(present(model.state.charted, "a chart").reader)).toBe(true);
        expect(model.state).toMatchObject({ error: null, checked: expect.not.stringMatching("checking") });
        expect(drawn(model)).not.toMatch(/NaN|Infinity/u);
      }
    });
  },
);

describe("the diagram", () => {
  it("drops glyphs first when zooming out, then message lines, but never bands", async () => {
    const model = await inquiryInto(runOf("pause-open-write"));
    const seen = [200 * MS, SECOND, 20 * SECOND].map((span) => {
      model.store.setState({ window: { from: 10 * SECOND, to: 10 * SECOND + span } });
      const svg = drawn(model);
      return [/<path[^>]*"leading"/u, /<polyline[^>]*"mark" opacity/u, /n1 leads term 1/u].map((mark) =>
        mark.test(svg),
      );
    });
    expect(seen).toEqual([
      [true, true, true],
      [false, true, true],
      [false, false, true],
    ]);
  });

  it("reaches every instant of a run by stepping forward", async () => {
    const run = runOf("figure-8");
    const [model, trace] = [await inquiryInto(run), traceOf(run)];
    const reached = new Set([0]);
    for (let presses = 0; presses < trace.length; presses += 1) {
      model.step(1);
      reached.add(model.source.position().at);
    }
    expect(reached).toEqual(new Set(trace.map(({ at }) => at)));
  });

  it("fetches the detail that a question needs when the run is too long", async () => {
    const run = runOf("pause-open-write");
    const model = await inquiryInto(run, new ChartBuilder(ALL_SYSTEMS, 2_000));
    await model.ask({ about: "lost-write", at: run.until });
    expect(model.state.charted?.reader.chart.detail.from).toBeGreaterThan(0);
    expect(model.state.answer?.steps).toHaveLength(4);
    expect(drawn(model)).not.toMatch(/NaN|Infinity/u);
  });

  it("is drawn for a run that has not started, and escapes all text", async () => {
    const svg = drawn(await inquiryInto({ ...runOf("figure-8"), until: 0 }), '<script>"&\u0000');
    expect(svg).toContain("<title>&#60;script&#62;&#34;&#38; </title>");
    expect(svg).not.toMatch(/NaN|Infinity/u);
  });

  it("reports a failure to build the chart", async () => {
    const run = runOf("figure-8");
    const model = await inquiryInto({ ...run, commands: run.commands.toReversed() });
    expect(model.state).toMatchObject({ error: "failed", progress: null });
  });
});

it.each([
  ["crash n1; at 1.2", "leader", ["Why is there no leader?", "A majority has not elected one yet."]],
  ["crash n1; crash n2; at 5", "leader", ["None of the 3 servers can reach another. One alone is not a quorum."]],
  ["crash n1; at 5", "leader", ["It had every committed write, and a majority elected it."]],
  ["crash A; at 20", "expiry", ["No ping reached the servers in time.", "A’s session expires. Its znode is deleted."]],
] as const)("ZooKeeper after %s is explained without the words of Raft or etcd", async (script, about, sentences) => {
  const { spec, run, view } = await ScriptedRun.of(`run program=zookeeper-mended; at 1; ${script}`);
  const lines = answerLines({ spec, commands: run.commands, until: view.at, around: view.at }, { about, at: view.at });
  expect(lines).toEqual(expect.arrayContaining([...sentences]));
  expect(lines.join(" ")).not.toMatch(/term|vote|timer|lease/);
});

it("a lock with a deadline has no TTL and no renewal", () => {
  const run = runOf("setnx-lock");
  const lines = answerLines(run, { about: "expiry", at: run.until });
  expect(lines).toContain("A’s deadline passes. Another client may take over.");
  expect(lines.join(" ")).not.toMatch(/TTL|renew/);
});
