/** The static pages at `story/ID/`: a case, a story's text for readers without JavaScript, and the 404 page. */
import type { ReactNode } from "react";
import { COMPARISONS } from "../../../engine/api/lock-labs.ts";
import type { CaseOutcome, RunOutcome, StoryOutcome } from "../../../engine/api/catalogue.ts";
import type { Lang } from "../../i18n/lang.ts";
import { SIGN_MESSAGES } from "../signs/messages.ts";
import { SignList } from "../signs/sign-list.tsx";
import { isLessonId, type LessonId } from "../signs/signs.ts";
import { scenesOf, termOf, textOf, titleOf } from "./entry.ts";
import { groupOf } from "./cases-page.tsx";
import { Bilingual, ENGLISH } from "./messages.tsx";
import { Verdict } from "./rows.tsx";
import { Axis, Legend, RunThumbnail, StoryThumbnail } from "./thumbnail.tsx";

/** The relative path from `story/ID/` to the site's root. */
export const UP = "../../";

export function CasePage({ outcome }: { readonly outcome: CaseOutcome }) {
  return (
    <main className="single">
      <Heading outcome={outcome} />
      <p>
        <Bilingual render={(strings) => textOf(outcome, strings)} />
      </p>
      <figure>
        <Axis axis={outcome.endsAt} />
        <RunThumbnail outcome={outcome} axis={outcome.endsAt} />
        <Legend of={[outcome]} />
        <Verdict ending={outcome.ending} />
      </figure>
      <p className="ways">
        <a className="button play" href={`${UP}?story=${encodeURIComponent(outcome.id)}`}>
          <Bilingual render={({ run }) => run} />
        </a>
        <a href={`${UP}cases/#${groupOf(outcome)}`}>
          <Bilingual render={({ alike }) => alike} />
        </a>
        {COMPARISONS.filter(({ stories }) => stories.includes(outcome.id)).map(({ id }) => (
          <a key={id} href={`${UP}compare/${id}/`}>
            <Bilingual render={({ compare, sandbox }) => compare.within + sandbox.find(`lab.compare.${id}`)} />
          </a>
        ))}
      </p>
    </main>
  );
}

export function ScenesPage({ story }: { readonly story: StoryOutcome }) {
  return (
    <main className="single">
      <Heading outcome={story} />
      <p>
        <Bilingual render={({ noScript }) => noScript} />
      </p>
      <figure>
        <StoryThumbnail story={story} />
        <Legend of={[story]} />
      </figure>
      <ol>
        {scenesOf(story).map(({ index, title, text }) => (
          <li key={index}>
            <b>
              <Bilingual render={({ of }) => of(title)} />
            </b>
            <p>
              <Bilingual render={({ of }) => of(text)} />
            </p>
          </li>
        ))}
      </ol>
      {isLessonId(story.id) && <Signs lesson={story.id} />}
    </main>
  );
}

const inBoth = (textIn: (lang: Lang) => string): ReactNode => (
  <Bilingual render={(strings) => textIn(strings === ENGLISH ? "en" : "zh-CN")} />
);

function Signs({ lesson }: { readonly lesson: LessonId }): ReactNode {
  return (
    <section className="signs">
      <h2>{inBoth((lang) => SIGN_MESSAGES[lang].title)}</h2>
      <SignList lesson={lesson} translate={inBoth} />
    </section>
  );
}

/** `search/start.ts` adapts it to the URL at which it is served. */
export function MissingPage({ root, ids }: { readonly root: string | undefined; readonly ids: readonly string[] }) {
  return (
    <main className="single missing" data-root={root} data-ids={ids.join(" ")}>
      <h1 data-swap>
        <Bilingual render={({ noPage }) => noPage} />
      </h1>
      <h1 data-swap hidden>
        <Bilingual render={({ noStory }) => noStory} />
      </h1>
      <p data-swap hidden>
        <Bilingual render={({ didYouMean }) => didYouMean} />
        <a className="meant" href={`${UP}stories/`}>
          …
        </a>
      </p>
      <p>
        <Bilingual render={({ wayOn }) => wayOn} />
      </p>
      <p className="ways">
        <a className="button" href={`${UP}stories/`}>
          <Bilingual render={({ view }) => view.stories} />
        </a>
        <a data-swap hidden href={`${UP}stories/`}>
          <Bilingual render={({ searchFor }) => searchFor} />
          <q />
        </a>
      </p>
    </main>
  );
}

function Heading({ outcome }: { readonly outcome: RunOutcome }) {
  return (
    <hgroup>
      <p className="term">
        <Bilingual render={(strings) => termOf(outcome, strings)} />
      </p>
      <h1>
        <Bilingual render={(strings) => titleOf(outcome, strings)} />
      </h1>
    </hgroup>
  );
}
