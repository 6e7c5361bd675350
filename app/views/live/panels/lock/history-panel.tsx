/** The history of a lock run: its story, past overlaps, the latest writes, and totals. */
import { memo } from "react";
import { clientName, type LabView } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { writtenStory } from "../../../../playback/store/selectors.ts";
import { useThrottledPart } from "../../../../playback/live/use-throttled.ts";
import { LAB_MESSAGES } from "../lab/messages.ts";
import css from "./lock.module.css";
import { Writes } from "./writes.tsx";

export default function HistoryPanel() {
  const lab = useThrottledPart((view) => view.lab);
  if (lab === null) return null;
  return (
    <div className={css["panel"]}>
      <StoryDescription />
      <PastOverlaps overlaps={lab.overlaps} lab={lab.lab} />
      {lab.resource === null ? null : <Writes resource={lab.resource} />}
      <Totals lab={lab} />
    </div>
  );
}

function StoryDescription() {
  const { find } = useLanguage();
  const story = useRunState(writtenStory);
  const title = find(`labstory.${story}`);
  // A link may name a story that no longer exists.
  return title === null ? null : (
    <p className={css["story"]}>
      <b>{title}</b>
      <small>{find(`labstory.${story}.about`)}</small>
    </p>
  );
}

/** The last finished overlap for each cause, because a story is often viewed from its end. */
const PastOverlaps = memo(function PastOverlaps({ overlaps, lab }: Pick<LabView, "overlaps" | "lab">) {
  const { seconds, find } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const byReason = new Map(overlaps.map((overlap) => [overlap.why, overlap]));
  return [...byReason.values()].map((last) =>
    last.to === null ? null : (
      <p key={last.why} className={css["past"]}>
        {messages.pastOverlap(clientName(last.first), clientName(last.second), seconds(last.to - last.from, 1))}{" "}
        <small>{find(`lock.why.${last.why}.${lab}`) ?? find(`lock.why.${last.why}`) ?? ""}</small>
      </p>
    ),
  );
});

const Totals = memo(function Totals({ lab }: { readonly lab: LabView }) {
  const { seconds, number } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const totals: readonly (readonly [string, string])[] = [
    [messages.totalNotifications, number(lab.notifications)],
    [messages.totalWithoutHolder, seconds(lab.withoutHolder, 1)],
    [messages.totalOverlaps, number(lab.overlaps.length)],
    [messages.totalOutOfTurn, number(lab.outOfTurn)],
    [messages.totalMessages, number(lab.messages)],
  ];
  return (
    <dl className={css["totals"]}>
      {totals.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
});
