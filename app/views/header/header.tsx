/** The site's header on a page that runs React, with the language and theme of that page. */
import { type Lang, otherLang } from "../../i18n/lang.ts";
import { chooseLang, useLang } from "../../i18n/store.ts";
import { chooseTheme, useTheme } from "../../shared/ui/theme.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { HEADER_MESSAGES } from "./messages.ts";
import { type PageParts, SiteHeader } from "./site-header.tsx";

interface Props extends PageParts {
  /** Loads the page's strings in that language. */
  readonly loadLang?: (lang: Lang) => Promise<unknown>;
}

export function Header({ loadLang = async () => null, ...parts }: Props) {
  const lang = useLang();
  const [messages, other] = [HEADER_MESSAGES[lang], otherLang(lang)];
  const language = (
    <button type="button" lang={other} onClick={() => void loadLang(other).then(() => chooseLang(other))}>
      {messages.other}
    </button>
  );
  return (
    <SiteHeader
      {...parts}
      word={(key) => messages[key]}
      urlOf={siteUrl}
      theme={useTheme()}
      onTheme={chooseTheme}
      language={language}
    />
  );
}
