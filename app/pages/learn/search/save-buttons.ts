import { snapshotOf } from "../../../features/export/snapshot.ts";
import { saveFile } from "../../../shared/ui/save-file.ts";
import { resolvedTheme } from "../../../shared/ui/theme.ts";
import { one } from "./document.ts";

/** Adds the buttons that save a comparison as an image. They need JavaScript, so they are not in the HTML. */
export function addSaveButtons(chart: HTMLElement): void {
  const buttons = (["svg", "png"] as const).map((as) =>
    Object.assign(document.createElement("button"), {
      textContent: `↓ ${as.toUpperCase()}`,
      onclick: async () =>
        saveFile(await snapshotOf(withHeading(chart), resolvedTheme(), as, loadFont), `comparison.${as}`),
    }),
  );
  const row = Object.assign(document.createElement("p"), { className: "saves" });
  row.append(...buttons);
  chart.after(row);
}

/** This script is in the head of many pages, so the font is in a script of its own, at the site's root. */
async function loadFont(): Promise<string> {
  const { href } = new URL("inter.js", (one("a.brand") as HTMLAnchorElement).href);
  return ((await import(/* @vite-ignore */ href)) as { readonly default: string }).default;
}

function withHeading(chart: HTMLElement): DOMRect {
  const { x, y, width } = one("main").getBoundingClientRect();
  return new DOMRect(x, y, width, chart.getBoundingClientRect().bottom - y);
}
