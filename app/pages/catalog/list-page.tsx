/** The catalogue at `stories/`. `browser/results.ts` fills the search results with copies of its rows. */
import { SECOND } from "../../../engine/index.ts";
import type { CaseOutcome, RunOutcome } from "../../../engine/outcomes.ts";
import { axisFor } from "./axis.ts";
import { isCase, isStory, toneOf } from "./entry.ts";
import { Bilingual } from "./messages.tsx";
import { Row } from "./rows.tsx";
import { FirstStory, StoryGroups } from "./story-cards.tsx";
import { Axis, Legend } from "./thumbnail.tsx";

export function ListPage({ outcomes }: { readonly outcomes: readonly RunOutcome[] }) {
  const [stories, cases] = [outcomes.filter(isStory), outcomes.filter(isCase)];
  const [first, ...others] = stories;
  return (
    <main className="list">
      <h1 className="sr-only">
        <Bilingual render={({ view }) => view.stories} />
      </h1>
      {first !== undefined && <FirstStory story={first} />}
      <Search />
      <ResultCount stories={stories.length} cases={cases.length} />
      <div className="results">
        <Legend of={outcomes} />
        <Axis axis={SECOND} />
        <ul className="rows" />
      </div>
      <StoryGroups stories={others} />
      <section className="own" id="own-program">
        <h2>
          <Bilingual render={({ own }) => own} />
        </h2>
        <p>
          <Bilingual render={({ ownHow }) => ownHow} />
        </p>
        <code>npx --no-install lockstep --gateway</code>
      </section>
      <ul hidden>
        {stories.map((story) => (
          <Row key={story.id} outcome={story} axis={story.endsAt} />
        ))}
      </ul>
      <section className="cases">
        <h2>
          <Bilingual render={(strings) => strings.cases(cases.length)} />
          <small>
            <Bilingual render={({ casesAbout }) => casesAbout} />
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
      <label htmlFor="q">
        <Bilingual render={({ search }) => search} />
      </label>
      <input id="q" type="search" autoComplete="off" autoCapitalize="none" spellCheck={false} aria-keyshortcuts="/" />
      <p>
        <Bilingual
          render={({ examples }) =>
            examples.map((q) => (
              <a key={q} href={`?q=${encodeURIComponent(q)}`}>
                {q}
              </a>
            ))
          }
        />
      </p>
      <p>
        <a href="../compare/">
          <Bilingual render={({ sandbox }) => sandbox.text("lab.compare.all")} />
        </a>
        <a href="#own-program">
          <Bilingual render={({ own }) => own} />
        </a>
      </p>
    </div>
  );
}

function ResultCount({ stories, cases }: { readonly stories: number; readonly cases: number }) {
  return (
    <div className="tally">
      <div role="status">
        <h2>
          <Bilingual render={({ found }) => found} />
          <span data-count="all" /> <small>/ {stories + cases}</small>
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
