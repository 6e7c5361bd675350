/** The script of the static pages. It runs in the head, so language and theme are set before the first paint. */
import { currentTheme } from "../../../shared/ui/theme.ts";
import { all, queryValue } from "./document.ts";
import { propagateAppearance, initLanguageSwitch, showLanguage } from "./looks.ts";
import { adaptToUrl } from "./missing.ts";
import { initSearch } from "./results.ts";
import { addSaveButtons } from "./save-chart.ts";

currentTheme();
showLanguage();
document.documentElement.dataset["search"] = queryValue("q") === "" ? "idle" : "coming";

addEventListener("DOMContentLoaded", () => {
  if (all(".missing").length > 0) adaptToUrl();
  if (all(".list").length > 0) initSearch();
  for (const chart of all(".chart")) addSaveButtons(chart);
  initLanguageSwitch();
  propagateAppearance();
  for (const group of all<HTMLDetailsElement>("details")) if (location.hash === `#${group.id}`) group.open = true;
});
