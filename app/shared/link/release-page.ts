/**
 * The script that the build adds to an older release's page. It shows a banner with a link to the current release, and
 * redirects any URL that is not a run of this engine. It is a standalone classic script that runs before the page's
 * own, and depends only on a few of the page's CSS variables.
 */
import { isLink, readFragment } from "./fragment.ts";

const MESSAGES = {
  en: { label: "Release", made: "Shown by the release that made it.", anew: "Rerun it with the current release" },
  "zh-CN": { label: "版本", made: "由当初生成它的版本展示。", anew: "用当前版本重新演示" },
} as const;

const engine = Number(document.currentScript?.dataset["engine"]);
/** The same page in the current release, under whatever name the server uses for it. */
const currentPage = new URL(`../${/[^/]*$/.exec(window.location.pathname)?.[0] ?? ""}`, window.location.href);

/** Whether the URL holds a run of this engine. If so, the fragment is cleaned up, as the old page requires. */
function isRunOfThisEngine(): boolean {
  const { hash } = window.location;
  const found = readFragment(hash);
  if (found === null || !found.run || found.engine !== engine) return false;
  if (hash !== `#${found.link}`) window.history.replaceState(window.history.state, "", `#${found.link}`);
  return true;
}

function redirectToCurrent(): void {
  window.location.replace(currentReleaseUrl(""));
}

function currentReleaseUrl(mark: string): string {
  const { search, hash } = window.location;
  return `${currentPage.href}${search}#${mark}${hash.slice(1)}`;
}

function addBanner(): void {
  const banner = document.createElement("aside");
  const made = document.createElement("span");
  const rerunLink = document.createElement("a");
  // The Content-Security-Policy only allows styles set through the DOM. The banner is one line at any width.
  Object.assign(banner.style, {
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
  rerunLink.style.color = "inherit";
  Object.assign(document.body.style, { display: "grid", gridTemplate: "auto minmax(0, 1fr) / minmax(0, 1fr)" });
  banner.append(made, rerunLink);
  document.body.prepend(banner);

  const translate = (): void => {
    const messages = document.documentElement.lang.startsWith("zh") ? MESSAGES["zh-CN"] : MESSAGES.en;
    banner.ariaLabel = messages.label;
    made.textContent = messages.made;
    rerunLink.textContent = messages.anew;
  };
  const updateHref = (): void => {
    rerunLink.href = currentReleaseUrl("anew&");
  };
  translate();
  updateHref();
  new MutationObserver(translate).observe(document.documentElement, { attributeFilter: ["lang"] });
  window.addEventListener("hashchange", updateHref);
}

/** Engine 7 opens links on `hashchange`, which does not fire when the same link is clicked again. */
function followLinks(): void {
  let shown = window.location.hash;
  window.addEventListener("popstate", () => {
    const { hash } = window.location;
    if (!isRunOfThisEngine() && isLink(hash)) redirectToCurrent();
    else if (hash === shown) window.dispatchEvent(new HashChangeEvent("hashchange"));
    shown = window.location.hash;
  });
}

if (isRunOfThisEngine()) {
  document.addEventListener("DOMContentLoaded", addBanner);
  followLinks();
} else redirectToCurrent();
