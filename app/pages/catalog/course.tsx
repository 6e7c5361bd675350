/** The course on the page Learn. `browser/course.ts` adds the reader's progress. */
import { present } from "../../../engine/index.ts";
import { CHAPTERS, type StoryOutcome } from "../../../engine/outcomes.ts";
import { headingOf } from "./entry.ts";
import { Bilingual } from "./messages.tsx";
import { pageOf } from "./rows.tsx";

interface Props {
  /** In the order of the course. */
  readonly stories: readonly StoryOutcome[];
}

/** It names the first step, until the script moves it on. */
export function ContinueButton({ stories }: Props) {
  const first = present(stories[0], "a story");
  return (
    <a className="door continue" href={pageOf(first)}>
      <b>
        <span data-swap>
          <Bilingual render={({ start }) => start} />
        </span>
        <span data-swap hidden>
          <Bilingual render={({ resume }) => resume} />
        </span>
        <span data-slot="title">
          <Bilingual render={(strings) => headingOf(first, strings)} />
        </span>
      </b>
      <small>
        <Bilingual render={({ step }) => step(<span data-slot="number">1</span>, stories.length)} />
      </small>
    </a>
  );
}

export function Course({ stories }: Props) {
  return (
    <section className="course" aria-labelledby="course">
      <h2 id="course">
        <Bilingual render={({ course }) => course} />
        <small>
          <Bilingual render={({ doneOf }) => doneOf(<span data-slot="done">0</span>, stories.length)} />
        </small>
      </h2>
      {CHAPTERS.map((name) => (
        <Chapter key={name} name={name} stories={stories} />
      ))}
    </section>
  );
}

function Chapter({ name, stories }: Props & { readonly name: (typeof CHAPTERS)[number] }) {
  const steps = stories.filter(({ script }) => script.category === name);
  return (
    <div className="chapter">
      <h3>
        <span>
          <Bilingual render={({ chapters }) => chapters[name][0]} />
        </span>
        <small>
          <span data-slot="done">0</span> / {steps.length}
        </small>
      </h3>
      <p className="term">
        <Bilingual render={({ chapters }) => chapters[name][1]} />
      </p>
      <p className="bar" aria-hidden>
        {steps.map(({ id }) => (
          <i key={id} data-step={id} />
        ))}
      </p>
      <ol>
        {steps.map((story) => (
          <li key={story.id} data-step={story.id}>
            <a href={pageOf(story)}>
              <span className="number">{stories.indexOf(story) + 1}</span>
              <span className="mark play" />
              <span className="name">
                <Bilingual render={(strings) => headingOf(story, strings)} />
              </span>
              <small className="here">
                <Bilingual render={({ here }) => here} />
              </small>
              <span className="done ending" data-tone="well">
                <span className="sr-only">
                  <Bilingual render={({ done }) => done} />
                </span>
              </span>
            </a>
          </li>
        ))}
      </ol>
    </div>
  );
}
