/**
 * A reveal.js plugin. `<section data-lockstep="figure-8">` gets that story, with one slide fragment per scene. The deck
 * owns the position and sends it to the iframe, so the two cannot get out of step.
 */
import { type Mark, mount, type MountOptions, SITE, type Stage } from "./embed.ts";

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
  getConfig?(): {
    readonly view?: string | null | undefined;
    readonly disableLayout?: boolean | undefined;
    readonly scrollActivationWidth?: number | null | undefined;
    readonly pdfSeparateFragments?: boolean | undefined;
  };
  isPrintView?(): boolean;
  /** The name of `isPrintView` before reveal.js 5. */
  isPrintingPDF?(): boolean;
}

/** A slide's iframe, from the moment that it is requested. */
interface Embed {
  /** The slide's parent at that moment. Moving a slide reloads its iframe. */
  readonly parent: Element | null;
  stage?: Stage;
  /** The index in `steps`, or -1 while another slide is shown. */
  shown: number;
}

const EVENTS = ["ready", "slidechanged", "fragmentshown", "fragmenthidden", "resize"];
const SCENE = "lockstep-scene";
/** The part of a page's height that a slide may fill in the scroll view. */
const SCROLL_FILL = 0.96;

export default function lockstep({ site = SITE }: Pick<MountOptions, "site"> = {}) {
  return {
    id: "lockstep",
    async init(deck: Deck): Promise<void> {
      const root = deck.getRevealElement();
      root?.classList.add("has-lockstep");
      if (!(deck.isPrintView?.() ?? deck.isPrintingPDF?.())) return await follow(deck, site);
      // The deck lays out its pages only after its plugins have started, so this must not wait for them.
      const printAll = (): void => slidesOf(deck).forEach((slide) => void print(deck, slide, site));
      if (root?.querySelector(".pdf-page")) printAll();
      else deck.on("pdf-ready", printAll);
    },
  };
}

function slidesOf(deck: Deck): HTMLElement[] {
  return [...(deck.getRevealElement()?.querySelectorAll<HTMLElement>("section[data-lockstep]") ?? [])];
}

/**
 * @param onLate is called if the story loads after all
 * @returns undefined if the story did not load. The slide then says why.
 */
async function fill(slide: HTMLElement, site: string, onLate?: (stage: Stage) => unknown): Promise<Stage | undefined> {
  const named = slide.dataset["lockstep"] ?? "";
  const options = named.includes("=") ? Object.fromEntries(new URLSearchParams(named)) : { story: named };
  // A slide that was moved or copied still has its old iframe, and any alert about it.
  for (const old of slide.querySelectorAll(":scope > [slot=frame]")) old.remove();
  const alert = Object.assign(document.createElement("p"), { role: "alert", slot: "frame" });
  const shown = (stage: Stage): Stage => {
    slide.querySelector("[data-lockstep-fallback]")?.remove();
    alert.remove();
    Object.assign(stage.frame.style, { position: "", visibility: "" });
    return stage;
  };
  const mounting = mount(slide, { site, size: "talk", start: "still", ...options }, (late) => onLate?.(shown(late)));
  const frame = slide.querySelector<HTMLElement>(":scope > [slot=frame]");
  try {
    return shown(await mounting);
  } catch (error) {
    alert.textContent = (error as Error).message;
    frame?.before(alert);
    Object.assign(frame?.style ?? {}, { position: "absolute", visibility: "hidden" });
    return undefined;
  }
}

/**
 * Keeps each slide's iframe at the deck's position. Entering the scroll view moves every slide, and leaving it replaces
 * them by copies, so the slides are looked up again after each event. Turning a phone does both.
 */
async function follow(deck: Deck, site: string): Promise<void> {
  const embeds = new Map<HTMLElement, Embed>();
  const open = async (slide: HTMLElement): Promise<void> => {
    const embed: Embed = { parent: slide.parentElement, shown: -1 };
    embeds.set(slide, embed);
    const attach = async (stage: Stage | undefined): Promise<void> => {
      if (stage === undefined || embeds.get(slide) !== embed) return;
      embed.stage = stage;
      stage.on("key", ({ keyCode }) => deck.triggerKey(keyCode));
      addFragments(deck, slide, stage.ready.steps.length - 1);
      await update();
    };
    await attach(await fill(slide, site, attach));
  };
  const update = async (): Promise<void> => {
    for (const [slide, embed] of embeds) {
      if (slide.isConnected && slide.parentElement === embed.parent) show(deck, slide, embed);
      else if (embeds.delete(slide)) embed.stage?.close();
    }
    await Promise.all(slidesOf(deck).flatMap((slide) => (embeds.has(slide) ? [] : [open(slide)])));
  };
  for (const type of EVENTS) deck.on(type, () => queueMicrotask(() => void update()));
  // The deck reports a resize only if its scale changes. By the next frame, it has done its own layout.
  addEventListener("resize", () => requestAnimationFrame(() => void update()));
  // Until it starts, a deck cannot lay out its scroll view, and that view would reload the iframes anyway.
  if (deck.isReady() || !startsScrolling(deck)) await update();
}

function startsScrolling(deck: Deck): boolean {
  const { view, disableLayout, scrollActivationWidth } = deck.getConfig?.() ?? {};
  if (view === "scroll" || view === "reader") return true;
  return !disableLayout && deck.getComputedSlideSize().presentationWidth <= (scrollActivationWidth ?? -1);
}

const scrollPageOf = (slide: HTMLElement): HTMLElement | null => slide.closest(".scroll-page-sticky");

function addFragments(deck: Deck, slide: HTMLElement, count: number): void {
  if (slide.querySelector(`.${SCENE}`)) return;
  const className = `${SCENE} fragment${slide.closest(".past") ? " visible" : ""}`;
  slide.append(...Array.from({ length: count }, () => Object.assign(document.createElement("span"), { className })));
  if (!deck.isReady()) return;
  if (!scrollPageOf(slide)) return deck.sync();
  // Each fragment makes its page longer, which would push the reader's slide off the screen.
  const page = deck.getCurrentSlide()?.closest(".scroll-page");
  const top = (): number => page?.getBoundingClientRect().top ?? 0;
  const before = top();
  deck.layout();
  slide.closest(".reveal-viewport")?.scrollBy(0, top() - before);
}

function show(deck: Deck, slide: HTMLElement, embed: Embed): void {
  const { stage, shown: before } = embed;
  if (stage === undefined || !deck.isReady()) return;
  const page = scrollPageOf(slide);
  // On entering its scroll view, the deck may go on naming a slide that it has already left.
  const isCurrent = page ? slide.classList.contains("present") : deck.getCurrentSlide() === slide;
  const shown = isCurrent ? slide.querySelectorAll(`.${SCENE}.visible`).length : -1;
  embed.shown = shown;
  if (page) fitPage(deck, slide, stage.frame, page);
  else if (shown >= 0) fitSlide(deck, stage.frame);
  if (shown === before) return;
  // A hidden iframe would keep the keyboard focus.
  if (shown < 0 && document.activeElement === stage.frame) window.focus();
  const step = stage.ready.steps[shown];
  const waits = shown < 0 || stage.ready.isChallenge;
  const going = step !== undefined ? stage.seek(step, shown === before + 1) : waits ? stage.pause() : stage.play();
  going.catch(() => null); // the iframe displays its own failure
}

/** Centres the iframe, and fixes its size against the deck's styles and the height that the iframe asks for. */
function resize(frame: HTMLIFrameElement, width: number, height: number, scale = 1): void {
  Object.assign(frame.style, {
    maxWidth: "none",
    width: `${width}px`,
    minHeight: `${height}px`,
    maxHeight: `${height}px`,
    scale: `${scale}`,
    margin: `${(height * (scale - 1)) / 2}px calc(50% - ${width / 2}px)`,
  });
}

/** How far the deck's arrows reach into the screen from its nearer side. Disabled arrows count, so that nothing moves. */
function roomOfArrows(deck: Deck, width: number): number {
  const controls = deck.getRevealElement()?.querySelector<HTMLElement>(":scope > .controls");
  if (!controls?.offsetParent) return 0;
  const reaches = Array.from(controls.querySelectorAll<HTMLElement>(".navigate-left, .navigate-right"), (arrow) => {
    const left = controls.offsetLeft + arrow.offsetLeft;
    return Math.min(left + arrow.offsetWidth, width - left);
  });
  return Math.max(0, ...reaches);
}

/** Gives the iframe the slide's remaining height and the screen's width between the arrows, even in a 4:3 deck. */
function fitSlide(deck: Deck, frame: HTMLIFrameElement): void {
  const { height, presentationWidth } = deck.getComputedSlideSize();
  const before = frame.style.cssText;
  const arrows = roomOfArrows(deck, deck.getRevealElement()?.offsetWidth ?? 0);
  resize(frame, (presentationWidth - 2 * arrows) / deck.getScale(), height - frame.offsetTop);
  // A layout may send the events that lead here.
  if (frame.style.cssText !== before) deck.layout();
}

/** Fills a page of the scroll view. The deck's scale is undone, so that a phone gets the narrow layout at full size. */
function fitPage(deck: Deck, slide: HTMLElement, frame: HTMLIFrameElement, page: HTMLElement): void {
  const scale = deck.getScale();
  const above = (frame.offsetTop - (Number.parseFloat(frame.style.marginTop) || 0)) * scale;
  slide.style.setProperty("--slide-height", "auto");
  resize(
    frame,
    deck.getComputedSlideSize().presentationWidth,
    Math.round(page.clientHeight * SCROLL_FILL - above),
    1 / scale,
  );
}

/**
 * Gives each scene a page of the PDF. The deck's own copies for fragments would not do: it makes them before the story
 * has loaded, and a copied iframe starts again. A slide is `aria-busy` until it shows its scene.
 */
async function print(deck: Deck, slide: HTMLElement, site: string): Promise<void> {
  const page = slide.closest(".pdf-page") as HTMLElement;
  const draw = async (one: HTMLElement, stage: Stage | undefined, step: Mark | undefined): Promise<void> => {
    if (stage !== undefined) {
      const margin = one.offsetLeft;
      one.style.top = `${margin}px`;
      resize(stage.frame, one.clientWidth, document.body.clientHeight - 2 * margin - stage.frame.offsetTop);
      if (step !== undefined) await stage.seek(step).catch(() => null); // the iframe displays its own failure
    }
    one.ariaBusy = null;
  };
  slide.ariaBusy = "true";
  const stage = await fill(slide, site);
  const all = stage?.ready.steps ?? [];
  // The author's own fragments come first, and the deck has already made a page for each.
  const steps = slide.querySelector(".fragment:not(.visible, .fade-out)") ? all.slice(0, 1) : all;
  const lastScene = steps.filter((step) => step !== "end").slice(-1);
  const [first, ...later] = deck.getConfig?.().pdfSeparateFragments === false ? lastScene : steps;
  const copies = later.map(() => page.cloneNode(true) as HTMLElement);
  for (const [i, copy] of copies.entries()) {
    copy.querySelector("[slot=frame]")?.remove();
    // The deck numbers the pages of its own fragments in this way.
    copy.querySelector(".slide-number-pdf")?.append(`.${i + 1}`);
  }
  page.after(...copies);
  await draw(slide, stage, first);
  for (const [i, copy] of copies.entries()) {
    const one = copy.querySelector("section") as HTMLElement;
    // One iframe loads at a time, because each may have to simulate the run.
    await draw(one, await fill(one, site), later[i]);
  }
}
