/** The log grid of a live run. It shows a window of the indexes, and describes the entry under the cursor. */
import { use } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { leaderId } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Range } from "../../../shared/ui/field.tsx";
import { usePalette } from "../../../shared/ui/palette.ts";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { InvariantStatus } from "../panels/invariant-status.tsx";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { LogGrid, LogLegend } from "../../stage/log/log-grid.tsx";
import { useAskWhy, WhyButton } from "../../why-button/why-button.tsx";
import { describeEntry } from "./log-entries.ts";
import { describeUncommitted } from "./uncommitted.ts";
import { LogTable } from "./log-table.tsx";
import css from "./log.module.css";
import { logRows } from "../../stage/log/rows.ts";
import { RAFT_MESSAGES } from "./messages.ts";
import { useLogWindow } from "./use-log-window.ts";

/** With more members than this, rows may shrink to one line. */
const ROOMY_MAX = 6;
/** In pixels at a 16 px root font. */
const NARROW_BELOW = 480;
/** With at least this many columns, the last ones stay free for the rows' notes. */
const SPARE_FROM = 5;

const flag = (on: boolean): "" | undefined => (on ? "" : undefined);

/** The number of indexes that fit a width in pixels at a 16 px root font. */
function columnsFor(width: number): number {
  const [fixed, cell] = width < NARROW_BELOW ? [176, 46] : [280, 60];
  return Math.max(2, Math.floor((width - fixed) / cell));
}

export function LiveLog() {
  const language = useLanguage();
  const messages = useMessages(RAFT_MESSAGES);
  const showPanel = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const askWhy = useAskWhy();
  const view = useThrottledView();
  const { scale } = usePalette();
  const [box, size] = useSize();
  const leader = leaderId(view);
  const width = (size?.width ?? 800) / scale;
  const isNarrow = width < NARROW_BELOW;
  const isDense = view.memberIds.length > ROOMY_MAX;
  const columns = columnsFor(width);
  // A note in a one-line row needs two short columns.
  const shown = columns < SPARE_FROM ? columns : columns - (isDense ? 2 : 1);
  // A finger cannot hover, so a tap only describes the entry.
  const { first, last, restart, cursor, entry, setCursor, gridProps, range } = useLogWindow(
    view,
    shown,
    (chosen, byTouch) => byTouch || askWhy({ about: "entry", ...chosen }),
  );
  const rows = logRows(view, language, first, restart);
  const indexes = Array.from({ length: columns }, (_, i) => first + i);
  const fields = isNarrow ? ["match", "next"] : ["matchIndex", "nextIndex"];
  const question = entry && ({ about: "entry", ...entry } as const);

  return (
    <div className={css["log"]} onPointerLeave={({ pointerType }) => pointerType === "mouse" && setCursor(null)}>
      <div ref={box} className={css["grid"]} data-dense={flag(isDense)} data-narrow={flag(isNarrow)} {...gridProps}>
        <p className={css["seenBy"]}>{leader === null ? messages.noLeader : messages.seenBy(leader)}</p>
        <LogGrid label={messages.log} model={{ first, columns, fields, rows }} cursor={cursor} onPoint={setCursor} />
      </div>
      <div className={css["status"]}>
        <p aria-live={cursor === null ? "off" : "polite"}>
          {cursor !== null
            ? describeEntry(language, view, cursor.id, cursor.index)
            : last === 0
              ? messages.logEmpty
              : describeUncommitted(language, view, indexes)}{" "}
          {question === null ? null : <WhyButton question={question} />}
        </p>
        {range && <Range {...range} />}
        <LogTable />
      </div>
      <LogLegend>
        {hasDrawers ? (
          <Button look="quiet" onClick={() => showPanel("rules")}>
            <InvariantStatus />
          </Button>
        ) : (
          <InvariantStatus />
        )}
      </LogLegend>
    </div>
  );
}
