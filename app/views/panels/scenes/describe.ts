/** Returns the text for a scene. A scene without text of its own uses the dictionary's sentence for its note. */
import type { ProcessId, RunScene } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { processName } from "../note-line.tsx";
import { MESSAGES, type SceneMessages } from "./messages.ts";
import { OF_CALLS } from "./of-calls.ts";
import { OF_ACTIONS } from "./of-actions.ts";
import { OF_LOCKS } from "./of-locks.ts";
import { OF_RAFT } from "./of-raft.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./scene-text.ts";

const explained = ({ sentence }: SceneContext, { why }: SceneMessages): SceneText => ({
  title: sentence(),
  why: why.cause,
});

const loss = (scene: SceneContext, messages: SceneMessages): SceneText => ({
  ...explained(scene, messages),
  words: messages.locks.externalLoss,
});

/** Scenes for external clients, which connect through the gateway. */
const OF_PROGRAMS: SceneDescribers = {
  "outside-holds": ({ sentence }, { why }) => ({
    title: sentence(),
    why: why.plain,
  }),
  "outside-lost": loss,
  "outside-dropped": loss,
  "outside-deleted": loss,
  "outside-revoked": loss,
  "outside-overwritten": explained,
  "outside-forgotten": loss,
  "outside-stuck": explained,
  "outside-write": explained,
};

const DESCRIBERS: SceneDescribers = { ...OF_ACTIONS, ...OF_RAFT, ...OF_CALLS, ...OF_LOCKS, ...OF_PROGRAMS };

export type DescribedScene = SceneText & { readonly words: string };

export function describeScene(scene: RunScene, language: Language, own: boolean, inLab: boolean): DescribedScene {
  const { what, figures, process } = scene;
  const name = processName(process ?? "", inLab);
  const sentence = (): string => language.translateText("note", what, { ...figures, process: name });
  const reason = (): string => language.translateText("rule", String(figures["rule"]), figures);
  const subject = { ...scene, who: process as ProcessId, name, own, sentence, reason, language };
  const messages = MESSAGES[language.lang];
  const sceneText: SceneText = DESCRIBERS[what]?.(subject, messages) ?? {
    title: sentence(),
    ...(own && { whatIf: messages.why.without }),
  };
  return { ...sceneText, words: sceneText.words ?? "" };
}
