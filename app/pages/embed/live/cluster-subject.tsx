import { useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import { runsRaft } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Ring } from "../../../views/live/cluster/ring.tsx";
import { RAFT_MESSAGES } from "../../../views/live/raft/messages.ts";
import { RaftHeadline, RaftSubject } from "../../../views/live/raft/raft-view.tsx";
import css from "./running.module.css";

/** The ring beside the log. A narrow frame has room for one of them, and a button that switches. */
export function ClusterSubject() {
  const messages = useMessages(RAFT_MESSAGES);
  const hasLog = useView(runsRaft);
  const [showsLog, setShowsLog] = useState(false);
  return (
    <div className={css["cluster"]} data-shows={hasLog ? (showsLog ? "log" : "ring") : undefined}>
      <RaftHeadline />
      <div className={css["ring"]}>
        <Ring />
      </div>
      <div className={css["buttons"]}>
        {hasLog ? (
          <Button aria-pressed={showsLog} onClick={() => setShowsLog(!showsLog)}>
            {messages.log}
          </Button>
        ) : null}
      </div>
      {hasLog ? (
        <div className={css["subject"]}>
          <RaftSubject />
        </div>
      ) : null}
    </div>
  );
}
