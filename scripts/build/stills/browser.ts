/**
 * The build has no browser, so this module turns its thread into one that is just enough for a live page's first picture.
 * It has a document but no layout. Its time stands still and its workers never answer, so the page stays at its opening.
 */
import { parseHTML } from "linkedom";
import type { FontWidth } from "../../../app/pages/home/still/file.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { widthInDejaVu, widthInInter } from "../text-width.ts";

export interface Screen {
  /** Whether the window is narrow enough for the phone's header. */
  readonly isNarrow: boolean;
  /** The size of all that is under the header. */
  readonly frame: Room;
  /** The size that the picture may take. */
  readonly room: Room;
  readonly font: FontWidth;
}

export const ORIGIN = "https://still.invalid/";

const WIDTHS = { narrow: widthInInter, wide: widthInDejaVu };
const MONO = "monospace";

const ignore = () => undefined;

/**
 * @param sheets the styles that load. A part that needs any other is left out, as it is at first in a browser
 * @returns changes the window's size and font
 */
export function installBrowser(query: string, sheets: readonly string[], first: Screen): (screen: Screen) => void {
  let screen = first;
  const page = parseHTML('<!doctype html><html><head></head><body><div id="root"></div></body></html>');
  const { document, Element, HTMLElement, SVGElement, HTMLIFrameElement, Text } = page;
  let onNewFont: (value?: unknown) => void = ignore;
  // This face never finishes, so the page waits for each change of the font.
  const fonts = [{ status: "loading", load: () => new Promise((resolve) => (onNewFont = resolve)) }];
  const onResize = new Set<(entries: readonly unknown[]) => void>();
  const listeners = { addEventListener: ignore, removeEventListener: ignore };

  Object.assign(document, { fonts, hidden: true });
  for (const href of sheets)
    document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href }));

  // The page measures two elements: its frame, which says what kind it is, and the picture's room.
  const sizeOf = (element: HTMLElement) => (element.hasAttribute("data-kind") ? screen.frame : screen.room);
  Object.defineProperties(HTMLElement.prototype, {
    clientWidth: {
      get() {
        return sizeOf(this).width;
      },
    },
    clientHeight: {
      get() {
        return sizeOf(this).height;
      },
    },
    // An opening scrolls its lists only to their ends.
    scrollTop: {
      get: () => 0,
      set() {
        this.setAttribute("data-scrolled", "");
      },
    },
  });

  const context = {
    font: "",
    measureText(text: string) {
      const [weight, size, family] = this.font.split(" ");
      const ems = WIDTHS[screen.font](text, { weight: Number(weight), isMono: family === MONO });
      return { width: ems * Number.parseFloat(size ?? "") };
    },
  };

  const globals = {
    ...listeners,
    window: globalThis,
    document,
    Element,
    HTMLElement,
    SVGElement,
    HTMLIFrameElement,
    Text,
    location: new URL(ORIGIN + query),
    // A still shows a first visit. Node has these too, and warns when its `localStorage` is read.
    localStorage: undefined,
    sessionStorage: undefined,
    history: { state: null, replaceState: ignore },
    navigator: { languages: [], userAgent: "" },
    setTimeout: ignore,
    setInterval: ignore,
    requestAnimationFrame: ignore,
    cancelAnimationFrame: ignore,
    getComputedStyle: () => ({ fontSize: "16px", fontFamily: "sans-serif", getPropertyValue: () => MONO }),
    matchMedia: (media: string) => ({
      matches: media === "(width < 56rem)" && screen.isNarrow,
      addEventListener: (_: string, listener: () => void) => onResize.add(listener),
      removeEventListener: (_: string, listener: () => void) => onResize.delete(listener),
    }),
    ResizeObserver: function (listener: () => void) {
      return { observe: () => onResize.add(listener), unobserve: ignore, disconnect: () => onResize.delete(listener) };
    },
    OffscreenCanvas: function () {
      return { getContext: () => context };
    },
    Worker: function () {
      return { ...listeners, postMessage: ignore };
    },
  };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value });

  return (next) => {
    const isNewFont = next.font !== screen.font;
    screen = next;
    if (isNewFont) onNewFont();
    for (const listener of onResize) listener([]);
  };
}
