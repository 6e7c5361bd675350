/** The state of the "Why?" diagram: the run's chart, the current answer, the visible window and the selected event. */
import { createStore } from "zustand/vanilla";
import {
  type Chart,
  type ChartInterval,
  ChartReader,
  covers,
  explain,
  type Explanation,
  type Question,
  subjectOf,
  type SuggestedQuestion,
  suggestionsAt,
} from "../../../engine/api/explain.ts";
import { type Micros, MS, present, type RunRecording } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { withMasks } from "../../playback/outgoing.ts";
import { type Axis, axisFor, LINEAR } from "./axis.ts";
import type { Charts } from "./charts.ts";
import { checkFaults, type FaultCheck } from "./dependencies.ts";
import type { Playhead } from "./playhead.ts";
import { type Ribbon, ribbonsOf } from "./ribbons.ts";
import { Narrator } from "./text/narrator.ts";

export interface LoadedChart {
  readonly reader: ChartReader;
  readonly narrator: Narrator;
  readonly ribbons: readonly Ribbon[];
}

/** The props of the components that show a loaded chart. */
export interface DiagramProps {
  readonly model: DiagramModel;
  readonly charted: LoadedChart;
}

export interface DiagramState {
  readonly charted: LoadedChart | null;
  /** The fraction of the run that has been charted. Null unless the user is waiting for it. */
  readonly progress: number | null;
  readonly error: "failed" | "unanswered" | "unchecked" | "unsaved" | null;
  readonly answer: Explanation | null;
  readonly checked: FaultCheck | null;
  readonly suggestions: readonly SuggestedQuestion[];
  readonly axis: Axis;
  /** Whether the answer has waits that can be shortened. */
  readonly canCompress: boolean;
  /** In axis coordinates. */
  readonly window: ChartInterval;
  /** The selected event, or 0 for none. */
  readonly picked: number;
  readonly now: Micros;
  readonly playing: boolean;
}

const WINDOW_MIN = MS / 10;
/** As a fraction of the window: how far it may extend past the run, and how close the playhead gets to its edge. */
const MARGIN = 0.08;
/** A running simulation is charted again after this long, or after three times as long as charting took. */
const RECHART_DELAY_MS = 100;

export class DiagramModel {
  readonly source: Playhead;
  readonly store = createStore<DiagramState>(() => ({
    charted: null,
    progress: 0,
    error: null,
    answer: null,
    checked: null,
    suggestions: [],
    axis: LINEAR,
    canCompress: false,
    window: { from: 0, to: 1 },
    picked: 0,
    now: 0,
    playing: false,
  }));
  readonly #charts: Pick<Charts, "chart" | "without">;
  readonly #language: Language;
  #queue: Promise<unknown> = Promise.resolve();
  #isCatchingUp = false;
  /** What the answer on screen was asked for. */
  #asked: { readonly question: Question; readonly now: Micros } | null = null;

  constructor(source: Playhead, charts: Pick<Charts, "chart" | "without">, language: Language) {
    this.source = source;
    this.#charts = charts;
    this.#language = language;
  }

  get state(): DiagramState {
    return this.store.getState();
  }

  /** The visible window, in simulated time. */
  get shown(): ChartInterval {
    const { axis, window } = this.state;
    return { from: axis.toTime(window.from), to: axis.toTime(window.to) };
  }

  async start(question?: Question): Promise<void> {
    await this.#loadChart(question?.at ?? this.source.position().at);
    this.follow();
    this.showWhole();
    if (question !== undefined) await this.ask(question);
  }

  async ask(question: Question): Promise<void> {
    const { charted, now } = this.state;
    if (charted === null) return;
    this.#pause();
    const asked = question.at ?? now;
    const at = subjectOf(charted.reader, question, asked)?.at ?? asked;
    if (!covers(charted.reader.chart.detail, at)) await this.#loadChart(at);
    const { reader } = this.state.charted ?? charted;
    const answer = explain(reader, question, now);
    if (answer === null) return this.store.setState({ error: "unanswered" });
    this.#asked = { question, now };
    this.store.setState({ answer, checked: answer.claim && "checking", picked: 0, error: null });
    this.#suggest(answer.steps.at(-1)?.at ?? now);
    this.setCompressed(true);
    await this.#checkFaults(answer);
  }

  async #checkFaults(answer: Explanation): Promise<void> {
    if (answer.claim === null) return;
    const isWanted = (): boolean => this.state.answer === answer;
    try {
      const checked = await checkFaults(
        this.#charts,
        present(await this.source.recording(), "a run"),
        answer.claim,
        isWanted,
      );
      if (isWanted()) this.store.setState({ checked });
    } catch {
      if (isWanted()) this.store.setState({ checked: null, error: "unchecked" });
    }
  }

  /** The run and its diagram for a file. They are the ones on screen, unless the run has secrets. */
  async masked(
    shown: LoadedChart,
  ): Promise<{ readonly run: RunRecording; readonly diagram: LoadedChart & DiagramState }> {
    const { source, state } = this;
    const { run, masked } = await withMasks(present(await source.recording(), "a run"), (task) => source.compute(task));
    if (masked.length === 0) return { run, diagram: { ...shown, ...state } };
    const { detail, endsAt } = shown.reader.chart;
    const around = (detail.from + Math.min(detail.to, endsAt)) / 2;
    const charted = this.#loaded(
      await this.#charts.chart({ spec: run.spec, commands: run.commands, around, until: endsAt }),
    );
    const answer = state.answer && this.#asked && explain(charted.reader, this.#asked.question, this.#asked.now);
    return { run, diagram: { ...charted, ...state, answer } };
  }

  #loaded(chart: Chart): LoadedChart {
    const reader = new ChartReader(chart);
    const narrator = new Narrator(reader, this.#language, this.source.position().origin);
    return { reader, narrator, ribbons: ribbonsOf(chart, this.#language.lang) };
  }

  /** Shows the answer, with its waits compressed or to scale. */
  setCompressed(isCompressed: boolean): void {
    const { charted, answer, now } = this.state;
    if (charted === null || answer === null) return;
    const { axis, shown } = axisFor(charted.reader, answer, now);
    this.store.setState({ canCompress: axis !== LINEAR });
    const rim = isCompressed ? 0 : (shown.to - shown.from) * MARGIN;
    this.#setWindow(isCompressed ? axis : LINEAR, { from: shown.from - rim, to: shown.to + rim });
  }

  showWhole(): void {
    const [{ origin }, end] = [this.source.position(), this.state.charted?.reader.chart.endsAt ?? 0];
    const from = end > origin ? origin : 0;
    this.store.setState({ answer: null });
    this.#suggest(this.state.now);
    this.#setWindow(LINEAR, { from, to: Math.max(end + (end - from) / 100, from + 10 * MS) });
  }

  /** Zooms by `factor`, and moves the point at fraction `from` of the window to fraction `to`. */
  move(factor: number, from: number, to: number): void {
    const { axis, window, charted } = this.state;
    const [start, end] = [axis.toAxis(0), axis.toAxis(charted?.reader.chart.endsAt ?? 0)];
    const before = window.to - window.from;
    const width = Math.max(WINDOW_MIN, Math.min(before / factor, Math.max(before, (end - start) * (1 + 2 * MARGIN))));
    const wanted = window.from + from * before - to * width;
    const left = Math.max(start - width * MARGIN, Math.min(wanted, end - width / 2));
    this.store.setState({ window: { from: left, to: left + width } });
  }

  /** Zooms around the selected event or the playhead, if it is visible. */
  zoom(factor: number): void {
    const part = this.#windowFractionAt(this.#cursor);
    const about = part >= 0 && part <= 1 ? part : 0.5;
    this.move(factor, about, about);
  }

  centre(at: Micros): void {
    this.move(1, this.#windowFractionAt(at), 0.5);
  }

  /** Pauses the run and seeks to that time. */
  go(wanted: Micros, picked = 0): void {
    const chart = this.state.charted?.reader.chart;
    if (chart === undefined) return;
    const at = Math.round(Math.max(0, Math.min(wanted, chart.endsAt)));
    this.#pause();
    void this.source.seek(at);
    this.store.setState({ picked, now: at, error: null });
    this.#suggest(at);
    if (!covers(this.shown, at)) this.centre(at);
    if (!covers(chart.detail, at)) void this.#loadChart(at);
  }

  pick(event: number): void {
    const reader = this.state.charted?.reader;
    if (reader?.has(event)) this.go(reader.at(event), event);
  }

  /** Selects the next or previous event that has a description, or only one that has a note. */
  step(by: 1 | -1, notesOnly = false): void {
    const { charted, picked, now } = this.state;
    if (charted === null) return;
    const { reader, narrator } = charted;
    const from = covers(this.shown, now) ? now : this.shown[by > 0 ? "from" : "to"];
    let event = reader.has(picked) ? picked + by : reader.eventFrom(from + 1) - (by > 0 ? 0 : 1);
    while (reader.has(event) && !(notesOnly ? reader.note(event) : narrator.hasText(event))) event += by;
    const { detail, endsAt } = reader.chart;
    const beyond = by > 0 ? detail.to : detail.from - 1;
    if (reader.has(event)) this.pick(event);
    else if (beyond >= 0 && beyond <= endsAt) this.go(beyond);
  }

  follow(): void {
    const { at, end: head, playing } = this.source.position();
    const stopped = this.state.playing && !playing;
    this.store.setState({ now: at, playing, ...(playing && { picked: 0 }) });
    const part = this.#windowFractionAt(at);
    if (playing && (part < 0 || part > 1 - MARGIN)) this.move(1, part, part < 0 ? MARGIN : 1 - MARGIN);
    if (stopped) this.#suggest(at);
    const { charted, error } = this.state;
    if (charted !== null && head > charted.reader.chart.endsAt && error !== "failed") void this.#catchUp(charted);
  }

  async #catchUp({ reader }: LoadedChart): Promise<void> {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    const began = performance.now();
    await this.#loadChart(reader.chart.detail.from);
    this.#suggest(this.state.now);
    await new Promise((resolve) => setTimeout(resolve, Math.max(RECHART_DELAY_MS, 3 * (performance.now() - began))));
    this.#isCatchingUp = false;
    this.follow();
  }

  async #loadChart(around: Micros): Promise<void> {
    const make = async (): Promise<void> => {
      const { spec, commands } = present(await this.source.recording(), "a run");
      const wanted = { spec, commands, around, until: this.source.position().end };
      const charted = this.#loaded(await this.#charts.chart(wanted, (progress) => this.store.setState({ progress })));
      // An answer refers to events, which a chart with another detailed interval may not have.
      const answer = charted.reader.chart.first === this.state.charted?.reader.chart.first ? this.state.answer : null;
      this.store.setState({ charted, answer, progress: null });
    };
    this.#queue = this.#queue.then(make).catch(() => this.store.setState({ error: "failed", progress: null }));
    await this.#queue;
  }

  get #cursor(): Micros {
    const { charted, picked, now } = this.state;
    return charted?.reader.has(picked) ? charted.reader.at(picked) : now;
  }

  #suggest(at: Micros): void {
    const { charted } = this.state;
    if (charted !== null)
      this.store.setState({ suggestions: suggestionsAt(charted.reader, at, this.source.position().origin) });
  }

  #pause(): void {
    if (this.source.position().playing) this.source.toggle();
  }

  #windowFractionAt(at: Micros): number {
    const { axis, window } = this.state;
    return (axis.toAxis(at) - window.from) / (window.to - window.from);
  }

  #setWindow(axis: Axis, { from, to }: ChartInterval): void {
    this.store.setState({ axis, window: { from: axis.toAxis(from), to: axis.toAxis(to) } });
  }
}
