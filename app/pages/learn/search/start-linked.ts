/**
 * Learn has `start.ts` in its head, where every byte delays the first paint. So the large parts that only other pages
 * need are in this script, which those pages link to.
 */
import { all } from "./document.ts";
import { startPage } from "./page.ts";
import { addSaveButtons } from "./save-buttons.ts";
import { initSnippet } from "./snippet.ts";

startPage();
addEventListener("DOMContentLoaded", () => {
  if (all(".snippet").length > 0) initSnippet();
  for (const chart of all(".chart")) addSaveButtons(chart);
});
