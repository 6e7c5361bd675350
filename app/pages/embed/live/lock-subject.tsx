import { useRunState } from "../../../playback/live/use.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { LockHeadline } from "../../../views/live/lock/headline.tsx";
import { LockStage } from "../../../views/live/lock/stage.tsx";
import css from "./running.module.css";

const LockPicker = lazyPanel(async () => ({
  default: (await import("../../../views/live/lock/picker.tsx")).LockPicker,
}));

export default function LockSubject() {
  // A reader who has left the whole stack through its picker needs the picker to return.
  const hasPicker = useRunState(({ isStack, spec }) => isStack === false && spec.config.lab?.source === undefined);
  return (
    <>
      <LockHeadline />
      {hasPicker && (
        <div data-control="">
          <LockPicker isShort />
        </div>
      )}
      <div className={css["subject"]}>
        <LockStage />
      </div>
    </>
  );
}
