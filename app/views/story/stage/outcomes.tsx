/** The outcomes of several runs, side by side. The table takes the picture's room, so the frame around it stays as it is. */
import { filledTable } from "../../../../engine/api/replay.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./outcomes.module.css";

export function Outcomes() {
  const { of } = useStoryStrings();
  const { staging, topic } = useReplayPlayback().story.script;
  const replay = useReplayState((state) => state.replay);
  const index = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.index);
  const { columns, rows } = filledTable(staging, index, replay);
  return (
    <div className={css["room"]} data-story-stack="">
      <div className={css["extent"]}>
        <table className={css["table"]} aria-label={of(topic)} data-outcomes="">
          <thead>
            <tr>
              <td>
                <span className="sr-only">{of(topic)}</span>
              </td>
              {columns.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ question, cells }) => (
              <tr key={question[0]}>
                <th scope="row">{of(question)}</th>
                {cells.map(({ label, isBad }, i) => (
                  <td key={columns[i]} data-bad={isBad}>
                    {of(label)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}
