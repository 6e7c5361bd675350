/** The buttons under the sandbox's stage that open other branches, and offer "What if" branches when a story ends. */
import { Suspense } from "react";
import { type Micros, SECOND } from "../../../engine/index.ts";
import { isFault, kindOf } from "../../features/branches/names.ts";
import { type BranchStrings, MESSAGES } from "../../features/branches/messages.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useRecording } from "../../playback/live/use-recording.ts";
import { usePlayer, useView, useRunState } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";

const BranchesDialog = lazyPanel(() => import("./branches-dialog.tsx"));

export default function SandboxBranches() {
  const strings = MESSAGES[useLanguage().lang];
  const player = usePlayer();
  const count = useRunState(({ branches }) => branches);
  const compared = useRunState((state) => state.compared);
  const isOver = useRunState(
    ({ loadedStory, view }) =>
      loadedStory !== undefined &&
      (view.violation !== null || view.at >= loadedStory.plot.startsAt + loadedStory.plot.endsAt * SECOND),
  );
  return (
    <>
      {isOver ? <WhatIfs strings={strings} /> : null}
      {count > 0 ? <Button onClick={() => player.compare(count - 1)}>{strings.others(count)}</Button> : null}
      <Suspense fallback={null}>{compared === undefined ? null : <BranchesDialog compared={compared} />}</Suspense>
    </>
  );
}

function WhatIfs({ strings }: { readonly strings: BranchStrings }) {
  const player = usePlayer();
  const branchNames = useRunState(({ loadedStory }) => loadedStory?.branchNames) ?? [];
  const isLost = useView(
    ({ lab }) => lab?.resource?.fenced === false && lab.resource.writes.some(({ lostUpdate }) => lostUpdate),
  );
  const hasDisabledRules = useView(({ settings }) => settings.broken.length > 0);
  const fault = useRecording()?.commands.find(({ command }) => isFault(kindOf(command)));
  const offer = (label: string | undefined, change: Micros | string) => (
    <Button onClick={() => void player.whatIf(change)}>{label}</Button>
  );
  return (
    <>
      {isLost && branchNames.includes("fence") ? offer(strings.addFence, "fence") : null}
      {hasDisabledRules && branchNames.includes("kept") ? offer(strings.keepRule, "kept") : null}
      {fault === undefined ? null : offer(strings.actions[kindOf(fault.command)][1], fault.at)}
    </>
  );
}
