/** Requests the still that fits this window, and shows it unless the live page comes first. */
import { currentLang } from "../../../i18n/store.ts";
import { bytesOf } from "../../../shared/base64.ts";
import type { Room } from "../../../views/picture/scene/layout.ts";
import { addLink } from "../../../shared/url/preload.ts";
import { type FontWidth, joined, type Slices, stillPath } from "./file.ts";
import { zoomed } from "./room.ts";
import { showStill } from "./show.ts";
import { stretch } from "./stretch.ts";
import { nearestWindow, type StillName } from "./windows.ts";

export interface Stills {
  readonly version: string;
  readonly name: StillName;
  /** The windows that have one. */
  readonly windows: readonly Room[];
}

/** In bold at 100 px, this is 816 px wide in Inter, and 941 px in DejaVu Sans. */
const SAMPLE = { text: "A holds the lock.", wideFrom: 880 };

function fontWidth(): FontWidth {
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  // The page's only web font is Inter.
  if (document.fonts.size > 0 || context === null) return "narrow";
  context.font = "700 100px system-ui, sans-serif";
  return context.measureText(SAMPLE.text).width < SAMPLE.wideFrom ? "narrow" : "wide";
}

async function unpack(base64: string): Promise<Slices> {
  const json = new Blob([bytesOf(base64)]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  return await new Response(json).json();
}

function loaded(link: HTMLLinkElement): Promise<unknown> {
  return new Promise((resolve, reject) => {
    if (link.sheet !== null) resolve(null);
    link.addEventListener("load", resolve);
    link.addEventListener("error", reject);
  });
}

/** The live page adds the same sheets after those of index.html, and may have done so already. */
async function applySheets(sheets: readonly string[]): Promise<void> {
  if (document.readyState === "loading")
    await new Promise((resolve) => document.addEventListener("readystatechange", resolve));
  const links = (): HTMLLinkElement[] => [...document.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]")];
  for (const sheet of sheets)
    if (!links().some((link) => link.href.endsWith(sheet))) addLink({ rel: "stylesheet", href: sheet });
  await Promise.all(links().map(loaded));
}

/**
 * It makes its request before it returns.
 *
 * @param sheets the page's styles that index.html does not name
 */
export async function loadStill({ version, name, windows }: Stills, sheets: readonly string[]): Promise<void> {
  const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  const size = (): Room => zoomed({ width: innerWidth / scale, height: innerHeight / scale });
  const window = nearestWindow(name, windows, size());
  if (window === undefined) return;
  const path = stillPath({ version, name, lang: currentLang(), font: fontWidth(), window });
  const { href } = addLink({ rel: "modulepreload", fetchPriority: "high", href: path });
  const moments = joined(await unpack((await import(/* @vite-ignore */ href)).default));
  await applySheets(sheets);
  const root = document.querySelector(".coming")?.parentElement;
  // The live page may have come first, and the window may have changed.
  if (!root || nearestWindow(name, [window], size()) === undefined) return;
  document.documentElement.dataset["view"] = "sandbox";
  const [opening = "", crashed] = moments.map((markup) => stretch(markup, window, size()));
  showStill(root, opening, crashed);
}
