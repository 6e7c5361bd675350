/** What a bundler cannot know that the page does without. Each keeps the first scripts within their budget. */
import { fileURLToPath } from "node:url";

/** The release whose source was read for the table below. */
const REACT = "19.3.1";

/**
 * What these are, always, where no root comes from `hydrateRoot`.
 *
 * @type {readonly (readonly [RegExp, string])[]}
 */
const UNHYDRATED = [
  [/^(?:exports\.hydrateRoot|ReactDOMHydrationRoot\.prototype\.\w+) =/gm, "0,"],
  [/\bisHydrating\b(?!\$| =|\n\) \{)/g, "false"], // but not where it is declared or set
  [/[\w.$]+\.isDehydrated\b/g, "false"],
  [/(?<!function )popHydrationState\(\w+\)/g, "false"],
  [/[\w.$]+\.dehydrated\b/g, "null"],
];

/**
 * No server renders this page. Told so, the minifier drops what React has for taking over a server's HTML.
 *
 * @returns {import("vite").Plugin}
 */
export function withoutHydration() {
  return {
    name: "without-hydration",
    apply: "build",
    transform: {
      filter: { id: /\/react-dom-client\.production\.js$/ },
      handler(source) {
        if (!source.includes(`exports.version = "${REACT}"`))
          this.error(
            `React is not ${REACT}: see that the table in .ci/lean.mjs still holds, and name the release there`,
          );
        return { code: UNHYDRATED.reduce((code, [read, value]) => code.replace(read, value), source), map: null };
      },
    },
  };
}

/**
 * Only style sheets are fetched ahead of a later chunk, which takes a fraction of Vite's own helper.
 *
 * @returns {import("vite").Plugin}
 */
export function stylesOnlyPreload() {
  const helper = fileURLToPath(new URL("../app/ui/with-styles.ts", import.meta.url));
  return {
    name: "styles-only-preload",
    apply: "build",
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler: () => ({ code: `export { withStyles as __vitePreload } from ${JSON.stringify(helper)};`, map: null }),
    },
  };
}
