/**
 * Learn has `start.ts` in its head, where every byte delays the first paint. So the large parts that only other pages
 * need are in this script, which those pages link to.
 */
import { all } from "./document.ts";
import { startPage } from "./page.ts";
import { showPredictions } from "./predictions.ts";
import { addSaveButtons } from "./save-buttons.ts";
import { initSnippet } from "./snippet.ts";

startPage();
addEventListener("DOMContentLoaded", () => {
  if (all(".snippet").length > 0) initSnippet();
  if (all(".end-card").length > 0) {
    showPredictions();
    // Back may restore the page as it was before the reader tried a question again.
    addEventListener("pageshow", showPredictions);
  }
  for (const chart of all(".chart")) addSaveButtons(chart);
});
