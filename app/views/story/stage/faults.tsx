import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import page from "../page.module.css";
import { useWords } from "../strings.ts";
import { buttonsAt } from "./actions.ts";
import css from "./stage.module.css";

/** What can be done, as real buttons. Each keeps its place, and with it the focus. */
export function Faults({ open }: { readonly open: boolean }) {
  const words = useWords();
  const player = useReplayPlayback();
  const { replay, at } = useReplayFrame();
  const faults = buttonsAt(words, player.story.script, replay, at, open);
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
      <small>{words.clickServer}</small>
    </div>
  );
}
