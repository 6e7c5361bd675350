import { useState } from "react";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { leaderKind, leaderOrPrimary, suggestsCrash } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import css from "./stage.module.css";

const PartitionDialog = lazyPanel(() => import("./partition-dialog.tsx"));

export default function StageTools() {
  const text = useText();
  const player = usePlayer();
  const kind = useView(leaderKind);
  const primaryId = useView(leaderOrPrimary);
  const isSuggested = useView(suggestsCrash);
  const whole = useView((view) => view.cuts.size === 0);
  const [splitting, setSplitting] = useState(false);
  return (
    <div className={css["tools"]} role="group" aria-label={text("stage.tools")}>
      {kind === "none" ? null : (
        <Button
          {...(isSuggested && { look: "solid" })}
          disabled={primaryId === null}
          aria-keyshortcuts="L"
          onClick={() => (primaryId === null ? undefined : void player.dispatch({ type: "crash", process: primaryId }))}
        >
          {text(`stage.crash-${kind}`)}
        </Button>
      )}
      <Button onClick={() => setSplitting(true)}>{text("stage.partition")}</Button>
      {whole ? null : (
        <Button aria-keyshortcuts="H" onClick={() => void player.dispatch({ type: "heal" })}>
          {text("stage.heal")}
        </Button>
      )}
      {splitting ? <PartitionDialog onClose={() => setSplitting(false)} /> : null}
    </div>
  );
}
