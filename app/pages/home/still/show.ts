/** Runs inside index.html, before any other script has arrived. It shows the drawing that is nearest to the live picture. */
import { present } from "../../../../engine/index.ts";
import { currentLang } from "../../../i18n/store.ts";
import { termHue } from "../../../shared/draw/term-hue.ts";
import { currentTheme } from "../../../shared/ui/theme.ts";
import { isHomeUrl } from "../../../shared/url/site.ts";
import { layoutOf, type Room } from "../../../views/stage/stack/picture/layout.ts";
import { placeIn } from "./room.ts";

/** A drawing that had to be stretched by more than this would be seen to jump. */
const STRETCH_MAX = 1.2;
const COUNTS = { members: 3, clients: 3, keys: 3 };

function stretchOf({ viewBox: { baseVal } }: SVGSVGElement, { width, height }: Room): number {
  const across = width / baseVal.width;
  const down = height / baseVal.height;
  return Math.max(across, down, 1) / Math.min(across, down, 1);
}

function showStill(root: HTMLElement, template: HTMLTemplateElement): void {
  currentTheme();
  document.documentElement.dataset["view"] = "sandbox";
  const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  const { measures, padding, room } = placeIn({ width: innerWidth / scale, height: innerHeight / scale });
  const layout = layoutOf(room, COUNTS);
  const still = present(template.content.querySelector("div"), "the still");
  const drawings = [...still.querySelectorAll<SVGSVGElement>("[data-columns]")];
  const fitting = drawings
    .filter((drawing) => stretchOf(drawing, layout) <= STRETCH_MAX)
    .sort((a, b) => stretchOf(a, layout) - stretchOf(b, layout));
  const nearest = fitting.find(({ dataset }) => Number(dataset["columns"]) === layout.log.columns) ?? fitting[0];
  if (nearest === undefined) return;
  for (const drawing of drawings) if (drawing !== nearest) drawing.remove();
  const { margin, head, title, bar } = measures;
  for (const [name, size] of Object.entries({ margin, head, title, bar, padding, height: layout.height }))
    still.style.setProperty(`--${name}`, `${size / 16}rem`);
  still.style.setProperty("--term-hue", String(termHue(1)));
  const members = nearest.querySelectorAll<SVGElement>("[data-crashes]");
  for (const member of members)
    member.addEventListener("click", () => {
      root.dataset["clicked"] = member.dataset["crashes"];
      for (const other of members) other.setAttribute("aria-busy", String(other === member));
    });
  root.replaceChildren(still);
}

const root = present(document.querySelector<HTMLElement>("#root"), "#root");
const template = present(document.querySelector<HTMLTemplateElement>("#still"), "#still");
// An entry that has been visited may continue a run of its own.
if (isHomeUrl() && currentLang() === "en" && history.state === null) showStill(root, template);
template.remove();
