/**
 * A reveal.js plugin. `<section data-lockstep="figure-8">` gets that story, with one slide fragment per scene. The deck
 * owns the position and sends it to the iframe, so the two cannot get out of step.
 */
import { mount, type MountOptions, SITE, type Stage } from "./embed.ts";

/** The part of the reveal.js API that the plugin uses. */
export interface Deck {
  getRevealElement(): HTMLElement | null;
  getCurrentSlide(): HTMLElement | undefined;
  getComputedSlideSize(): { readonly height: number; readonly presentationWidth: number };
  getScale(): number;
  isReady(): boolean;
  on(type: string, listener: () => void): void;
  triggerKey(keyCode: number): void;
  sync(): void;
  layout(): void;
}

export default function lockstep({ site = SITE }: Pick<MountOptions, "site"> = {}) {
  return {
    id: "lockstep",
    async init(deck: Deck): Promise<void> {
      const slides = deck.getRevealElement()?.querySelectorAll<HTMLElement>("section[data-lockstep]") ?? [];
      await Promise.all([...slides].map((slide) => fill(deck, slide, site)));
    },
  };
}

async function fill(deck: Deck, slide: HTMLElement, site: string): Promise<void> {
  const named = slide.dataset["lockstep"] ?? "";
  const options = named.includes("=") ? Object.fromEntries(new URLSearchParams(named)) : { story: named };
  try {
    const stage = await mount(slide, { site, size: "talk", start: "still", ...options });
    slide.querySelector("[data-lockstep-fallback]")?.remove();
    stage.on("key", ({ keyCode }) => deck.triggerKey(keyCode));
    follow(deck, slide, stage);
  } catch (error) {
    const alert = Object.assign(document.createElement("p"), { role: "alert", textContent: (error as Error).message });
    slide.querySelector("iframe[slot=frame]")?.replaceWith(alert);
  }
}

function follow(deck: Deck, slide: HTMLElement, stage: Stage): void {
  const { steps, isChallenge } = stage.ready;
  const className = slide.closest(".past") === null ? "fragment" : "fragment visible";
  const fragments = steps.slice(1).map(() => Object.assign(document.createElement("span"), { className }));
  slide.append(...fragments);
  /** The index in `steps`, or -1 while another slide is shown. */
  let shown = -1;
  const show = (): void => {
    const before = shown;
    shown = deck.getCurrentSlide() === slide ? fragments.filter((one) => one.matches(".visible")).length : -1;
    if (shown >= 0) fit(deck, stage.frame);
    if (shown === before) return;
    // A hidden iframe would keep the keyboard focus.
    if (shown < 0 && document.activeElement === stage.frame) window.focus();
    const step = steps[shown];
    const waits = shown < 0 || isChallenge;
    const going = step !== undefined ? stage.seek(step, shown === before + 1) : waits ? stage.pause() : stage.play();
    going.catch(() => null); // the iframe displays its own failure
  };
  for (const type of ["ready", "slidechanged", "fragmentshown", "fragmenthidden", "resize"])
    deck.on(type, () => queueMicrotask(show));
  if (!deck.isReady()) return;
  deck.sync();
  show();
}

/** Gives the iframe the slide's remaining height and the screen's full width, even in a 4:3 deck. */
function fit(deck: Deck, frame: HTMLIFrameElement): void {
  const { height, presentationWidth } = deck.getComputedSlideSize();
  const width = presentationWidth / deck.getScale();
  Object.assign(frame.style, {
    maxWidth: "none",
    maxHeight: "none",
    width: `${width}px`,
    height: `${height - frame.offsetTop}px`,
    margin: `0 calc(50% - ${width / 2}px)`,
  });
  deck.layout();
}
