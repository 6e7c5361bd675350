/** Scenes for acquiring and losing the lock, and for writes to the resource. */
import { clientName } from "../../../../engine/index.ts";
import type { SceneMessages } from "./messages.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./scene-text.ts";

export const LOCK_SCENES: SceneDescribers = {
  "lock-taken": ({ name, who, figures: { token } }, { locks, why }) => ({
    title: locks.taken(name),
    body: token === null ? undefined : locks.token(token),
    claims: [
      { is: "holds", who },
      { is: "believes", who },
    ],
    related: ["fair-lock", "pause-open-write"],
    why: why.who(name),
  }),
  "lock-believed": ({ name, who }, { locks, why }) => ({
    title: locks.believes(name),
    claims: [{ is: "believes", who }],
    why: why.cause,
  }),
  "lock-overlap"({ name, who, language, figures }, { locks, why }) {
    const other = clientName(String(figures["first"]));
    return {
      title: locks.overlap(name, other),
      body: language.find(`lock.why.${figures["why"]}`) ?? undefined,
      claims: [{ is: "overlap" }, { is: "believes", who }],
      related: ["pause-open-write", "fencing-token"],
      why: why.cause,
    };
  },
  "lock-let-go": ({ name, who }, { locks }) => ({
    title: locks.stopsClaiming(name),
    claims: [{ is: "not", fact: { is: "believes", who } }],
  }),
  "lock-expired": (scene, { locks }) => ({
    ...loss(scene, locks),
    title: scene.figures["used"] === 0 ? locks.leaseExpires(scene.name) : locks.lockExpires(scene.name),
  }),
  "lock-gone": (scene, { locks }) => ({
    ...loss(scene, locks),
    title: locks.gone(scene.name),
  }),
  "resource-written": ({ name, who }, { locks }) => ({
    title: locks.writes(name),
    claims: [{ is: "wrote", who }],
  }),
  "update-lost": ({ name, who }, { locks, why }) => ({
    title: locks.updateLost(name),
    body: locks.overwrites,
    claims: [{ is: "wrote", who }, { is: "lost-update" }],
    related: ["fencing-token", "pause-open-write"],
    why: why.cause,
  }),
  "resource-refuses": ({ name, who, figures: { token, greatest } }, { locks, why }) => ({
    title: locks.refused(name),
    body: token === null || greatest === null ? undefined : locks.staleToken(name, token, greatest),
    claims: [{ is: "refused", who }],
    related: ["fencing-token"],
    why: why.cause,
  }),
  "became-primary": ({ name }, { locks }) => ({
    title: locks.primary(name),
    related: ["redis-lock"],
  }),
};

function loss(
  { name, who, figures: { believes } }: SceneContext,
  locks: SceneMessages["locks"],
): Omit<SceneText, "title"> {
  if (believes === 0) return { body: locks.notRenewed, related: ["lease"] };
  return {
    body: locks.stillBelieves(name),
    claims: [{ is: "believes", who }],
    related: ["pause-open-write", "lease"],
  };
}
