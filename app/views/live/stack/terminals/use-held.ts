import { useEffect, useState } from "react";

/** A menu lies outside the picture, but when it closes the pointer is over the picture again. */
const HOLDS = "[data-picture], [role=menu]";

/** Keeps the value that it had when the pointer entered the picture, so that nothing moves under the pointer. */
export function useHeldUnderPointer<Value>(value: Value): Value {
  const [isPointed, setPointed] = useState(false);
  const [held, setHeld] = useState(value);
  if (!isPointed && held !== value) setHeld(value);
  useEffect(() => {
    const listening = new AbortController();
    const follow = (target: EventTarget | null): void =>
      setPointed(target instanceof Element && target.closest(HOLDS) !== null);
    document.addEventListener("pointerover", ({ target }) => follow(target), listening);
    document.addEventListener("pointerout", ({ relatedTarget }) => follow(relatedTarget), listening);
    return () => listening.abort();
  }, []);
  return isPointed ? held : value;
}
