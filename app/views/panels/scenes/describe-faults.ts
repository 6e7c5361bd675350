/** Scenes for faults and repairs: the action, and whether the cluster has a quorum after it. */
import type { Fact } from "../../../../engine/replay.ts";
import type { SceneMessages } from "./messages.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./scene-text.ts";

type Faults = SceneMessages["faults"];

const isServer = ({ who }: SceneContext): boolean => who.startsWith("n");

export const FAULT_SCENES: SceneDescribers = {
  crashed: (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: faults.crashed(scene.name, scene.byUser),
      body: faults.memoryLost,
      claims: [{ is: "down", who: scene.who }],
      related: isServer(scene) ? ["crash-the-leader"] : ["lease"],
      whatIf: faults.noCrash(scene.name),
    }),
  paused: (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: faults.paused(scene.name, scene.byUser),
      body: faults.timePasses,
      claims: [{ is: "frozen", who: scene.who }],
      related: isServer(scene) ? ["stale-read"] : ["pause-open-write"],
      whatIf: faults.noPause(scene.name),
    }),
  restarted: (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: faults.restarted(scene.name, scene.byUser),
      claims: [{ is: "runs", who: scene.who }],
    }),
  resumed: (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: faults.resumed(scene.name, scene.byUser),
      body: faults.continues,
      claims: [{ is: "runs", who: scene.who }],
    }),
  "cut-off": (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: faults.isolated(scene.name, scene.byUser),
      related: isServer(scene) ? ["minority", "pre-vote"] : ["lease"],
      whatIf: faults.noIsolation(scene.name),
    }),
  "mended-off": (scene, { faults }) =>
    withQuorum(scene, faults, { title: faults.reconnected(scene.name, scene.byUser) }),
  partitioned: (scene, { faults }) =>
    withQuorum(scene, faults, {
      title: scene.byUser ? faults.youPartitioned(scene.figures["groups"]) : scene.sentence(),
      related: ["minority", "stale-read"],
      whatIf: faults.noPartition,
    }),
  healed: (scene, { faults }) =>
    withQuorum(scene, faults, { title: faults.healed(scene.byUser), related: ["log-repair"] }),
  "settings-changed"({ byUser, figures, language: { find, list }, sentence }, { faults, why }) {
    const { broken, preVote, checkQuorum } = figures;
    const bugs = list(
      String(broken)
        .split(" ")
        .flatMap((rule) => find(`broken.${rule}`) ?? []),
    );
    return {
      title: byUser ? faults.youChangedRules : sentence(),
      body: bugs === "" ? faults.settings(preVote === "true", checkQuorum === "true") : faults.bugs(bugs),
      whatIf: why.without,
    };
  },
};

function withQuorum(scene: SceneContext, faults: Faults, sceneText: SceneText): SceneText {
  const [body, ...facts] = quorumStatus(scene, faults) ?? [sceneText.body];
  return { ...sceneText, body, claims: [...(sceneText.claims ?? []), ...facts] };
}

function quorumStatus({ quorum }: SceneContext, faults: Faults): readonly [string, ...Fact[]] | null {
  if (quorum === null) return null;
  const { leader, together, all, needs } = quorum;
  if (leader !== null)
    return [
      faults.hasLeader(leader, together, all),
      { is: "leads", who: leader },
      { is: "not", fact: { is: "leaderless" } },
    ];
  if (together < needs) return [faults.noQuorum(together, all), { is: "not", fact: { is: "majority" } }];
  return [faults.canElect(together, all), { is: "leaderless" }, { is: "majority" }];
}
