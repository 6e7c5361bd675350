import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { leaderKind, suggestsCrash } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { leaderCrash } from "../../stage/faults.ts";
import { FAULT_MESSAGES } from "../../stage/fault-messages.ts";
import css from "./stage.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const PartitionDialog = lazyPanel(() => import("./partition-dialog.tsx"));

export default function StageTools() {
  const messages = useMessages(TOOL_MESSAGES);
  const faultMessages = useMessages(FAULT_MESSAGES);
  const player = usePlayer();
  const kind = useView(leaderKind);
  const crash = useView(useShallow(leaderCrash));
  const isSuggested = useView(suggestsCrash);
  const whole = useView((view) => view.cuts.size === 0);
  const [splitting, setSplitting] = useState(false);
  return (
    <div className={css["tools"]} role="group" aria-label={messages.tools}>
      {kind === "none" ? null : (
        <Button
          {...(isSuggested && { look: "solid" })}
          disabled={crash === null}
          aria-keyshortcuts="L"
          onClick={() => void (crash && player.dispatch(crash))}
        >
          {faultMessages.crashOf[kind]}
        </Button>
      )}
      <Button onClick={() => setSplitting(true)}>{messages.partition}</Button>
      {whole ? null : (
        <Button aria-keyshortcuts="H" onClick={() => void player.dispatch({ type: "heal" })}>
          {messages.heal}
        </Button>
      )}
      {splitting ? <PartitionDialog onClose={() => setSplitting(false)} /> : null}
    </div>
  );
}
