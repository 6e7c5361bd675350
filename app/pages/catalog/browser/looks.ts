/** Language and theme: as the address has them, and handed on by every link. */
import { pickLang } from "../../../i18n/lang.ts";
import { all, asked, one, putInAddress } from "./document.ts";

export function showLanguage(): void {
  const lang = pickLang([asked("lang"), location.hash.slice(1), ...navigator.languages]);
  document.documentElement.lang = lang;
  document.title = one("title").getAttribute(`data-${lang}`) ?? document.title;
}

export function followSwitch(): void {
  const links = all("a[lang]");
  for (const link of links)
    link.addEventListener("click", (event) => {
      event.preventDefault();
      putInAddress({ lang: link.lang });
      showLanguage();
      carryLooks();
      links.find((other) => other !== link)?.focus();
    });
  one(".no-language").hidden = /^(?:en|zh|auto|)(?:-|$)/i.test(asked("lang"));
  for (const sentence of all(".no-language span"))
    sentence.textContent = sentence.textContent.replace("…", () => asked("lang").slice(0, 20));
}

export function carryLooks(): void {
  for (const name of ["lang", "theme"].filter(asked))
    for (const link of all<HTMLAnchorElement>("a:not([lang])")) {
      const address = new URL(link.href);
      address.searchParams.set(name, name === "lang" ? document.documentElement.lang : asked(name));
      link.href = address.href;
    }
}
