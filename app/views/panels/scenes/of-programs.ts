/** Scenes for external clients, which connect through the gateway. */
import type { SceneMessages } from "./messages.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./telling.ts";

const explained = ({ sentence }: SceneContext, { why }: SceneMessages): SceneText => ({
  title: sentence(),
  why: why.cause,
});

const loss = (scene: SceneContext, messages: SceneMessages): SceneText => ({
  ...explained(scene, messages),
  words: messages.locks.externalLoss,
});

export const OF_PROGRAMS: SceneDescribers = {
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
