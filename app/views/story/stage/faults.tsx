import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import page from "../page.module.css";
import { useStoryStrings } from "../strings.ts";
import { buttonsAt } from "./actions.ts";
import css from "./stage.module.css";

/** The fault buttons. They are keyed by position, so the focus stays when a label changes. */
export function FaultButtons({ open }: { readonly open: boolean }) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { replay, at } = useReplayFrame();
  const faults = buttonsAt(strings, player.story.script, replay, at, open);
  return (
    <div className={css["faults"]} data-aside="faults">
      {faults.map(([label, command], place) => (
        <button
          key={place}
          type="button"
          className={page["button"]}
          aria-disabled={!command}
          onClick={() => void (command && player.dispatch(command))}
        >
          {label}
        </button>
      ))}
      <small>{strings.clickServer}</small>
    </div>
  );
}
