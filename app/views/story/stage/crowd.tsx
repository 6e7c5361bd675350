/** A story's crowd of clients, with its totals. A tile lights up when its client is notified. */
import { clientName } from "../../../../engine/index.ts";
import { playbackTimeAt, servedBy, valueAt, wakeUpsAt } from "../../../../engine/api/replay.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { tileStateOf } from "../../stage/lock/tile-state.ts";
import { Tiles } from "../../stage/lock/tiles.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { cardText } from "./card-text.ts";
import css from "./crowd.module.css";
import { fileAt } from "./file-state.ts";
import { isEverHighlighted } from "./highlight.ts";
import { useHighlight } from "./use-highlight.ts";
import { useLabels } from "./use-labels.ts";

const MESSAGES = defineMessages({
  en: {
    wakeUps: "wake-ups",
    served: "have had the lock",
    legend: "Under each name: how often it was woken.",
  },
  zh: {
    wakeUps: "次唤醒",
    served: "个拿到过锁",
    legend: "名字下方是它被唤醒的次数。",
  },
});

/** In playback time. Faster notifications merge into a steady light, so nothing flashes. */
const LIT_SECONDS = 2.5;

export function Crowd() {
  const strings = useStoryStrings();
  const messages = useMessages(MESSAGES);
  const { replay, at, timeScale, playbackTime, chapter } = useReplayFrame();
  const highlighted = useHighlight();
  const labels = useLabels();
  const tiles = replay.programs.map(({ id, samples, notifiedAt }) => {
    const sample = valueAt(samples, at);
    const wokenAt = notifiedAt.findLast((one) => one <= at);
    const count = wakeUpsAt(replay, at, id);
    const isLit = wokenAt !== undefined && playbackTime - playbackTimeAt(timeScale, wokenAt) < LIT_SECONDS;
    const label = labels[clientName(id)];
    const description = [
      ...(label ? [`${label}:`] : []),
      ...cardText(strings, { ...sample, id }, replay, at),
      strings.lab.woken(count),
    ].join(" ");
    return { id, state: tileStateOf(sample, isLit), description, count, highlighted: highlighted(clientName(id)) };
  });
  const { last } = fileAt(replay, at);
  return (
    <div className={css["crowd"]}>
      <Tiles tiles={tiles} label={strings.lab.programs(tiles.length)} className={css["tiles"]} />
      <p>
        <span>
          <b>{wakeUpsAt(replay, at).toLocaleString("en")}</b> {messages.wakeUps}
        </span>
        <span>
          <b>{servedBy(replay, at).length}</b> {messages.served}
        </span>
        <small>{messages.legend}</small>
        {isEverHighlighted(chapter.scenes, "file") ? (
          <small data-highlighted={highlighted("file")}>
            {labels["file"] ?? strings.file}:{" "}
            <strong>{last ? strings.update(clientName(last.client)) : strings.empty}</strong>
          </small>
        ) : null}
      </p>
    </div>
  );
}
