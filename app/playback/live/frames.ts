/**
 * The frame loop: asks for the instant that the wall clock calls for, one call at a time, and has its listeners draw.
 * Paused and with nothing changed, or hidden, it does nothing at all.
 */
import type { Micros, WorldId } from "../../../engine/index.ts";
import type { Speed } from "../../shared/speed.ts";
import { readWorld } from "../store/worlds.ts";
import type { AutoSpeed } from "./auto-speed.ts";
import type { FrameListener } from "./controls.ts";
import { restBetween } from "./pace.ts";

export interface Screen {
  /** The next animation frame, once `restMs` have passed. Gives back what calls it off. */
  readonly requestFrame: (callback: (nowMs: number) => void, restMs: number) => () => void;
  readonly isHidden: () => boolean;
  readonly onVisibility: (listener: () => void) => () => void;
}

interface Paced {
  readonly world: WorldId;
  readonly bends: AutoSpeed;
  /** Whether its engine has answered every call. */
  readonly isIdle: () => boolean;
  readonly advance: (to: Micros) => Promise<void>;
}

/** A frame that comes late counts for no more than this: a tab that was away does not leap ahead. */
const FRAME_MS_MAX = 100;
/** As far as "as fast as it goes" may run in one call; the budget ends it long before. */
const HORIZON_US: Micros = 3_600_000_000;

export class Frames {
  readonly #screen: Screen;
  readonly #paced: Paced;
  readonly #listeners = new Set<FrameListener>();
  readonly #offVisibility: () => void;
  /** Calls off the frame that was asked for. */
  #frame: (() => void) | null = null;
  /** How long that frame was to wait. */
  #restMs = 0;
  #lastFrameMs: number | null = null;
  /** Where virtual time should be by the wall clock; runs ahead of the view by less than a frame, in fractions. */
  #clockUs = 0;
  #dirty = false;
  #closed = false;

  constructor(screen: Screen, paced: Paced) {
    this.#screen = screen;
    this.#paced = paced;
    this.#offVisibility = screen.onVisibility(() => this.#onVisibility());
  }

  add(listener: FrameListener): () => void {
    this.#listeners.add(listener);
    this.invalidate();
    return () => this.#listeners.delete(listener);
  }

  /** @param atOnce else it is drawn when the loop comes by itself */
  invalidate(atOnce = true): void {
    this.#dirty = true;
    if (atOnce) this.#wake();
  }

  play(): void {
    this.#lastFrameMs = null;
    this.setClock();
    this.#wake();
  }

  /** The wall clock counts from where the world is. */
  setClock(): void {
    this.#clockUs = readWorld(this.#paced.world).view.at;
  }

  close(): void {
    this.#closed = true;
    this.#offVisibility();
    this.#frame?.();
    this.#listeners.clear();
  }

  #onVisibility(): void {
    this.#lastFrameMs = null;
    if (!this.#screen.isHidden()) this.#wake();
  }

  #wake(restMs = 0): void {
    if (this.#closed || this.#screen.isHidden()) return;
    if (this.#frame !== null) {
      if (restMs >= this.#restMs) return;
      this.#frame();
    }
    this.#restMs = restMs;
    this.#frame = this.#screen.requestFrame((nowMs) => this.#onFrameTime(nowMs), restMs);
  }

  /** Asks for the next moment first, so that the engine works while the page draws this one. */
  #onFrameTime(nowMs: number): void {
    this.#frame = null;
    if (this.#screen.isHidden()) return;
    const world = readWorld(this.#paced.world);
    const going = world.playing && world.status === "open";
    if (going) {
      const dtMs = this.#lastFrameMs === null ? 0 : Math.min(nowMs - this.#lastFrameMs, FRAME_MS_MAX);
      this.#lastFrameMs = nowMs;
      this.#pace(world.view.at, dtMs, world.speed);
      this.#wake(restBetween(world.view, world.speed));
    }
    if (!this.#dirty) return;
    this.#dirty = false;
    for (const listener of this.#listeners) listener(world.view, world.view.at);
  }

  #pace(at: Micros, dtMs: number, speed: Speed): void {
    if (speed === "max") {
      if (this.#paced.isIdle()) void this.#advance(at + HORIZON_US);
      return;
    }
    const stretch = speed === "auto" ? this.#paced.bends.segmentAt(at) : { speed, to: Number.POSITIVE_INFINITY };
    if (stretch === null) return;
    const pace = 1_000 * stretch.speed;
    const most = Math.min(stretch.to, at + Math.max(1, FRAME_MS_MAX * pace));
    // An advance asked for at a higher speed may have come further than the clock.
    this.#clockUs = Math.min(Math.max(this.#clockUs, at) + dtMs * pace, most);
    const target = Math.floor(this.#clockUs);
    if (this.#paced.isIdle() && target > at) void this.#advance(target);
  }

  async #advance(target: Micros): Promise<void> {
    await this.#paced.advance(target);
    const { at } = readWorld(this.#paced.world).view;
    // The budget ran out: virtual time waits for the engine.
    if (at < target) this.#clockUs = at;
  }
}
