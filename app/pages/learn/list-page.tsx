/** Learn, at `stories/`. `search/results.ts` fills the search results with copies of its rows. */
import { SECOND } from "../../../engine/index.ts";
import { courseOf, inCourseOrder, type LearnInput } from "../../../engine/api/catalogue.ts";
import { CaseLinks } from "./cases-page.tsx";
import { challengeEntries, Chapters, Course, Essentials, NextStep, Progress } from "./course.tsx";
import { DOORS, doorEntries } from "./landing/pages.tsx";
import { headingOf } from "./entry.ts";
import { listingEntries, lockEntries } from "./lock-entries.ts";
import { Bilingual, CHINESE, ENGLISH } from "./messages.tsx";
import { paperEntries } from "./paper-names.ts";
import { questionEntries, Questions } from "./questions.tsx";
import { pageOf, PageRow, Row } from "./rows.tsx";
import { Sliders } from "./sliders.tsx";
import { Axis, FullLegend } from "./thumbnail.tsx";

/** Offered for a query that finds nothing. */
const STARTING_POINTS = ["first-election", "one-put", "fencing"];

/** The search loads the rows of cases, comparisons and sliders when it is first used. */
export function ListPage({ lessons, cases, sliders }: LearnInput) {
  const stories = inCourseOrder(lessons);
  const steps = courseOf(stories);
  const pages = [
    ...doorEntries(),
    ...challengeEntries(steps),
    ...questionEntries(),
    ...paperEntries(),
    ...lockEntries(),
    ...listingEntries(),
  ];
  return (
    <main className="list">
      <h1>
        <Bilingual render={({ lead }) => lead} />
      </h1>
      <Search />
      <ResultCount stories={stories.length} cases={cases.length} />
      <div className="starting-points">
        <h2>
          <Bilingual render={({ startingPoints }) => startingPoints} />
        </h2>
        <ul>
          {stories
            .filter(({ id }) => STARTING_POINTS.includes(id))
            .map((story) => (
              <li key={story.id}>
                <a href={pageOf(story)}>
                  <Bilingual render={(strings) => headingOf(story, strings)} />
                </a>
              </li>
            ))}
        </ul>
      </div>
      <div className="results">
        <FullLegend />
        <Axis axis={SECOND} />
        <ul className="rows" />
      </div>
      <NextStep steps={steps} />
      <Essentials steps={steps} />
      <Chapters steps={steps} />
      <div className="doors">
        {DOORS.map((door) => (
          <a key={door} className="door" href={`${door}/`} id={door === "is-my-lock-safe" ? "own-program" : undefined}>
            <Bilingual render={({ doors }) => doors[door][0]} />
          </a>
        ))}
        <a className="door" href="../">
          <Bilingual render={({ stack }) => stack} />
        </a>
      </div>
      <div className="further">
        <a href="#questions">
          <Bilingual render={({ counted }) => counted.questions(questionEntries().length)} />
        </a>
        <a href="#sliders">
          <Bilingual render={({ counted }) => counted.sliders(sliders.length)} />
        </a>
        <a href="../cases/">
          <Bilingual render={({ counted }) => counted.cases(cases.length)} />
        </a>
        <a href="../compare/">
          <Bilingual render={({ whichSystem }) => whichSystem} />
        </a>
        <Progress steps={steps} />
      </div>
      <Course steps={steps} />
      <ul hidden id="index">
        {stories.map((story) => (
          <Row key={story.id} outcome={story} axis={story.endsAt} />
        ))}
        {pages.map((page) => (
          <PageRow key={page.id} page={page} />
        ))}
      </ul>
      <template>
        {(["manual", "term"] as const).map((kind) => (
          <PageRow key={kind} page={{ id: kind, path: "docs/", kind, title: () => "", about: () => "" }} />
        ))}
      </template>
      <Questions />
      <Sliders sliders={sliders} />
      <CaseLinks cases={cases} />
      <p>
        <a href="../LICENSES.txt">
          <Bilingual render={({ view }) => view.licences} />
        </a>
      </p>
    </main>
  );
}

function Search() {
  return (
    <div className="search" role="search">
      <label htmlFor="q" className="sr-only">
        <Bilingual render={({ search }) => search} />
      </label>
      <input
        id="q"
        type="search"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        aria-keyshortcuts="/"
        data-en={ENGLISH.examples}
        data-zh-cn={CHINESE.examples}
      />
    </div>
  );
}

function ResultCount({ stories, cases }: { readonly stories: number; readonly cases: number }) {
  return (
    <div className="tally">
      <div role="status">
        <h2>
          <Bilingual render={({ found }) => found} />
          <span data-count="all" />
        </h2>
        <p className="gaps" hidden>
          <span data-gap="notCovered">
            <Bilingual render={({ notCovered }) => notCovered(<b key="" />)} />
          </span>
          <span data-gap="unknown">
            <Bilingual render={({ unknownWords }) => unknownWords(<b key="" />)} />
          </span>
          <span className="other-words">
            <Bilingual render={({ otherWords }) => otherWords} />
          </span>
        </p>
        <p className="no-hit">
          <Bilingual render={({ noHit }) => noHit(stories, cases)} />
        </p>
      </div>
      <fieldset>
        <legend className="sr-only">
          <Bilingual render={({ byEnding }) => byEnding} />
        </legend>
        {(["all", "wrong", "well"] as const).map((tone) => (
          <label key={tone}>
            <input type="radio" name="ending" value={tone} defaultChecked={tone === "all"} />
            <Bilingual render={({ tones }) => tones[tone]} />
            <b data-count={tone} />
          </label>
        ))}
      </fieldset>
    </div>
  );
}
