/**
 * Moves the picture between its renders. React draws it a few times a second, and Web Animations draw the frames in
 * between. A still picture has no animations at all, so its own styles must show the moment.
 */
import { createContext, type RefObject, use, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { MS } from "../../../../engine/index.ts";
import type { TimeSpan } from "../marks/marks.ts";

export interface Motion {
  /** Simulated microseconds, and how many of them pass in a millisecond of wall time. */
  readonly clock: () => { readonly at: number; readonly rate: number };
  /** The listener is called whenever the clock may have changed its rate. @returns a function that unsubscribes */
  readonly subscribe: (listener: () => void) => () => void;
}

/** Null while the picture is still: paused, out of sight, or with reduced motion. */
export const MotionContext = createContext<Motion | null>(null);

/** False during a picture's first render, whose parts are already there and do not make an entrance. */
export const HasAppeared = createContext<RefObject<boolean>>({ current: true });

/** An animation's own length. Its playback rate maps that to simulated time. */
const DURATION_MS = 1_000;
/** An animation that lags by more than this has been overtaken by a seek or a stall, and is set at once. */
const DRIFT_MS_MAX = 300;
/** One that leads by less than this much simulated time waits for the clock, because it must not jump back. */
const LEAD_MAX = 300 * MS;
/** A change of rate costs a frame on the main thread, so smaller ones are left out. */
const RATE_CHANGE_MIN = 0.03;
/** An animation that slows down by more than this factor would overshoot in one more frame at its old rate. */
const BRAKING_MIN = 2;

export interface Steering {
  /** Set if the animation must jump to this part of its length. */
  readonly jumpTo?: number;
  /** Parts of its length per millisecond. */
  readonly rate: number;
}

/**
 * An animation that is a little off does not jump. It gets the rate at which it ends together with the clock.
 * @param shown the part of its length that it has played, or null if it has not begun
 */
export function steer(shown: number | null, { from, to }: TimeSpan, clock: ReturnType<Motion["clock"]>): Steering {
  const wanted = Math.min(1, (clock.at - from) / (to - from));
  const rate = clock.rate / (to - from);
  const lead = (shown ?? NaN) - wanted;
  const isNear = lead >= 0 ? lead * (to - from) < LEAD_MAX : -lead < rate * DRIFT_MS_MAX;
  if (shown === null || !isNear) return { jumpTo: wanted, rate };
  return { rate: wanted < 1 ? (rate * Math.max(0, 1 - shown)) / (1 - wanted) : rate };
}

/**
 * Plays keyframes over a span of simulated time, through pauses, seeks and changes of speed.
 * @param keyframes are compared by their content, and may change on the way
 */
export function useClocked<Target extends Element>(
  span: TimeSpan | null,
  keyframes: readonly Keyframe[],
): RefObject<Target | null> {
  const motion = use(MotionContext);
  const target = useRef<Target>(null);
  const running = useRef<Animation>(null);
  const { from = 0, to = 0 } = span ?? {};
  const frames = motion === null ? "[]" : JSON.stringify(keyframes);
  useLayoutEffect(() => {
    if (motion === null || target.current === null || to <= from) return undefined;
    const animation = target.current.animate(null, { duration: DURATION_MS, fill: "both", id: "clocked" });
    let askedRate = animation.playbackRate;
    const follow = (shown: number | null): void => {
      const { jumpTo, rate } = steer(shown, { from, to }, motion.clock());
      // Chromium may rewind a finished animation whose rate is set.
      if (jumpTo === undefined && shown !== null && shown >= 1) return;
      const playbackRate = rate * DURATION_MS;
      if (Math.abs(playbackRate - askedRate) > RATE_CHANGE_MIN * playbackRate) {
        // An assignment can make a composited animation jump, but `updatePlaybackRate` takes effect a frame late.
        const isUrgent = jumpTo !== undefined || playbackRate * BRAKING_MIN < askedRate;
        if (isUrgent) animation.playbackRate = playbackRate;
        else animation.updatePlaybackRate(playbackRate);
        askedRate = playbackRate;
      }
      if (jumpTo !== undefined && jumpTo !== shown) animation.currentTime = jumpTo * DURATION_MS;
    };
    follow(null);
    running.current = animation;
    const unsubscribe = motion.subscribe(() => follow(Number(animation.currentTime) / DURATION_MS));
    return () => {
      unsubscribe();
      animation.cancel();
      running.current = null;
    };
  }, [motion, from, to]);
  useLayoutEffect(() => {
    const effect = running.current?.effect;
    if (motion !== null && to > from && effect instanceof KeyframeEffect)
      effect.setKeyframes(JSON.parse(frames) as Keyframe[]);
  }, [motion, from, to, frames]);
  return target;
}

export interface Flourish {
  readonly keyframes: readonly Keyframe[];
  readonly options: KeyframeAnimationOptions;
  /** It also plays when its element appears. */
  readonly isEntrance?: boolean;
}

/** Plays in wall time when a value changes while the picture moves. */
export function useFlourish<Target extends Element>(value: unknown, flourish: Flourish): RefObject<Target | null> {
  const motion = use(MotionContext);
  const target = useRef<Target>(null);
  const hasAppeared = use(HasAppeared);
  const last = useRef(flourish.isEntrance ? null : { value });
  const play = useEffectEvent(() => target.current?.animate([...flourish.keyframes], flourish.options));
  useLayoutEffect(() => {
    const hasChanged = last.current === null ? hasAppeared.current : last.current.value !== value;
    last.current = { value };
    const animation = hasChanged && motion !== null ? play() : undefined;
    return () => animation?.cancel();
  }, [motion, value, hasAppeared]);
  return target;
}

/** Repeats in wall time while the picture moves. */
export function useLoop<Target extends Element>(keyframes: readonly Keyframe[], ms: number): RefObject<Target | null> {
  const motion = use(MotionContext);
  const target = useRef<Target>(null);
  const frames = JSON.stringify(keyframes);
  useLayoutEffect(() => {
    const options = { duration: ms, iterations: Infinity };
    const animation = motion && target.current?.animate(JSON.parse(frames) as Keyframe[], options);
    return () => animation?.cancel();
  }, [motion, frames, ms]);
  return target;
}

/**
 * The items that have gone while the picture moved, so that they can be seen to leave.
 * @param hasLeft tells an item that was removed from one that is only out of sight
 * @returns those items, and a function that forgets one
 */
export function useLeaving<Item extends { readonly id: string }>(
  items: readonly Item[],
  hasLeft: (item: Item) => boolean,
): readonly [readonly Item[], (item: Item) => void] {
  const isMoving = use(MotionContext) !== null;
  const signature = `${isMoving} ${items.map(({ id }) => id).join()}`;
  const [known, setKnown] = useState({ signature, items, leaving: [] as readonly Item[] });
  if (known.signature !== signature) {
    const gone = [...known.leaving, ...known.items].filter((one) => items.every(({ id }) => id !== one.id));
    setKnown({ signature, items, leaving: isMoving ? gone.filter(hasLeft) : [] });
  }
  const forget = (item: Item): void =>
    setKnown((before) => ({ ...before, leaving: before.leaving.filter((one) => one !== item) }));
  return [known.leaving, forget];
}
