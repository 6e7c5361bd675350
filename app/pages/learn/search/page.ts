/** What every static page does. It runs in the head, so language and theme are set before the first paint. */
import { nearestId } from "../../../../engine/index.ts";
import { pickLang } from "../../../i18n/lang.ts";
import { passFocusOn, takeFocus } from "../../../shared/next-step.ts";
import { closeMenusOnUse } from "../../../shared/ui/close-menus.ts";
import { asTheme, chooseTheme, currentTheme } from "../../../shared/ui/theme.ts";
import { parseParams, queryParam, setQuery, withAppearance, withQuery } from "../../../shared/url/location.ts";
import { redirectToRepairedUrl } from "../../../shared/url/repair.ts";
import { LANG_PARAMETER } from "../../../shared/url/site.ts";
import { all, one, queryValue } from "./document.ts";
import { initProgressFiles, showPosters, showProgress } from "./course.ts";

export function startPage(): void {
  currentTheme();
  showLanguage();
  document.documentElement.dataset["search"] = queryValue("q") === "" ? "idle" : "coming";
  addEventListener("DOMContentLoaded", initContent);
}

function initContent(): void {
  if (all(".missing").length > 0 && !redirectToRepairedUrl()) adaptToUrl();
  if (all(".course").length > 0) {
    showProgress();
    initProgressFiles();
    // Back may restore the page as it was before the reader finished a story.
    addEventListener("pageshow", showProgress);
  }
  for (const next of all(".end-card .button")) {
    takeFocus(next);
    next.addEventListener("click", () => passFocusOn(next));
  }
  if (all(".chooser").length > 0) initChooser();
  showLanguage();
  all<HTMLFormElement>("form[role=search]").forEach(initSearchForm);
  initLanguageSwitch();
  initThemeSwitch();
  closeMenusOnUse();
  propagateAppearance();
  showTargetedGroup();
  addEventListener("hashchange", showTargetedGroup);
}

/** Keeps the chooser's answers in the URL, so that a recommendation can be shared and survives Back. */
function initChooser(): void {
  for (const radio of all<HTMLInputElement>(".chooser input")) {
    radio.checked ||= queryValue(radio.name) === radio.value;
    radio.addEventListener("change", () => setQuery({ [radio.name]: radio.value }));
  }
}

/** Opens the group that the fragment names. Learn only has a link to each group of cases, which is then followed. */
function showTargetedGroup(): void {
  const isTargeted = ({ id }: Element): boolean => location.hash === `#${id}`;
  for (const group of all<HTMLDetailsElement>("details").filter(isTargeted)) group.open = true;
  const link = all<HTMLAnchorElement>(".cases a").find(isTargeted);
  if (link !== undefined && queryValue("q") === "") location.replace(link.href);
}

/** The 404 page is built for `story/ID/` but served at any URL, so this derives its links from the actual URL. */
function adaptToUrl(): void {
  const known = one(".missing").dataset["root"] ?? "/";
  const [, root = known, id = ""] =
    /^(.*\/)(?:story|stories|compare|question|cases)(?:\/([^/]*)|$)/.exec(location.pathname) ?? [];
  for (const link of all<HTMLAnchorElement>("a:not([lang])"))
    link.href = new URL(link.getAttribute("href") ?? "", `${location.origin}${root}story/id/`).href;
  if (id === "") return;
  for (const element of all("[data-swap]")) element.toggleAttribute("hidden");
  const search = one("a[data-swap]") as HTMLAnchorElement;
  search.search = `q=${id}`;
  const meant = one(".meant") as HTMLAnchorElement;
  meant.textContent = nearestId(id, one(".missing").dataset["ids"]?.split(" ") ?? []) ?? "";
  meant.href = `${root}story/${meant.textContent}/`;
  one("q").textContent = parseParams(search.search).get("q");
}

function showLanguage(): void {
  const lang = pickLang([queryValue("lang"), location.hash.slice(1), ...navigator.languages]);
  document.documentElement.lang = lang;
  document.title = one("title").getAttribute(`data-${lang}`) ?? document.title;
  for (const field of all<HTMLInputElement>("#q")) field.placeholder = field.getAttribute(`data-${lang}`) ?? "";
  showPosters();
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

function initThemeSwitch(): void {
  const buttons = all<HTMLButtonElement>("[aria-labelledby=theme-label] button");
  const show = (): void => {
    for (const button of buttons) button.setAttribute("aria-pressed", String(button.value === currentTheme()));
  };
  for (const button of buttons)
    button.addEventListener("click", () => {
      chooseTheme(asTheme(button.value) ?? "auto");
      show();
      showPosters();
      for (const link of siteLinks()) link.href = withQuery(link.href, { theme: "" });
      propagateAppearance();
    });
  show();
}

function propagateAppearance(): void {
  if ((queryParam("lang") ?? queryParam("theme")) === null) return;
  for (const link of siteLinks()) link.href = withAppearance(link.href);
}

/** The search form of the manual leads to Learn, in the same language and theme. */
function initSearchForm(form: HTMLFormElement): void {
  form.addEventListener("formdata", ({ formData }) => {
    for (const name of ["lang", "theme"]) if (queryValue(name) !== "") formData.set(name, queryValue(name));
  });
}

function siteLinks(): HTMLAnchorElement[] {
  return all<HTMLAnchorElement>("a:not([lang], [href^='#'])").filter(({ origin }) => origin === location.origin);
}
