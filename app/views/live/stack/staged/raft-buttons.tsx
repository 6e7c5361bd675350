/** The Raft page's two staged moments. */
import { useState } from "react";
import type { Micros, Recorded } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { patchRunState, readRunState, type RunState } from "../../../../playback/store/run-state.ts";
import { StagedButton } from "./button.tsx";
import { latestWrite, lossObstacle, stageLostWrite } from "./lost-write.ts";
import type { MovableRun } from "./movable-run.ts";
import { playStaged } from "./play.ts";
import { STAGED_MESSAGES } from "./raft-messages.ts";
import { splitObstacle, stageSplitVote } from "./split-vote.ts";

/** @returns false if the run was left as it was */
async function playToOutcome<Staged extends { readonly outcomeAt: Micros }>(
  player: LivePlayback,
  stage: (run: MovableRun) => Promise<Staged | null>,
  describe: (staged: Staged, lang: Lang) => string,
): Promise<boolean> {
  const staged = await playStaged(player, stage);
  if (staged === null) return false;
  const { outcomeAt } = staged;
  const { revision, view } = readRunState(player.runId);
  patchRunState(player.runId, {
    staged: { revision, from: view.at, to: outcomeAt, text: [describe(staged, "en"), describe(staged, "zh-CN")] },
  });
  player.playPlan([{ to: outcomeAt, factor: 1 }]);
  return true;
}

function SplitVoteButton() {
  const { split } = useMessages(STAGED_MESSAGES);
  const player = usePlayer();
  const obstacle = useRunState(({ view, frozen }) => splitObstacle(frozen ?? view));
  const revision = useRunState((state) => state.revision);
  const [failedIn, setFailedIn] = useState<number>();
  const stage = async (): Promise<boolean> => {
    const isStaged = await playToOutcome(player, stageSplitVote, (staged, lang) =>
      STAGED_MESSAGES[lang].split.arranged(staged),
    );
    if (!isStaged) setFailedIn(revision);
    return isStaged;
  };
  const reason = obstacle === null ? (failedIn === revision ? split.failed : null) : split.obstacles[obstacle];
  return <StagedButton label={split.label} about={split.about} reason={reason} onStage={stage} />;
}

const writeIn = ({ recording, view, frozen }: RunState): Recorded | undefined =>
  latestWrite(recording?.commands ?? [], (frozen ?? view).at);

function LostWriteButton() {
  const { loss } = useMessages(STAGED_MESSAGES);
  const player = usePlayer();
  const write = useRunState(writeIn);
  const known = useRunState((state) => lossObstacle(state.frozen ?? state.view, writeIn(state)));
  const [failed, setFailed] = useState<Recorded>();
  const stage = async (): Promise<boolean> => {
    if (write === undefined) return false;
    const isStaged = await playToOutcome(
      player,
      (run) => stageLostWrite(run, write),
      (staged, lang) => STAGED_MESSAGES[lang].loss.arranged(staged),
    );
    if (!isStaged) setFailed(write);
    return isStaged;
  };
  const obstacle = known ?? (failed === write ? "notLogged" : null);
  return (
    <StagedButton label={loss.label} about={loss.about} reason={obstacle && loss.obstacles[obstacle]} onStage={stage} />
  );
}

export default function StagedRaftButtons() {
  return (
    <>
      <SplitVoteButton />
      <LostWriteButton />
    </>
  );
}
