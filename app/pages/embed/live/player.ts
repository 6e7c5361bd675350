/** The sandbox's player on the frame's engine. It tells the host what the reader does. */
import type { Command, Micros, Refusal } from "../../../../engine/index.ts";
import { browser } from "../../../playback/live/create.ts";
import { LivePlayer } from "../../../playback/live/live-player.ts";
import { readWorld } from "../../../playback/store/worlds.ts";
import { engine } from "../engine.ts";
import { emit } from "../state.ts";

/** No seek keeps the engine for longer. */
const SEEK_MS_MAX = 10_000;
let made = 0;

/** Plays another story in the whole frame, under its own title. */
export type GoOn = (story: string) => Promise<void>;

export class FramePlayer extends LivePlayer {
  readonly #goOn: GoOn;

  constructor(goOn: GoOn) {
    const { coordinator, lastError, dispose } = engine;
    made += 1;
    super(`frame-${made}`, {
      ...browser,
      connect: async (name) => ({ name, coordinator, lastError, dispose, inPageBecause: null }),
    });
    this.#goOn = goOn;
  }

  override async openStory(id: string, future?: string): Promise<boolean> {
    if (this.line.key === null) return await super.openStory(id, future);
    await this.#goOn(id);
    return true;
  }

  override async dispatch(command: Command): Promise<Refusal | null> {
    const refusal = await this.order(command);
    if (refusal === null) emit({ type: "acted", command, by: "reader" });
    return refusal;
  }

  async order(command: Command): Promise<Refusal | null> {
    return await super.dispatch(command);
  }

  /** Also to where the run has not been yet. */
  async reach(at: Micros): Promise<void> {
    if (at <= readWorld(this.world).headAt) await this.seek(at);
    else await this.jump((coordinator, key) => coordinator.advance(key, at, SEEK_MS_MAX));
  }
}
