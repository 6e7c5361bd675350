/** The story's stage is styled once, for its page. What differs in a frame and on a slide is put into its sheets here. */
import type { Plugin } from "vite";

/** On the page the prose takes 20 rem beside the stage; a frame has none. A flat frame cannot stack. */
const PHONE = { page: "(width < 56rem)", frame: "(width < 36rem) and (height > 20rem)" };

/** A slide sets a size that no type may be smaller than, and how thick a line of one pixel is. */
function forHalls(sheet: string): string {
  return sheet
    .replaceAll(/(?<=font-size: )[^;]*\d[a-z%][^;]*|(?<=font:\s[^;/]*?)[\d.]+rem/g, "max(var(--type-min, 0px), $&)")
    .replaceAll(/(?<=border[a-z-]*: )([\d.]+)px/g, "calc($1 * var(--hair, 1px))");
}

export function stageStyles(inFrame: boolean): Plugin {
  return {
    name: "stage-styles",
    enforce: "pre",
    transform: {
      filter: { id: /\/app\/(?:story|talk|embed)\/.*\.css$/ },
      handler(sheet, id) {
        const floored = /\/story\/(?:stage|time)\//.test(id) ? forHalls(sheet) : sheet;
        return { code: inFrame ? floored.replaceAll(PHONE.page, PHONE.frame) : floored, map: null };
      },
    },
  };
}
