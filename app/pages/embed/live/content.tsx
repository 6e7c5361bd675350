/** Embeds a run without scenes, such as a link or a plain cluster. It shows the sandbox's stage on a running engine. */
import type { ReactNode } from "react";
import { type Command, type Micros, SECOND, type StepKind } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { currentLang } from "../../../i18n/store.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { createLivePlayback } from "../../../playback/live/create.ts";
import { openParameters } from "../../../playback/live/open-url.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { patchRunState, readRunState } from "../../../playback/store/run-state.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import { describeViolation } from "../../../views/picture/headline/violation.ts";
import { STORY_MESSAGES } from "../../../views/stage/words/messages.ts";
import { engine } from "../engine.ts";
import { MESSAGES } from "../messages.ts";
import { type EmbedOptions, stackOf } from "../options.ts";
import { RequestError, type EmbedContent, type ContentStatus } from "../content.ts";
import { hostCommands, pauseFor, reportAction, useFrame } from "../state.ts";
import { consoleCommand, lacksTerminalFor, isReplaced, marksOf, playsAfter } from "./model.ts";
import { type EmbedRun, embedRunOf, describeRun } from "./run.ts";
import { LiveView } from "./view.tsx";

/** Replaces the whole embed by another story, with its own title. */
type SwitchStory = (story: string) => Promise<void>;

let runs = 0;

/** @returns null if the options name an unknown story */
export async function liveContent(options: EmbedOptions, switchStory: SwitchStory): Promise<EmbedContent | null> {
  const [subject] = await Promise.all([embedRunOf(options), loadLang("en"), loadLang("zh-CN")]);
  return subject && new LiveContent(subject, switchStory);
}

class LiveContent implements EmbedContent {
  readonly playback: LivePlayback;
  readonly view: ReactNode;
  readonly acceptsCommands = true;
  readonly #subject: EmbedRun;
  /** Counted from the origin. */
  readonly #marks: ReadonlyMap<Mark, Micros>;
  readonly #unsubscribe: () => void;
  #opened: Promise<void> | null = null;
  #previousAt: Micros = 0;

  constructor(subject: EmbedRun, switchStory: SwitchStory) {
    const { coordinator, lastError, dispose } = engine;
    runs += 1;
    this.playback = createLivePlayback(`frame-${runs}`, {
      connect: async () => ({ name: "systems", coordinator, lastError, dispose, inPageBecause: null }),
      onDispatch: (command) => this.#onDispatch(command),
      switchStory,
    });
    this.#subject = subject;
    this.#marks = marksOf(subject.outcome);
    this.view = <LiveView key={this.playback.runId} player={this.playback} subject={subject} show={this} />;
    this.#unsubscribe = this.playback.subscribe(() => this.#stopAtMarks());
  }

  get #at(): Micros {
    const { at, origin } = this.playback.position();
    return at - origin;
  }

  get #isReplaced(): boolean {
    return isReplaced(readRunState(this.playback.runId), this.#subject.story);
  }

  get #landmark(): StepKind {
    return this.playback.view().lock === null ? "role" : "lock";
  }

  about() {
    const end = this.#marks.get("verdict");
    // A fault keeps the title. Another lock does not, and only the running spec describes that.
    const { spec } = readRunState(this.playback.runId);
    const subject = this.#isReplaced ? { ...this.#subject, story: undefined, spec } : this.#subject;
    const { title } = describeRun(subject, STORY_MESSAGES[currentLang()]);
    return { title, steps: [], marks: [...this.#marks.keys()], endsAt: end === undefined ? null : end / SECOND };
  }

  status(): ContentStatus {
    const [{ view, status, problems, isEdited }, lang] = [readRunState(this.playback.runId), currentLang()];
    const isOver =
      (view.lab !== null && verdictOf(view.lab).is === "over") ||
      this.#at >= (this.#marks.get("verdict") ?? Number.POSITIVE_INFINITY);
    const verdict = () =>
      isEdited === true || this.#isReplaced
        ? MESSAGES[lang].changed
        : describeRun(this.#subject, STORY_MESSAGES[lang]).verdict;
    return {
      step: null,
      stopped: view.violation !== null ? "rule" : isOver ? "end" : null,
      verdict: isOver ? verdict() : null,
      violation: view.violation && describeViolation(languageOf(lang), view.violation, view),
      failed: problems.findLast(({ kind }) => status === "failed" || kind === "link")?.kind ?? null,
    };
  }

  showPoster = async () => undefined;
  load = () => (this.#opened ??= this.#open());
  begin = this.load;
  play = () => this.playback.play();
  next = () => this.playback.step(this.#landmark);
  back = () => this.playback.stepBack(this.#landmark);

  async seek(to: Mark): Promise<void> {
    const at = this.#timeOf(to);
    if (at === undefined) throw new RequestError({ rule: "unknown-mark", allowed: [...this.#marks.keys()] });
    const { wasPaused = false } = readRunState(this.playback.runId);
    this.playback.pause();
    await this.playback.runTo(this.playback.position().origin + at);
    // The author has chosen this moment, and the reader has not paused.
    patchRunState(this.playback.runId, { wasPaused });
  }

  async commandToRun(typed: string, terminal: number | undefined): Promise<Command> {
    const first = readRunState(this.playback.runId).view.etcd?.console?.id;
    if (first === undefined) throw new RequestError({ rule: "no-console" });
    // A run that opens paused has not booted its terminal yet.
    if (this.playback.position().event === 0) await this.playback.runTo(1);
    return consoleCommand(readRunState(this.playback.runId).view, first, typed, terminal);
  }

  lacksTerminalFor(text: string): boolean {
    return lacksTerminalFor(readRunState(this.playback.runId).view, text);
  }

  close(): void {
    this.#unsubscribe();
    void this.playback.close();
  }

  async #open(): Promise<void> {
    const { options } = useFrame.getState();
    const { link = "", at, autoplay: _, ...parameters } = options;
    const stack = stackOf(options);
    await openParameters(this.playback, { ...parameters, ...(stack !== undefined && { stack }) }, link, false);
    patchRunState(this.playback.runId, { wasPaused: false });
    if (at !== undefined) await this.seek(at);
  }

  /** A host's script may send several commands for one instant, so it decides by itself when to play. */
  #onDispatch(command: Command): void {
    reportAction(command);
    if (hostCommands.has(command)) return;
    if (playsAfter(command, readRunState(this.playback.runId), useFrame.getState().pausedBy)) this.playback.play();
  }

  #timeOf(mark: Mark | undefined): Micros | undefined {
    return typeof mark === "number" ? Math.round(mark * SECOND) : mark && this.#marks.get(mark);
  }

  /** Playback stops only when it crosses a mark, so the user can play on from there. */
  #stopAtMarks(): void {
    const [before, at] = [this.#previousAt, this.#at];
    this.#previousAt = at;
    const [{ playing, origin }, { started, options }] = [this.playback.position(), useFrame.getState()];
    if (!playing || !started) return;
    const ends = [this.#timeOf(options.until), this.#timeOf("verdict")];
    const end = ends.find((time) => time !== undefined && before < time && time <= at);
    if (end === undefined) return;
    if (end !== ends[1]) pauseFor("until");
    void this.playback.stop(origin + end);
  }
}

export { nearestStory } from "./run.ts";
