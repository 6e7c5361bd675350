import { clientName, type Micros, type ProcessId } from "../../../../engine/index.ts";
import { CARDS_MAX, programsAt, type Replay, valueAt } from "../../../../engine/replay.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./stage.module.css";

/** The front of the queue with its ordering numbers, if the story has a label for them. */
export function Queue() {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const { order: orderLabel, detail } = useReplayPlayback().story.script.staging ?? {};
  if (orderLabel === undefined) return null;
  const queue = programsAt(replay, at)
    .flatMap(({ id, order }) => (order === undefined ? [] : { id, order }))
    .sort((a, b) => a.order - b.order);
  const keys = detail === "key-names" ? keysAt(replay, at) : null;
  return (
    <ol className={css["queue"]} aria-label={strings.lab.line} data-keys={keys === null ? undefined : ""}>
      {queue.slice(0, CARDS_MAX).map(({ id, order }) => (
        <li key={id}>
          <b>{clientName(id)}</b> {strings.of(orderLabel)} {order}
          {keys?.has(id) ? <KeyName name={keys.get(id) ?? ""} /> : null}
        </li>
      ))}
      {queue.length > CARDS_MAX ? <li data-more="">+{queue.length - CARDS_MAX}</li> : null}
    </ol>
  );
}

/** The key that each client has chosen for itself. */
function keysAt({ programs }: Replay, at: Micros): Map<ProcessId, string> {
  return new Map(
    programs.flatMap(({ id, variables }) => {
      const key = valueAt(variables, at)["key"];
      return key?.includes("/") ? [[id, key] as const] : [];
    }),
  );
}

/** The prefix that all keys share stands above the part that is this client's own. */
function KeyName({ name }: { readonly name: string }) {
  const end = name.lastIndexOf("/") + 1;
  return (
    <code>
      <span>{name.slice(0, end)}</span>
      {name.slice(end)}
    </code>
  );
}
