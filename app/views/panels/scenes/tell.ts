/** From a scene of the run to its words. One that has none of its own is told by its note's sentence. */
import type { ProcessId, RunScene } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { processName } from "../note-line.tsx";
import { OF_CALLS } from "./of-calls.ts";
import { OF_ACTIONS, WITHOUT_IT } from "./of-actions.ts";
import { OF_LOCKS } from "./of-locks.ts";
import { OF_PROGRAMS } from "./of-programs.ts";
import { OF_RAFT } from "./of-raft.ts";
import type { Tellers, Telling } from "./telling.ts";

const TELLERS: Tellers = { ...OF_ACTIONS, ...OF_RAFT, ...OF_CALLS, ...OF_LOCKS, ...OF_PROGRAMS };

export type Told = Telling & { readonly title: string; readonly words: string };

export function tell(scene: RunScene, language: Language, own: boolean, inLab: boolean): Told {
  const { what, figures, process } = scene;
  const name = processName(process ?? "", inLab);
  const sentence = (): string => language.sayText("note", what, { ...figures, process: name });
  const reason = (): string => language.sayText("rule", String(figures["rule"]), figures);
  const subject = { ...scene, who: process as ProcessId, name, own, sentence, reason, language };
  const telling: Telling = TELLERS[what]?.(subject) ?? { title: sentence(), ...(own && { whatIf: WITHOUT_IT }) };
  const said = (words: Telling["words"] = ""): string =>
    typeof words === "string" ? words : words[language.lang === "en" ? 0 : 1];
  return { ...telling, title: said(telling.title), words: said(telling.words) };
}
