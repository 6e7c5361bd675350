/** The script of the static pages. It runs in the head, so language and theme are set before the first paint. */
import { pickLang } from "../../../i18n/lang.ts";
import { currentTheme } from "../../../shared/ui/theme.ts";
import { parseParams, queryParam, setQuery, withAppearance } from "../../../shared/url/location.ts";
import { redirectToRepairedUrl } from "../../../shared/url/repair.ts";
import { LANG_PARAMETER } from "../../../shared/url/site.ts";
import { all, one, queryValue } from "./document.ts";
import { initSearch } from "./results.ts";
import { addSaveButtons } from "./save-buttons.ts";

currentTheme();
showLanguage();
document.documentElement.dataset["search"] = queryValue("q") === "" ? "idle" : "coming";

addEventListener("DOMContentLoaded", () => {
  if (all(".missing").length > 0 && !redirectToRepairedUrl()) adaptToUrl();
  if (all(".list").length > 0) initSearch();
  for (const chart of all(".chart")) addSaveButtons(chart);
  initLanguageSwitch();
  propagateAppearance();
  for (const group of all<HTMLDetailsElement>("details")) if (location.hash === `#${group.id}`) group.open = true;
});

/** The 404 page is built for `story/ID/` but served at any URL, so this derives its links from the actual URL. */
function adaptToUrl(): void {
  const known = one(".missing").dataset["root"] ?? "/";
  const [, root = known, id = ""] = /^(.*\/)(?:story|stories|compare)(?:\/([^/]*)|$)/.exec(location.pathname) ?? [];
  for (const link of all<HTMLAnchorElement>("a:not([lang])"))
    link.href = new URL(link.getAttribute("href") ?? "", `${location.origin}${root}story/id/`).href;
  if (id === "") return;
  for (const element of all("[data-swap]")) element.toggleAttribute("hidden");
  const search = one("a[data-swap]") as HTMLAnchorElement;
  search.search = `q=${id}`;
  one("q").textContent = parseParams(search.search).get("q");
}

function showLanguage(): void {
  const lang = pickLang([queryValue("lang"), location.hash.slice(1), ...navigator.languages]);
  document.documentElement.lang = lang;
  document.title = one("title").getAttribute(`data-${lang}`) ?? document.title;
}

/** Applies the URL's language, and copies its language and theme into every link. */
function initLanguageSwitch(): void {
  const links = all("a[lang]");
  for (const link of links)
    link.addEventListener("click", (event) => {
      event.preventDefault();
      setQuery({ lang: link.lang });
      showLanguage();
      propagateAppearance();
      links.find((other) => other !== link)?.focus();
    });
  one(".no-language").hidden = LANG_PARAMETER.test(queryValue("lang") || "auto");
  for (const sentence of all(".no-language span"))
    sentence.textContent = sentence.textContent.replace("…", () => queryValue("lang").slice(0, 20));
}

function propagateAppearance(): void {
  if ((queryParam("lang") ?? queryParam("theme")) === null) return;
  for (const link of all<HTMLAnchorElement>("a:not([lang])")) link.href = withAppearance(link.href);
}
