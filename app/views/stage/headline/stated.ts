import type { Lang } from "../../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../lock/messages.ts";
import type { Headline } from "./rule.ts";

/** A headline's two lines as the whole stack shows them. The first is a whole sentence, or two short ones. */
export function stated({ title, detail, isRunOn }: Headline, lang: Lang): Pick<Headline, "title" | "detail"> {
  const { stop, space } = LOCK_MESSAGES[lang];
  const sentence = /[.?。？]$/.test(title) ? title : title + stop;
  return isRunOn ? { title: sentence + space + detail, detail: "" } : { title: sentence, detail };
}
