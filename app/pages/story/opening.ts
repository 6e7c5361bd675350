/** Shows an image in the place of a lesson's picture until the page's scripts arrive. It runs in the page's head. */
import { ESSENTIALS } from "../../../engine/api/catalogue.ts";
import { currentLang } from "../../i18n/store.ts";
import { currentTheme, resolvedTheme } from "../../shared/ui/theme.ts";
import { queryParam } from "../../shared/url/location.ts";
import { OPENING_ROOMS, openingPath, posterPath } from "../../shared/url/opening.ts";
import { routeParameters } from "../../shared/url/site.ts";
import { addLink } from "../../shared/url/preload.ts";

const HARMLESS = new Set(["story", "autoplay", "scene"]);
/** In rem: the margins beside the picture, and the header, headline and bar above and below it. */
const AROUND = { width: 4, height: 15.6 };

/** A visited history entry may continue a later scene, and a fragment may be another run. */
function opensAtStart(): boolean {
  const isFirstScene = (queryParam("scene") ?? "1") === "1";
  return (
    isFirstScene &&
    history.state === null &&
    location.hash === "" &&
    routeParameters().every((name) => HARMLESS.has(name))
  );
}

function nearestRoom(): keyof typeof OPENING_ROOMS {
  if (matchMedia("(width < 56rem)").matches) return "narrow";
  const { low, wide } = OPENING_ROOMS;
  // The page's font grows with a large window.
  const rem = Math.min(32, Math.max(16, Math.min(innerWidth / 90, innerHeight / 50)));
  const aspect = (innerWidth / rem - AROUND.width) / (innerHeight / rem - AROUND.height);
  return aspect > (low.width / low.height + wide.width / wide.height) / 2 ? "low" : "wide";
}

/**
 * An essential has an image of its first frame, and any other lesson has its poster.
 *
 * @param root the way from this page to the site's root
 */
export function showOpening(root: string, id: string): void {
  // The first paint comes before the page's scripts, and must not have the other theme.
  currentTheme();
  if (!opensAtStart()) return;
  const look = { lang: currentLang(), theme: resolvedTheme() };
  const room = nearestRoom();
  const path = ESSENTIALS.includes(id) ? openingPath(id, look, room) : posterPath(id, look, room === "narrow");
  // An image would make its request only after this script, and so behind those that follow.
  const { href } = addLink({ rel: "preload", as: "image", fetchPriority: "high", href: root + path });
  const image = Object.assign(new Image(), { className: "opening", alt: "", crossOrigin: "", src: href });
  // Once the live page has come, there is nothing to stand beside.
  const place = (): void => document.querySelector("#root > .coming")?.after(image);
  image.addEventListener("load", () =>
    document.readyState === "loading" ? document.addEventListener("readystatechange", place) : place(),
  );
}
