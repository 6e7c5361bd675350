/** Runs in the head of a lesson's own page, such as `story/lease/`. */
import { ownStory } from "../../shared/url/site.ts";
import { preloadLast } from "../../shared/url/preload.ts";
import { showOpening } from "./opening.ts";

const ROOT = "../../";
const { engine } = document.documentElement.dataset;

showOpening(ROOT, ownStory() ?? "");
if (engine !== undefined) preloadLast([ROOT + engine]);
