/** Learn, at `stories/`. `browser/results.ts` fills the search results with copies of its rows. */
import { STACK_PATH } from "../../shared/url/site.ts";
import { SECOND } from "../../../engine/index.ts";
import { type CaseOutcome, courseOf, inCourseOrder, type RunOutcome } from "../../../engine/outcomes.ts";
import { axisFor } from "./axis.ts";
import { compareEntries } from "./compare/compare-pages.tsx";
import { challengeEntries, ContinueButton, Course } from "./course.tsx";
import { DOORS, doorEntries } from "./doors/door-pages.tsx";
import { headingOf, isCase, isStory, toneOf } from "./entry.ts";
import { Bilingual, CHINESE, ENGLISH } from "./messages.tsx";
import { pageOf, PageRow, Row } from "./rows.tsx";
import { Axis, Legend } from "./thumbnail.tsx";

/** Offered for a query that resembles nothing. */
const STARTING_POINTS = ["first-election", "one-put", "pause-open-write"];

export function ListPage({ outcomes }: { readonly outcomes: readonly RunOutcome[] }) {
  const [stories, cases] = [inCourseOrder(outcomes.filter(isStory)), outcomes.filter(isCase)];
  return (
    <main className="list">
      <h1>
        <Bilingual render={({ lead }) => lead} />
      </h1>
      <Search />
      <ResultCount stories={stories.length} cases={cases.length} />
      <div className="nearest">
        <h2>
          <Bilingual render={({ nearest }) => nearest} />
        </h2>
        <ul>
          {stories
            .filter(({ id }) => STARTING_POINTS.includes(id))
            .map((story) => (
              <li key={story.id} data-usual="">
                <a href={pageOf(story)}>
                  <Bilingual render={(strings) => headingOf(story, strings)} />
                </a>
              </li>
            ))}
        </ul>
      </div>
      <div className="results">
        <Legend of={outcomes} />
        <Axis axis={SECOND} />
        <ul className="rows" />
      </div>
      <div className="doors">
        <ContinueButton steps={courseOf(stories)} />
        <a className="door" href={`../${STACK_PATH}`}>
          <b>
            <Bilingual render={({ stack }) => stack[0]} />
          </b>
          <small>
            <Bilingual render={({ stack }) => stack[1]} />
          </small>
        </a>
        {DOORS.map((door) => (
          <a key={door} className="door" href={`${door}/`} id={door === "is-my-lock-safe" ? "own-program" : undefined}>
            <b>
              <Bilingual render={({ doors }) => doors[door][0]} />
            </b>
            <small>
              <Bilingual render={({ doors }) => doors[door][1]} />
            </small>
          </a>
        ))}
      </div>
      <Course steps={courseOf(stories)} />
      <ul hidden id="index">
        {stories.map((story) => (
          <Row key={story.id} outcome={story} axis={story.endsAt} />
        ))}
        {[...doorEntries(), ...compareEntries(outcomes), ...challengeEntries(courseOf(stories))].map((page) => (
          <PageRow key={page.id} page={page} />
        ))}
      </ul>
      <template>
        <PageRow page={{ id: "", path: "docs/", kind: "manual", title: () => "", about: () => "" }} />
      </template>
      <section className="cases">
        <h2>
          <Bilingual render={(strings) => strings.cases(cases.length)} />
          <small>
            <Bilingual render={({ casesAbout }) => casesAbout} />
            <a href="../compare/">
              <Bilingual render={({ sandbox }) => sandbox.text("lab.compare.all")} />
            </a>
          </small>
        </h2>
        {[...new Set(cases.map(groupOf))].map((name) => (
          <Group key={name} name={name} cases={cases.filter((one) => groupOf(one) === name)} />
        ))}
      </section>
      <p>
        <a href="../LICENSES.txt">
          <Bilingual render={({ view }) => view.licences} />
        </a>
      </p>
    </main>
  );
}

export const groupOf = ({ program, subject }: RunOutcome): string => program?.lock ?? subject;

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
        <p>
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

function Group({ name, cases }: { readonly name: string; readonly cases: readonly CaseOutcome[] }) {
  const axis = axisFor(cases.map(({ endsAt }) => endsAt));
  const key = `lab.system.${name}`;
  return (
    <details id={name}>
      <summary>
        <b>
          <Bilingual render={({ sandbox, rules }) => (name === "raft" ? rules : (sandbox.find(key) ?? name))} />
        </b>
        <span className="text">
          <Bilingual
            render={({ sandbox, rulesAbout }) => (name === "raft" ? rulesAbout : sandbox.find(`${key}.about`))}
          />
        </span>
        {(["wrong", "well"] as const).map((tone) => (
          <span key={tone} className="ending" data-tone={tone}>
            {cases.filter(({ ending }) => toneOf(ending) === tone).length}{" "}
            <small>
              <Bilingual render={({ tones }) => tones[tone]} />
            </small>
          </span>
        ))}
      </summary>
      <Legend of={cases} />
      <Axis axis={axis} />
      <ul>
        {cases.map((one) => (
          <Row key={one.id} outcome={one} axis={axis} />
        ))}
      </ul>
    </details>
  );
}
