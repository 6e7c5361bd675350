/** The page that stands in for one whose target is still being built. */

const PARAMETER = "building";

/** @returns the target that a notice waits for with this request, or "" for any other request */
export function awaitedTarget(url: string): string {
  return new URLSearchParams(url.split("?")[1]).get(PARAMETER) ?? "";
}

/**
 * The notice reloads by script, because a refresh header does not reload a URL that has a fragment. In a frame it tells
 * the embed SDK that it is loading, or the SDK would report after ten seconds that the frame does not answer.
 *
 * @param name the target
 * @param url the page that was requested
 */
export function buildingNotice(name: string, title: string, url: string) {
  const [path = "", query] = url.split("?");
  const home = `./${"../".repeat(path.split("/").length - 2)}`;
  const theme = new URLSearchParams(query).get("theme");
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="${theme === "light" || theme === "dark" ? theme : "light dark"}">
<title>Building ${title} · Lockstep</title>
<link rel="icon" href="data:,">
<noscript><meta http-equiv="refresh" content="2"></noscript>
<style>
  main { max-width: 34rem; margin: 20vh auto 0; padding: 0 1.5rem; font: 1rem/1.5 system-ui, sans-serif }
  h1 { font-size: 1.5rem; line-height: 1.25 }
</style>
<main>
  <h1>Building ${title}…</h1>
  <p>This page opens by itself when it is ready. Lockstep builds each part of the site on its first start, and again after its sources have changed.</p>
  <p><a href="${home}">Go to the home page</a></p>
</main>
<script>
  onmessage = ({ ports }) => ports[0]?.postMessage({ type: "loading" });
  let isLeaving = false;
  onbeforeunload = () => void (isLeaving = true);
  onpageshow = async () => {
    isLeaving = false;
    await fetch("?${PARAMETER}=${name}", { mode: "no-cors", cache: "no-store" }).catch(() => null);
    if (!isLeaving) location.reload();
  };
</script>
`;
}
