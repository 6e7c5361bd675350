/** The servers of a lock that has no picture. */
import { headlineDetails } from "../../stage/headline/cluster-text.ts";
import { requestProgress } from "../panels/scenes/request-progress.ts";
import { useMemo } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState, useView } from "../../../playback/live/use.ts";
import { inPast } from "../../../playback/store/selectors.ts";
import { runsRaft } from "../../../shared/view/facts.ts";
import { useThrottled, useThrottledView } from "../../../playback/live/use-throttled.ts";
import { useMedia } from "../../../shared/ui/use-media.ts";
import { firstPanel, lazyPanel } from "../../boundary/lazy-panel.tsx";
import { headlineSelector } from "../../stage/headline/cluster-status.ts";
import { Ring } from "../cluster/ring.tsx";
import { Headline } from "../sandbox/parts.tsx";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";
import css from "./raft.module.css";
import { TallyCard } from "./tally-card.tsx";
import { raftTitle } from "../../stage/headline/raft-title.ts";

const StageTools = firstPanel(() => import("../cluster/stage-tools.tsx"));

const Unstarted = lazyPanel(() => import("../cluster/recovery/unstarted.tsx"));

export function RaftControls() {
  const messages = useMessages(RAFT_MESSAGES);
  const isRaft = useView(runsRaft);
  const isTouch = useMedia("(pointer: coarse)");
  return (
    <>
      <RaftHeadline />
      <div className={css["ring"]}>
        <Ring />
      </div>
      {isRaft ? <VoteTally /> : null}
      <div className={css["tools"]}>
        <StageTools />
      </div>
      <p className={css["hint"]}>{isRaft ? messages[isTouch ? "touchHint" : "hint"] : messages.serverHint}</p>
    </>
  );
}

function VoteTally() {
  const view = useThrottledView();
  return <TallyCard candidacies={view.candidacies} view={view} members={[...view.members.values()]} />;
}

function RaftHeadline() {
  const language = useLanguage();
  const messages = useMessages(RAFT_MESSAGES);
  const head = useView(useMemo(() => headlineSelector(), []));
  const isPast = useRunState(inPast);
  const title = useRunState((state) => raftTitle(language, state.view, head, requestProgress(language, state)));
  const details = head.status.is === "starting" ? messages.opening : headlineDetails(language, head);
  return (
    <div className={css["headline"]}>
      <Headline title={useThrottled(title)}>
        {useThrottled(details)}
        {isPast ? ` · ${messages.rewound}` : null}
      </Headline>
      {head.absent ? <Unstarted /> : null}
    </div>
  );
}
