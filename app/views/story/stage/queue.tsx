import { clientName } from "../../../../engine/index.ts";
import { CARDS_MAX, programsAt } from "../../../../engine/api/replay.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./stage.module.css";

/** The front of the queue with its ordering numbers, if the story has a label for them. */
export function Queue() {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const { order: orderLabel } = useReplayPlayback().story.script.staging ?? {};
  if (orderLabel === undefined) return null;
  const queue = programsAt(replay, at)
    .flatMap(({ id, order }) => (order === undefined ? [] : { id, order }))
    .sort((a, b) => a.order - b.order);
  return (
    <ol className={css["queue"]} aria-label={strings.lab.line}>
      {queue.slice(0, CARDS_MAX).map(({ id, order }) => (
        <li key={id}>
          <b>{clientName(id)}</b> {strings.of(orderLabel)} {order}
        </li>
      ))}
      {queue.length > CARDS_MAX ? <li data-more="">+{queue.length - CARDS_MAX}</li> : null}
    </ol>
  );
}
