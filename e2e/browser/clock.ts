/** Both players take their time from animation frames, so a test can change their pace without a hook in the product. */

export interface FrameClock {
  /** Playback time per second of real time. A live run counts at most 100 ms of one frame, which limits the gain. */
  readonly speed: number;
  /** The least real time between two frames of a loop. */
  readonly restMs: number;
}

/** Without a graphics card, drawing 60 frames a second takes much of a core from the other test. */
export const FEW_FRAMES: FrameClock = { speed: 1, restMs: 50 };
/** For tests that wait for playback to reach a lasting state. A passing state may be gone before a test sees it. */
export const FAST: FrameClock = { speed: 4, restMs: 15 };
/** The browser's own frames. */
export const REAL_TIME = null;

/**
 * Runs in the page before its scripts, so it cannot refer to anything outside itself. Only a loop's frames are delayed,
 * because a single one, such as that which moves the focus, would otherwise race with the test's next key.
 */
export function installClock({ speed, restMs }: FrameClock): void {
  const request = requestAnimationFrame;
  const waiting = new Set<number>();
  let lastId = 0;
  let isInFrame = false;
  globalThis.requestAnimationFrame = (callback) => {
    const id = ++lastId;
    const frame = (now: number): void => {
      isInFrame = true;
      try {
        if (waiting.delete(id)) callback(now * speed);
      } finally {
        isInFrame = false;
      }
    };
    waiting.add(id);
    if (isInFrame) setTimeout(() => request(frame), restMs);
    else request(frame);
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => void waiting.delete(id);
}
