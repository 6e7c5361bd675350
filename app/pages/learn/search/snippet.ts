/** Writes the embed code for the chosen story, with this site's URL. */
import { snippetFor } from "../../../features/share/embed/snippets.ts";
import { pickLang } from "../../../i18n/lang.ts";
import { withAppearance } from "../../../shared/url/location.ts";
import { isLocal } from "../../../shared/url/site.ts";
import { all, one } from "./document.ts";

export function initSnippet(): void {
  const [choice, code] = [one("select") as HTMLSelectElement, one("textarea") as HTMLTextAreaElement];
  const [site, copied] = [new URL("../../", location.href).href, one("[data-slot=copied]")];
  const show = (): void => {
    const [story, lang] = [choice.value, pickLang([document.documentElement.lang])];
    for (const option of choice.options) option.text = option.getAttribute(`data-${lang}`) ?? "";
    code.value = snippetFor("HTML", { site, lang, title: choice.selectedOptions[0]?.text ?? "", named: { story } });
    for (const link of all<HTMLAnchorElement>("a[data-opens]"))
      link.href = withAppearance(site + link.dataset["opens"] + story);
    copied.hidden = true;
  };
  show();
  one("[data-slot=local]").hidden = !isLocal(site);
  choice.addEventListener("change", show);
  new MutationObserver(show).observe(document.documentElement, { attributeFilter: ["lang"] });
  one(".snippet button").addEventListener("click", () => {
    // If the browser refuses, the selection is ready for Ctrl+C.
    code.select();
    (navigator.clipboard as Clipboard | undefined)?.writeText(code.value).then(
      () => (copied.hidden = false),
      () => null,
    );
  });
}
