/** Shares a clicker between an embed and any deck that listens for keys on its document, such as Marp or Slidev. */
import type { Stage } from "./embed.ts";

/** While its slide is on screen, the embed steps through its scenes. Before the first and after the last, the deck moves. */
export function shareClicker(stage: Stage, signal: AbortSignal): void {
  const { frame, ready } = stage;
  let shown = 0;
  const show = (index: number): boolean => {
    const step = ready.steps[index];
    if (step === undefined) return false;
    stage.seek(step, index > shown).catch(() => {}); // the iframe displays its own failure
    shown = index;
    return true;
  };
  const onKey = (event: KeyboardEvent): void => {
    const by = /^(?:PageDown|Arrow(?:Right|Down)| )$/.test(event.key)
      ? 1
      : /^(?:PageUp|Arrow)/.test(event.key)
        ? -1
        : 0;
    if (!by || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return;
    // Decks hide their other slides in different ways, and a hit test covers them all.
    const { x, y, width, height } = frame.getBoundingClientRect();
    if (document.elementFromPoint(x + width / 2, y + height / 2) !== frame || !show(shown + by)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener("keydown", onKey, { capture: true, signal });
  // A click moves the focus into the iframe, which forwards the next key.
  stage.on("key", ({ key, keyCode }) => {
    window.focus();
    // Slidev knows the space bar by its code, and repeats a key until it is released.
    const press = { key, keyCode, code: key === " " ? "Space" : key, bubbles: true };
    for (const type of ["keydown", "keyup"]) document.body.dispatchEvent(new KeyboardEvent(type, press));
  });
  show(0);
}
