import { useRunState } from "../../../playback/live/use.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { LockHeadline } from "../../../views/live/plain/lock-headline.tsx";
import type { FrameProps } from "../../../views/live/stack/frame/headline-row.tsx";
import { LockStage } from "../../../views/live/lock/stage.tsx";
import { useStopWhenOver } from "../../../views/live/lock/use-stop-when-over.ts";
import css from "./stage.module.css";

const LockPicker = lazyPanel(async () => ({
  default: (await import("../../../views/live/lock/picker.tsx")).LockPicker,
}));

export default function LockSubject(frame: FrameProps) {
  useStopWhenOver();
  // A reader who has left the whole stack through its picker needs the picker to return.
  const hasPicker = useRunState(({ isStack, spec }) => isStack === false && spec.config.lab?.source === undefined);
  return (
    <>
      <LockHeadline {...frame} />
      {hasPicker && (
        <div data-control="" inert={!frame.canAct}>
          <LockPicker isShort />
        </div>
      )}
      <div className={css["subject"]} inert={!frame.canAct}>
        <LockStage />
      </div>
    </>
  );
}
