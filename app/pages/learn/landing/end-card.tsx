/** The page after the last essential lesson: a summary, and the ways to go on. */
import type { ReactNode } from "react";
import { courseOf, ESSENTIALS, type StoryOutcome } from "../../../../engine/api/catalogue.ts";
import { pathOfStep } from "../../../../engine/api/replay.ts";
import { END_CARD_PATH } from "../../../shared/next-step.ts";
import type { Page } from "../compare/compare-pages.tsx";
import { Bilingual } from "../messages.tsx";
import { END_CARD_MESSAGES as MESSAGES } from "./end-card-messages.tsx";

const BASICS = ["tour", "first-election", "log-replication", "revisions", "lease", "watch"] as const;
const LOCKS = ["fair-lock", "transaction-lock", "zookeeper-lock", "setnx-lock"] as const;
const POINTS = ["same-fault", "fencing"] as const;
const DOORS = ["which-lock", "is-my-lock-safe"] as const;

const said = (pick: (messages: typeof MESSAGES.en) => ReactNode): ReactNode => (
  <Bilingual render={({ sandbox }) => pick(MESSAGES[sandbox.lang])} />
);

export function endCardPage(stories: readonly StoryOutcome[]): Page {
  const next = courseOf(stories)[ESSENTIALS.length];
  return {
    path: `/${END_CARD_PATH}`,
    root: "../../",
    title: ({ sandbox }) => MESSAGES[sandbox.lang].title,
    description: MESSAGES.en.about,
    main: (
      <main className="single guide end-card">
        <h1>{said(({ title }) => title)}</h1>
        <p data-score="" hidden>
          {said(({ score }) => score(<b data-slot="right" />, <b data-slot="answered" />, ESSENTIALS.length))}
        </p>
        <Summary stories={stories} />
        <p className="ways">
          {next && "story" in next && (
            <a className="button" href={`../../${pathOfStep(next.id)}`}>
              <Bilingual render={({ of, sandbox }) => MESSAGES[sandbox.lang].next + of(next.story.script.topic)} />
            </a>
          )}
          <a href="../../">{said(({ play }) => play)}</a>
          {DOORS.map((door) => (
            <a key={door} href={`../${door}/`}>
              <Bilingual render={({ doors }) => doors[door][0]} />
            </a>
          ))}
          <a href="../">{said(({ overview }) => overview)}</a>
        </p>
      </main>
    ),
  };
}

function Summary({ stories }: { readonly stories: readonly StoryOutcome[] }) {
  const card = (id: (typeof BASICS | typeof LOCKS | typeof POINTS)[number], content: ReactNode): ReactNode => (
    <section key={id}>
      <h2>
        <a href={`../../${pathOfStep(id)}`}>{said((messages) => messages[id].name)}</a>
      </h2>
      {content}
      {stories.map((story) => story.id === id && <PredictionResult key={id} story={story} />)}
    </section>
  );
  const point = (id: (typeof BASICS | typeof POINTS)[number]): ReactNode =>
    card(id, <p>{said((messages) => messages[id].text)}</p>);
  const lock = (id: (typeof LOCKS)[number]): ReactNode =>
    card(
      id,
      (["holder", "death"] as const).map((part) => (
        <p key={part}>
          <small>{said((messages) => messages[part])}</small> {said((messages) => messages[id][part])}
        </p>
      )),
    );
  return (
    <>
      <div className="recap basics">{BASICS.map(point)}</div>
      <div className="recap">{LOCKS.map(lock)}</div>
      <div className="recap">{POINTS.map(point)}</div>
    </>
  );
}

/** `search/predictions.ts` shows the one result that applies. The link opens the scene on which the question is asked. */
function PredictionResult({ story: { id, script } }: { readonly story: StoryOutcome }) {
  const index = script.scenes.findIndex(({ ask }) => ask !== undefined);
  const question = script.scenes[index]?.ask?.question;
  if (question === undefined) return null;
  return (
    <p className="prediction" data-lesson={id}>
      <span data-result="right" hidden>
        {said(({ right }) => right)}
      </span>
      {(["missed", "open"] as const).map((result) => (
        <span key={result} data-result={result} hidden>
          {said((messages) => messages[result])}
          <a href={`../../${pathOfStep(id)}&scene=${index}`}>
            <Bilingual render={({ of }) => of(question)} />
          </a>
        </span>
      ))}
    </p>
  );
}
