/** Applies the URL's language, and copies its language and theme into every link. */
import { pickLang } from "../../../i18n/lang.ts";
import { setQuery, withAppearance } from "../../../shared/url/location.ts";
import { LANG_PARAMETER } from "../../../shared/url/site.ts";
import { all, queryValue, one } from "./document.ts";

export function showLanguage(): void {
  const lang = pickLang([queryValue("lang"), location.hash.slice(1), ...navigator.languages]);
  document.documentElement.lang = lang;
  document.title = one("title").getAttribute(`data-${lang}`) ?? document.title;
}

export function initLanguageSwitch(): void {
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

export function propagateAppearance(): void {
  for (const link of all<HTMLAnchorElement>("a:not([lang])")) link.href = withAppearance(link.href);
}
