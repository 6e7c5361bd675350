/** The entry point of `lockstep-reveal.js`. It attaches to the deck once, wherever and however often it is loaded. */
import lockstep, { type Deck } from "./reveal.ts";

interface PageDeck extends Deck {
  navigateFragment(index: number): void;
}

const page = globalThis as { Reveal?: Partial<PageDeck>; RevealLockstep?: typeof lockstep };
/** Read this early, because reveal.js removes a slide fragment from the URL if it does not exist yet. */
const [, fragment] = /^#\/(?:\d+\/\d+|\D[^/]*)\/(\d+)$/.exec(location.hash) ?? [];

async function join(): Promise<void> {
  const deck = page.Reveal as PageDeck | undefined;
  if (deck?.isReady?.() !== true || document.querySelector(".has-lockstep") !== null) return;
  const first = deck.getCurrentSlide();
  await lockstep().init(deck);
  if (fragment !== undefined && deck.getCurrentSlide() === first) deck.navigateFragment(Number(fragment));
}

page.RevealLockstep = lockstep;
addEventListener("ready", () => void join());
void join();
