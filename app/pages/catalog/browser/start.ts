/** The script of the built pages. It stands in their head, so language and theme are set before anything is painted. */
import { currentTheme } from "../../../shared/ui/theme.ts";
import { all, asked } from "./document.ts";
import { carryLooks, followSwitch, showLanguage } from "./looks.ts";
import { fitToAddress } from "./missing.ts";
import { followSearch } from "./results.ts";
import { offerSaving } from "./save-chart.ts";

currentTheme();
showLanguage();
document.documentElement.dataset["search"] = asked("q") === "" ? "idle" : "coming";

addEventListener("DOMContentLoaded", () => {
  if (all(".missing").length > 0) fitToAddress();
  if (all(".list").length > 0) followSearch();
  for (const chart of all(".chart")) offerSaving(chart);
  followSwitch();
  carryLooks();
  for (const group of all<HTMLDetailsElement>("details")) if (location.hash === `#${group.id}`) group.open = true;
});
