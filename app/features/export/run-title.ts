import type { RunSpec } from "../../../engine/index.ts";
import type { Localized } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";

/** Its story's title, or else what runs. */
export async function runTitle({ config }: RunSpec, story: string | undefined, lang: Lang): Promise<Localized> {
  await loadLang(lang);
  const { find } = languageOf(lang);
  const known = find(`labstory.${story}`) ?? find(`story.${story}`) ?? find(`lab.system.${config.lab?.system}`);
  if (known !== null) return [known, known];
  return config.system === "etcd" ? ["An etcd cluster", "etcd 集群"] : ["A Raft cluster", "Raft 集群"];
}
