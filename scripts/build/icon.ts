import { readText, ROOT } from "../lib/files.ts";

/** The icon's tag for a page that cannot refer to `public/`, because it is copied or is served at any depth. */
export function inlineIcon() {
  const svg = readText(ROOT, "public/icon.svg")
    .replaceAll(/\s*\n\s*/g, "")
    .replaceAll('"', "'");
  return `<link rel="icon" href="data:image/svg+xml,${svg.replaceAll(/[<>#]/g, encodeURIComponent)}">`;
}
