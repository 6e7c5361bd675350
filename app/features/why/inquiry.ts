/** One look at a run: its chart, the question that is answered, the window on it, and the event that is picked. */
import { createStore } from "zustand/vanilla";
import {
  type Answer,
  covers,
  explain,
  type Offer,
  offersAt,
  type Question,
  Reader,
  type Stretch,
  subjectOf,
} from "../../../engine/explain.ts";
import { type Micros, MS, present } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { type Axis, axisFor, STRAIGHT } from "./axis.ts";
import type { Charts } from "./charts.ts";
import { type Checked, checkFaults } from "./dependencies.ts";
import type { Playhead } from "./playhead.ts";
import { type Ribbon, ribbonsOf } from "./ribbons.ts";
import { Voice } from "./words/voice.ts";

export interface Charted {
  readonly reader: Reader;
  readonly voice: Voice;
  readonly ribbons: readonly Ribbon[];
}

export interface Look {
  readonly charted: Charted | null;
  /** How much of the run is gone through, while somebody waits for that. */
  readonly progress: number | null;
  readonly trouble: "failed" | "unanswered" | "unchecked" | "unsaved" | null;
  readonly answer: Answer | null;
  /** The faults that the answer depends on. */
  readonly checked: Checked | null;
  readonly offers: readonly Offer[];
  readonly axis: Axis;
  /** Whether the answer has waits that can be shortened. */
  readonly bends: boolean;
  /** On the axis' paper. */
  readonly window: Stretch;
  /** An event; 0 for none. */
  readonly picked: number;
  readonly now: Micros;
  readonly playing: boolean;
}

const NARROWEST = MS / 10;
/** Of the window: how far it may reach beyond the run, and how near its rim the shown moment comes. */
const MARGIN = 0.08;
/** A run that goes on is charted again after this long, or after several times what that took. */
const REST_MS = 100;

export class Inquiry {
  readonly source: Playhead;
  readonly store = createStore<Look>(() => ({
    charted: null,
    progress: 0,
    trouble: null,
    answer: null,
    checked: null,
    offers: [],
    axis: STRAIGHT,
    bends: false,
    window: { from: 0, to: 1 },
    picked: 0,
    now: 0,
    playing: false,
  }));
  readonly #charts: Pick<Charts, "chart" | "without">;
  readonly #language: Language;
  /** Charts are made one after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  #isCatchingUp = false;

  constructor(source: Playhead, charts: Pick<Charts, "chart" | "without">, language: Language) {
    this.source = source;
    this.#charts = charts;
    this.#language = language;
  }

  get state(): Look {
    return this.store.getState();
  }

  /** In time. */
  get shown(): Stretch {
    const { axis, window } = this.state;
    return { from: axis.instant(window.from), to: axis.instant(window.to) };
  }

  async start(question?: Question): Promise<void> {
    await this.#chart(question?.at ?? this.source.position().at);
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
    if (!covers(charted.reader.chart.detail, at)) await this.#chart(at);
    const { reader } = this.state.charted ?? charted;
    const answer = explain(reader, question, now);
    if (answer === null) return this.store.setState({ trouble: "unanswered" });
    this.store.setState({ answer, checked: answer.claim && "checking", picked: 0, trouble: null });
    this.#offer(answer.steps.at(-1)?.at ?? now);
    this.bend(true);
    await this.#check(answer);
  }

  async #check(answer: Answer): Promise<void> {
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
      if (isWanted()) this.store.setState({ checked: null, trouble: "unchecked" });
    }
  }

  /** Shows the answer, its waits shortened or by the clock. */
  bend(bends: boolean): void {
    const { charted, answer, now } = this.state;
    if (charted === null || answer === null) return;
    const { axis, shown } = axisFor(charted.reader, answer, now);
    this.store.setState({ bends: axis !== STRAIGHT });
    const rim = bends ? 0 : (shown.to - shown.from) * MARGIN;
    this.#show(bends ? axis : STRAIGHT, { from: shown.from - rim, to: shown.to + rim });
  }

  showWhole(): void {
    const [{ origin }, end] = [this.source.position(), this.state.charted?.reader.chart.endsAt ?? 0];
    const from = end > origin ? origin : 0;
    this.store.setState({ answer: null });
    this.#offer(this.state.now);
    this.#show(STRAIGHT, { from, to: Math.max(end + (end - from) / 100, from + 10 * MS) });
  }

  /** Magnifies, and brings what stood at the part `from` of the window to the part `to`. */
  move(factor: number, from: number, to: number): void {
    const { axis, window, charted } = this.state;
    const [start, end] = [axis.paper(0), axis.paper(charted?.reader.chart.endsAt ?? 0)];
    const before = window.to - window.from;
    const width = Math.max(NARROWEST, Math.min(before / factor, Math.max(before, (end - start) * (1 + 2 * MARGIN))));
    const wanted = window.from + from * before - to * width;
    const left = Math.max(start - width * MARGIN, Math.min(wanted, end - width / 2));
    this.store.setState({ window: { from: left, to: left + width } });
  }

  /** About the picked event or the shown moment, if that is in sight. */
  zoom(factor: number): void {
    const part = this.#partOf(this.#cursor);
    const about = part >= 0 && part <= 1 ? part : 0.5;
    this.move(factor, about, about);
  }

  centre(at: Micros): void {
    this.move(1, this.#partOf(at), 0.5);
  }

  /** The run goes to that moment. */
  go(wanted: Micros, picked = 0): void {
    const chart = this.state.charted?.reader.chart;
    if (chart === undefined) return;
    const at = Math.round(Math.max(0, Math.min(wanted, chart.endsAt)));
    this.#pause();
    void this.source.seek(at);
    this.store.setState({ picked, now: at, trouble: null });
    this.#offer(at);
    if (!covers(this.shown, at)) this.centre(at);
    if (!covers(chart.detail, at)) void this.#chart(at);
  }

  pick(event: number): void {
    const reader = this.state.charted?.reader;
    if (reader?.has(event)) this.go(reader.at(event), event);
  }

  /** To the next event that has a sentence, or that has a note. */
  step(by: 1 | -1, notesOnly = false): void {
    const { charted, picked, now } = this.state;
    if (charted === null) return;
    const { reader, voice } = charted;
    const from = covers(this.shown, now) ? now : this.shown[by > 0 ? "from" : "to"];
    let event = reader.has(picked) ? picked + by : reader.eventFrom(from + 1) - (by > 0 ? 0 : 1);
    while (reader.has(event) && !(notesOnly ? reader.note(event) : voice.tells(event))) event += by;
    const { detail, endsAt } = reader.chart;
    const beyond = by > 0 ? detail.to : detail.from - 1;
    if (reader.has(event)) this.pick(event);
    else if (beyond >= 0 && beyond <= endsAt) this.go(beyond);
  }

  /** The source has changed. */
  follow(): void {
    const { at, end: head, playing } = this.source.position();
    const stopped = this.state.playing && !playing;
    this.store.setState({ now: at, playing, ...(playing && { picked: 0 }) });
    const part = this.#partOf(at);
    if (playing && (part < 0 || part > 1 - MARGIN)) this.move(1, part, part < 0 ? MARGIN : 1 - MARGIN);
    if (stopped) this.#offer(at);
    const { charted, trouble } = this.state;
    if (charted !== null && head > charted.reader.chart.endsAt && trouble !== "failed") void this.#catchUp(charted);
  }

  async #catchUp({ reader }: Charted): Promise<void> {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    const began = performance.now();
    await this.#chart(reader.chart.detail.from);
    this.#offer(this.state.now);
    await new Promise((resolve) => setTimeout(resolve, Math.max(REST_MS, 3 * (performance.now() - began))));
    this.#isCatchingUp = false;
    this.follow();
  }

  async #chart(around: Micros): Promise<void> {
    const make = async (): Promise<void> => {
      const { spec, commands } = present(await this.source.recording(), "a run");
      const wanted = { spec, commands, around, until: this.source.position().end };
      const reader = new Reader(await this.#charts.chart(wanted, (progress) => this.store.setState({ progress })));
      const voice = new Voice(reader, this.#language, this.source.position().origin);
      // An answer names events, which another stretch of detail may not have.
      const answer = reader.chart.first === this.state.charted?.reader.chart.first ? this.state.answer : null;
      this.store.setState({
        charted: { reader, voice, ribbons: ribbonsOf(reader.chart, voice) },
        answer,
        progress: null,
      });
    };
    this.#turn = this.#turn.then(make).catch(() => this.store.setState({ trouble: "failed", progress: null }));
    await this.#turn;
  }

  get #cursor(): Micros {
    const { charted, picked, now } = this.state;
    return charted?.reader.has(picked) ? charted.reader.at(picked) : now;
  }

  #offer(at: Micros): void {
    const { charted } = this.state;
    if (charted !== null) this.store.setState({ offers: offersAt(charted.reader, at, this.source.position().origin) });
  }

  #pause(): void {
    if (this.source.position().playing) this.source.toggle();
  }

  #partOf(at: Micros): number {
    const { axis, window } = this.state;
    return (axis.paper(at) - window.from) / (window.to - window.from);
  }

  #show(axis: Axis, { from, to }: Stretch): void {
    this.store.setState({ axis, window: { from: axis.paper(from), to: axis.paper(to) } });
  }
}
