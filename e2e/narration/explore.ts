/** Drives a narrator as a user would, with the actions that the stage offers. */
import { isEqual } from "../../engine/base/share.ts";
import type { Command, Micros } from "../../engine/index.ts";
import { SYSTEMS_KIT } from "../../engine/scenario/systems.ts";
import { shoot } from "../../engine/story/record-replay.ts";
import { type Film, openTurn, type ScriptedStory, serversAt, watchedAt } from "../../engine/replay.ts";
import { filmOf, keeping } from "../../app/playback/replay/stops.ts";
import { EN } from "../../app/views/story/en.ts";
import { isAnsweredWrongly, Narrator, type Shoot } from "../../app/playback/replay/replay-player.ts";
import { buttonsAt, isOpen, toggle } from "../../app/views/story/stage/actions.ts";
import { problemsOf } from "./check.ts";

export class Explorer {
  readonly narrator: Narrator;
  readonly #film: Film;
  readonly #shoot: Shoot;

  constructor(story: ScriptedStory) {
    this.#film = shoot(SYSTEMS_KIT, story);
    const reel = { story, film: this.#film };
    this.#shoot = keeping(reel, async (plot, own) => shoot(SYSTEMS_KIT, plot, own));
    this.narrator = new Narrator(reel, this.#shoot, false);
  }

  /** Shows a scene of the script, with the turns before it solved. */
  async open(index: number): Promise<void> {
    const { narrator } = this;
    narrator.lay(
      await filmOf({ story: narrator.story, film: this.#film }, this.#shoot, { index, outcome: false }),
      index,
    );
  }

  /** Moves the playhead to a point within a shown scene, from 0 to 1. */
  seek(scene: number, way: number): void {
    const { chapter, ruler } = this.narrator.state;
    const { from = 0, to = 0 } = chapter.scenes[scene] ?? {};
    const at: Micros = from + Math.floor(way * (to - from));
    this.narrator.seek(watchedAt(ruler, at + 0.5));
  }

  /** The buttons that are enabled, and a click on each server. The key L repeats the first button. */
  get offered(): Command[] {
    const { story, state } = this.narrator;
    const { film, at, chapter, scene } = state;
    const buttons = buttonsAt(EN, story.script, film, at, isOpen(chapter.scenes[scene], film));
    const all = [...buttons.flatMap(([, command]) => command ?? []), ...serversAt(film, at).map(toggle)];
    return all.filter((command, i) => all.findIndex((other) => isEqual(other, command)) === i);
  }

  async act(command: Command): Promise<string[]> {
    await this.narrator.act(command);
    return this.#problems();
  }

  /** After a wrong answer, "Try again" must ask the question again, and "Show me" must then solve it. */
  async recover(): Promise<string[]> {
    const { narrator } = this;
    if (!isAnsweredWrongly(narrator.state)) return [];
    const { index } = openTurn(narrator.state.chapter) ?? {};
    await narrator.retry();
    const { chapter, scene } = narrator.state;
    if (chapter.scenes[scene]?.index !== index || isAnsweredWrongly(narrator.state))
      return ["The retry does not return to the turn."];
    await narrator.showMe();
    return narrator.state.chapter.waits
      ? [`Show me does not solve the turn after ${JSON.stringify(narrator.state.film.own)}`]
      : [];
  }

  #problems(): string[] {
    const actions = JSON.stringify(
      this.narrator.state.film.own.map(({ at, command }) => [
        at,
        command.type,
        "process" in command ? command.process : "",
      ]),
    );
    return problemsOf(this.narrator).map((problem) => `${actions} ${problem}`);
  }
}
