/** What a user can do to each site now. */
import { type Command, isDown } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { FAULT_MESSAGES } from "../../../stage/fault-messages.ts";

const MESSAGES = defineMessages({
  en: { lose: (site: string) => `Lose ${site}`, ofLeader: " (the leader’s site)" },
  zh: { lose: (site) => `让站点 ${site} 断电`, ofLeader: "（领导者所在）" },
});

export interface SiteOffer {
  readonly name: string;
  readonly label: string;
  readonly command: Command;
}

/** A site can be lost while one of its members is up. Once they are all down, for whatever reason, it can be brought back. */
export function siteOffers(view: Mirror, lang: Lang): SiteOffer[] {
  const { lose, ofLeader } = MESSAGES[lang];
  return view.topology.sites.flatMap(({ name, members }, site): SiteOffer | [] => {
    const present = members.flatMap((id) => view.members.get(id) ?? []);
    if (present.length === 0) return [];
    if (present.every(({ liveness }) => isDown(liveness)))
      return { name, label: FAULT_MESSAGES[lang].bringBack(name), command: { type: "restore-site", site } };
    const leads = members.some((id) => id === view.status.leader);
    return { name, label: lose(name) + (leads ? ofLeader : ""), command: { type: "lose-site", site } };
  });
}
