/** Returns the text for a scene. A scene without text of its own uses the dictionary's sentence for its note. */
import type { ProcessId, RunScene } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { processName } from "../note-line.tsx";
import { MESSAGES, type SceneMessages } from "./messages.ts";
import { REQUEST_SCENES } from "./describe-requests.ts";
import { FAULT_SCENES } from "./describe-faults.ts";
import { LOCK_SCENES } from "./describe-locks.ts";
import { RAFT_SCENES } from "./describe-raft.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./scene-text.ts";

const explained = ({ sentence }: SceneContext, { why }: SceneMessages): SceneText => ({
  title: sentence(),
  why: why.cause,
});

const loss = (scene: SceneContext, messages: SceneMessages): SceneText => ({
  ...explained(scene, messages),
  body: messages.locks.externalLoss,
});

/** Scenes for external clients, which connect through the gateway. */
const EXTERNAL_CLIENT_SCENES: SceneDescribers = {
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

const DESCRIBERS: SceneDescribers = {
  ...FAULT_SCENES,
  ...RAFT_SCENES,
  ...REQUEST_SCENES,
  ...LOCK_SCENES,
  ...EXTERNAL_CLIENT_SCENES,
};

export type DescribedScene = SceneText & { readonly body: string };

export function describeScene(scene: RunScene, language: Language, byUser: boolean, inLab: boolean): DescribedScene {
  const { what, figures, process } = scene;
  const name = processName(process ?? "", inLab);
  const sentence = (): string => language.translateText("note", what, { ...figures, process: name });
  const reason = (): string => language.translateText("rule", String(figures["rule"]), figures);
  const context = { ...scene, who: process as ProcessId, name, byUser, sentence, reason, language };
  const messages = MESSAGES[language.lang];
  const sceneText: SceneText = DESCRIBERS[what]?.(context, messages) ?? {
    title: sentence(),
    ...(byUser && { whatIf: messages.why.without }),
  };
  return { ...sceneText, body: sceneText.body ?? "" };
}
