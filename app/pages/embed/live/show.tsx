/** A case, a link or a plain cluster: the sandbox's stage, on a running engine. */
import type { ReactNode } from "react";
import { type Command, type Micros, SECOND, type StepKind } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { startFrom } from "../../../playback/live/open-url.ts";
import type { Mark } from "../../../sdk/protocol.ts";
import { leaderOrPrimary } from "../../../playback/store/leader.ts";
import { verdictOf } from "../../../playback/store/lock-facts.ts";
import { originOf } from "../../../playback/store/origin.ts";
import type { Speed } from "../../../shared/speed.ts";
import { readWorld, type WorldState, worldsStore } from "../../../playback/store/worlds.ts";
import { useWords } from "../../../views/story/strings.ts";
import type { EmbedOptions } from "../options.ts";
import { type PictureAsked, Refused, type Show, type Sight } from "../show.ts";
import { hold, useFrame } from "../state.ts";
import { frameWords } from "../words.ts";
import { factsIn, instantsIn, overlapIn } from "../../../playback/live/view.ts";
import { FramePlayer, type GoOn } from "./player.ts";
import { type Subject, subjectOf, wordsOf } from "./subject.ts";
import { LiveView } from "./view.tsx";

export async function liveShow(asked: EmbedOptions, goOn: GoOn): Promise<Show | null> {
  const [subject] = await Promise.all([subjectOf(asked), loadLang("en"), loadLang("zh-CN")]);
  return subject && new LiveShow(subject, asked, goOn);
}

const language = () => languageOf(useWords.getState().lang);

class LiveShow implements Show {
  readonly view: ReactNode;
  readonly #player: FramePlayer;
  readonly #subject: Subject;
  readonly #marks = new Map<Mark, Micros>([["start", 0]]);
  readonly #leaves: (() => void)[] = [];
  #asked: EmbedOptions;
  #opened: Promise<void> | null = null;
  #lookedAt: Micros = 0;

  constructor(subject: Subject, asked: EmbedOptions, goOn: GoOn) {
    this.#player = new FramePlayer(goOn);
    this.#subject = subject;
    this.#asked = asked;
    const overlap = subject.outcome && overlapIn(subject.outcome);
    if (typeof overlap === "number") this.#marks.set("overlap", overlap);
    if (subject.outcome !== null) this.#marks.set("verdict", subject.outcome.endsAt);
    this.view = <LiveView key={this.#player.world} player={this.#player} subject={subject} show={this} />;
    this.subscribe(() => this.#stopAtMarks());
  }

  get #world(): WorldState {
    return readWorld(this.#player.world);
  }

  get #at(): Micros {
    return this.#world.view.at - originOf(this.#world);
  }

  get #landmark(): StepKind {
    return this.#world.view.lab === null ? "role" : "lock";
  }

  about() {
    const { outcome } = this.#subject;
    const { title } = wordsOf(this.#subject, useWords.getState(), this.#world.isEdited);
    return { title, steps: [], marks: [...this.#marks.keys()], endsAt: outcome && outcome.endsAt / SECOND };
  }

  sight(): Sight {
    const { view, playing, status, problems } = this.#world;
    const isOver =
      (view.lab !== null && verdictOf(view.lab).is === "over") ||
      this.#at >= (this.#marks.get("verdict") ?? Number.POSITIVE_INFINITY);
    const says = () =>
      this.#world.isEdited === true ? frameWords().changed : wordsOf(this.#subject, useWords.getState()).verdict;
    return {
      position: { at: this.#at / SECOND, event: view.n, step: 0, playing },
      step: null,
      stopped: view.violation !== null ? "rule" : isOver ? "end" : null,
      verdict: isOver ? says() : null,
      failed: problems.findLast(({ kind }) => status === "failed" || kind === "link")?.kind ?? null,
    };
  }

  subscribe(listener: () => void): () => void {
    const leave = worldsStore.subscribe(listener);
    this.#leaves.push(leave);
    return leave;
  }

  factsAt = (at: Micros) => factsIn(this.#world.view, at + originOf(this.#world), language());
  instants = () => instantsIn(this.#world.view).map((at) => at - originOf(this.#world));
  programs = () => this.#world.view.lab?.clients.map(({ id }) => id) ?? [];
  pose = async () => undefined;
  begin = () => (this.#opened ??= this.#open());
  pause = () => this.#player.pause();
  play = async () => this.#player.play();
  next = () => this.step(this.#landmark, false);
  back = () => this.step(this.#landmark, true);
  step = (kind: StepKind, back: boolean) => (back ? this.#player.stepBack(kind) : this.#player.step(kind));

  async seek(to: Mark): Promise<void> {
    const at = this.#instantOf(to);
    if (at === undefined) throw new Refused({ rule: "unknown-mark", allowed: [...this.#marks.keys()] });
    this.pause();
    await this.#player.reach(originOf(this.#world) + at);
  }

  async do(command: Command): Promise<void> {
    const refusal = await this.#player.order(command);
    if (refusal !== null) throw new Refused(refusal);
    if (this.#world.status === "failed") throw new Refused({ rule: "failed" });
  }

  crashLeader(): void {
    const process = leaderOrPrimary(this.#world.view);
    if (process !== null) void this.#player.dispatch({ type: "crash", process });
  }

  setSpeed(speed: Speed): void {
    this.#asked = { ...this.#asked, speed };
    this.#player.setSpeed(speed);
  }

  async link(): Promise<string> {
    await this.begin();
    const link = await this.#player.share();
    if (!link.ok) throw new Refused({ rule: "bad-link", ...link.problem });
    return link.value.slice(link.value.indexOf("#") + 1);
  }

  async picture(asked: PictureAsked): Promise<Blob> {
    await this.begin();
    return await (await import("../../../features/export/capture.ts")).pictureOfRun(this.#player, asked);
  }

  close(): void {
    for (const leave of this.#leaves) leave();
    void this.#player.close();
  }

  async #open(): Promise<void> {
    const { link = "", at, autoplay: _, ...named } = this.#asked;
    const search = new URLSearchParams(Object.entries(named).map(([name, value]) => [name, String(value)]));
    await startFrom(this.#player, { search: String(search), hash: link }, false);
    if (at !== undefined) await this.seek(at);
  }

  #instantOf(mark: Mark | undefined): Micros | undefined {
    return typeof mark === "number" ? Math.round(mark * SECOND) : mark && this.#marks.get(mark);
  }

  /** Once each: who plays on from there may. */
  #stopAtMarks(): void {
    const [before, at] = [this.#lookedAt, this.#at];
    this.#lookedAt = at;
    if (!this.#world.playing || !useFrame.getState().begun) return;
    const ends = [this.#instantOf(this.#asked.until), this.#instantOf("verdict")];
    const end = ends.find((one) => one !== undefined && before < one && one <= at);
    if (end === undefined) return;
    if (end === ends[1]) this.pause();
    else hold("until");
    void this.#player.seek(originOf(this.#world) + end);
  }
}
