/**
 * What a build adds to the page of an older engine: a line that says whose page it is, and the way to today's.
 *
 * It runs before that page's own scripts, as a classic script with nothing beside it, and knows nothing of them but the
 * names of a few colours. What is not a run of that engine is today's page's business.
 */
import { isLink, readFragment } from "./fragment.ts";

const WORDS = {
  en: { label: "Release", made: "Shown by the release that made it.", anew: "Tell it with today's" },
  "zh-CN": { label: "版本", made: "由当初生成它的版本展示。", anew: "用当前版本重新演示" },
} as const;

const engine = Number(document.currentScript?.dataset["engine"]);
/** The same page of today's release: `index.html` or `embed.html`, however the server calls it. */
const today = new URL(`../../${/[^/]*$/.exec(window.location.pathname)?.[0] ?? ""}`, window.location.href);

/** Whether the address asks for a run of this engine. If so, its link stands there as it was given out: this page wants it so. */
function isOurs(): boolean {
  const { hash } = window.location;
  const found = readFragment(hash);
  if (found === null || !found.run || found.engine !== engine) return false;
  if (hash !== `#${found.link}`) window.history.replaceState(window.history.state, "", `#${found.link}`);
  return true;
}

function leave(): void {
  window.location.replace(addressOfToday(""));
}

function addressOfToday(mark: string): string {
  const { search, hash } = window.location;
  return `${today.href}${search}#${mark}${hash.slice(1)}`;
}

function addLine(): void {
  const line = document.createElement("aside");
  const made = document.createElement("span");
  const anew = document.createElement("a");
  // Styles are set one by one: the policy allows no others. It takes one line of the page, however narrow that is.
  Object.assign(line.style, {
    display: "flex",
    gap: "0.6em",
    padding: "min(0.25rem, 1vh) 0.75rem",
    borderBottom: "1px solid var(--line)",
    background: "var(--sunk)",
    color: "var(--ink-2)",
    font: "var(--size-2) / 1.3 var(--font)",
    whiteSpace: "nowrap",
  });
  Object.assign(made.style, { overflow: "hidden", textOverflow: "ellipsis" });
  anew.style.color = "inherit";
  Object.assign(document.body.style, { display: "grid", gridTemplate: "auto minmax(0, 1fr) / minmax(0, 1fr)" });
  line.append(made, anew);
  document.body.prepend(line);

  const word = (): void => {
    const words = document.documentElement.lang.startsWith("zh") ? WORDS["zh-CN"] : WORDS.en;
    line.ariaLabel = words.label;
    made.textContent = words.made;
    anew.textContent = words.anew;
  };
  const point = (): void => {
    anew.href = addressOfToday("anew&");
  };
  word();
  point();
  new MutationObserver(word).observe(document.documentElement, { attributeFilter: ["lang"] });
  window.addEventListener("hashchange", point);
}

/** Engine 7 opens a link when the fragment changes, which it does not when the same link is clicked again. */
function followLinks(): void {
  let shown = window.location.hash;
  window.addEventListener("popstate", () => {
    const { hash } = window.location;
    if (!isOurs() && isLink(hash)) leave();
    else if (hash === shown) window.dispatchEvent(new HashChangeEvent("hashchange"));
    shown = window.location.hash;
  });
}

if (isOurs()) {
  document.addEventListener("DOMContentLoaded", addLine);
  followLinks();
} else leave();
