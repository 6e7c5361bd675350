import type { RunSpec } from "../../engine/index.ts";
import type { Localized } from "../../engine/api/replay.ts";
import type { Lang } from "../i18n/lang.ts";
import { languageOf, loadLang } from "../i18n/language.ts";
import { defineMessages } from "../i18n/messages.ts";

const MESSAGES = defineMessages({
  en: { etcd: "An etcd cluster", raft: "A Raft cluster" },
  zh: { etcd: "etcd 集群", raft: "Raft 集群" },
});

/** The title of the run's story, or else the name of its system. */
export async function runTitle({ config }: RunSpec, story: string | undefined, lang: Lang): Promise<Localized> {
  await loadLang(lang);
  const { find } = languageOf(lang);
  const known = find(`labstory.${story}`) ?? find(`story.${story}`) ?? find(`lab.system.${config.lab?.system}`);
  const title = known ?? MESSAGES[lang][config.system === "etcd" ? "etcd" : "raft"];
  return [title, title];
}
