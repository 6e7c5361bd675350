import { type DOMAttributes, useEffect, useRef } from "react";

export const HOLD_MS = 480;

interface LongPress {
  readonly handlers: Pick<DOMAttributes<Element>, "onPointerDown" | "onPointerUp" | "onPointerCancel" | "onTouchEnd">;
  /** Whether the click that is being handled only ends a long press. */
  readonly hasFired: () => boolean;
}

/** Safari on a phone has no context menu event, so a finger that rests on an element is timed. */
export function useLongPress(onFire: (element: Element) => void): LongPress {
  const press = useRef({ timer: 0, hasFired: false });
  const cancel = (): void => clearTimeout(press.current.timer);
  useEffect(() => () => clearTimeout(press.current.timer), []);
  const hasFired = (): boolean => {
    const fired = press.current.hasFired;
    press.current.hasFired = false;
    return fired;
  };
  return {
    handlers: {
      onPointerDown: ({ pointerType, currentTarget }) => {
        const fire = (): void => {
          press.current.hasFired = true;
          onFire(currentTarget);
        };
        press.current = { timer: pointerType === "touch" ? window.setTimeout(fire, HOLD_MS) : 0, hasFired: false };
      },
      onPointerUp: cancel,
      onPointerCancel: cancel,
      // The mouse events that follow a touch would click the element, and take the focus from its menu.
      onTouchEnd: (event) => hasFired() && event.preventDefault(),
    },
    hasFired,
  };
}
