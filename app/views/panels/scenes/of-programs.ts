/** Scenes for external clients, which connect through the gateway. */
import type { SceneMessages } from "./messages.ts";
import type { Subject, Tellers, Telling } from "./telling.ts";

const explained = ({ sentence }: Subject, { why }: SceneMessages): Telling => ({
  title: sentence(),
  why: why.cause,
});

const loss = (scene: Subject, messages: SceneMessages): Telling => ({
  ...explained(scene, messages),
  words: messages.locks.externalLoss,
});

export const OF_PROGRAMS: Tellers = {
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
