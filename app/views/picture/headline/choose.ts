/** Chooses a headline from an ordered list of rules. The first rule that applies decides. */
import { present } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { diskNews } from "../../stage/waits/stalls.ts";
import { electionNews } from "./election-news.ts";
import { outageOf } from "./outage.ts";
import type { Facts, Headline, Rule } from "./rule.ts";
import { summaryOf } from "./summary.ts";

type Given = Partial<Pick<Facts, "chain" | "incident">>;

export type HeadlineOf = (view: Mirror, language: Language, given?: Given) => Headline;

export function factsOf(view: Mirror, language: Language, given: Given = {}): Facts {
  const { chain = null, incident = null } = given;
  const summary = view.lab && { ...summaryOf(view.lab, view.at, incident), outage: outageOf(view) };
  return { view, language, summary, chain, incident, election: electionNews(view, language, chain) };
}

export function firstOf<Known>([rule, ...later]: readonly Rule<Known>[], facts: Known): Headline {
  const rest = (): Headline => firstOf(later, facts);
  return present(rule, "a rule that always applies")(facts, rest) ?? rest();
}

/** While there is no leader, the election is the title, and it names the disk itself. */
export function slowDisk({ view, language, election }: Facts): Headline | null {
  return view.etcd === null || election?.wonAt === null ? null : diskNews(view, language);
}
