/** The Lock panel: the queue, each client's believed and actual holds, and the protected resource. */
import { memo } from "react";
import { type LabView, serversLabel } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView, useRunState } from "../../../playback/live/use.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { writtenStory } from "../../../playback/store/selectors.ts";
import { useThrottled } from "../../../shared/ui/throttle.ts";
import { describeSession, SESSION_MESSAGES } from "../../session-messages.ts";
import { Gantt } from "./gantt.tsx";
import css from "./lock.module.css";
import { Queue } from "./queue.tsx";
import { Resource } from "./resource.tsx";
import sessionCss from "./sessions.module.css";

export default function LockPanel() {
  const lab = useView((view) => view.lab);
  const figures = useThrottled(lab);
  const { find } = useLanguage();
  if (lab === null) return null;
  const hasLock = find(`lock.none.${lab.lab}`) === null;
  return (
    <div className={css["panel"]}>
      <StoryDescription />
      <Past overlaps={lab.overlaps} />
      <Waiting lock={lab.lock} system={lab.lab} />
      <Sessions />
      {hasLock ? <Gantt clients={lab.clients} believed={lab.believed} held={lab.held} overlaps={lab.overlaps} /> : null}
      {lab.resource === null ? null : <Resource resource={lab.resource} />}
      <Totals lab={figures ?? lab} />
    </div>
  );
}

function StoryDescription() {
  const { find } = useLanguage();
  const story = useRunState(writtenStory);
  const title = find(`labstory.${story}`);
  // A link may name a story that no longer exists.
  return title === null ? null : (
    <p className={css["told"]}>
      <b>{title}</b>
      <small>{find(`labstory.${story}.about`)}</small>
    </p>
  );
}

/** The last finished overlap for each cause, because a story is often viewed from its end. */
const Past = memo(function Past({ overlaps }: Pick<LabView, "overlaps">) {
  const { text, seconds, find } = useLanguage();
  const byReason = new Map(overlaps.map((overlap) => [overlap.why, overlap]));
  return [...byReason.values()].map((last) =>
    last.to === null ? null : (
      <p key={last.why} className={css["past"]}>
        {text("lock.past", {
          first: letterOf(last.first),
          second: letterOf(last.second),
          span: seconds(last.to - last.from, 1),
        })}{" "}
        <small>{find(`lock.why.${last.why}`) ?? ""}</small>
      </p>
    ),
  );
});

const Waiting = memo(function Waiting({ lock, system }: { readonly lock: string; readonly system: string }) {
  const { text, find } = useLanguage();
  const { lab } = useRunState((state) => state.spec).config;
  const facts = [lab === undefined ? null : serversLabel(lab), find(`lock.ordered.${system}`)];
  return (
    <section role="group" aria-label={text("lock.queue")}>
      <h3>
        <code>{lock}</code>
        <small>{facts.filter((fact) => fact !== null).join(" · ")}</small>
      </h3>
      <Queue />
    </section>
  );
});

const Totals = memo(function Totals({ lab }: { readonly lab: LabView }) {
  const { text, seconds, number } = useLanguage();
  const figures: readonly (readonly [string, string])[] = [
    [text("lock.total.notifications"), number(lab.notifications)],
    [text("lock.total.without-holder"), seconds(lab.withoutHolder, 1)],
    [text("lock.total.overlaps"), number(lab.overlaps.length)],
    [text("lock.total.out-of-turn"), number(lab.outOfTurn)],
    [text("lock.total.messages"), number(lab.messages)],
  ];
  return (
    <dl className={css["totals"]}>
      {figures.map(([name, figure]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{figure}</dd>
        </div>
      ))}
    </dl>
  );
});

/** For session-level locks: the client that uses each session, and the client for which it took the lock. */
function Sessions() {
  const strings = useMessages(SESSION_MESSAGES);
  const sessions = useView(({ lab }) => lab?.sessions);
  if (sessions === undefined || sessions.length === 0) return null;
  return (
    <section role="group" aria-label={strings.title}>
      <h3>{strings.title}</h3>
      <ul className={sessionCss["sessions"]}>
        {sessions.map((session) => {
          const { whose, lock } = describeSession(strings, session);
          return (
            <li key={session.id} data-holds={session.takenBy.length > 0 ? "" : undefined}>
              <code>{session.id}</code> <span>{whose}</span> <b>{lock}</b> <small lang="en">{session.state}</small>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
