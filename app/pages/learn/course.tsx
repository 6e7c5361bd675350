/** The course on the page Learn. `browser/course.ts` adds the reader's progress. */
import { present } from "../../../engine/index.ts";
import { CHAPTERS, type CourseStep, type StoryOutcome } from "../../../engine/outcomes.ts";
import { pathOfStep } from "../../../engine/replay.ts";
import { ChallengeMark } from "../../shared/ui/challenge-mark.tsx";
import { headingOf } from "./entry.ts";
import { Bilingual } from "./messages.tsx";
import { type PageEntry, pageOf } from "./rows.tsx";

interface Props {
  readonly steps: readonly CourseStep<StoryOutcome>[];
}

export const challengeEntries = (steps: Props["steps"]): PageEntry[] =>
  steps.flatMap((step) =>
    "story" in step
      ? []
      : {
          id: step.id,
          path: pathOfStep(step.id),
          kind: step.kind,
          title: ({ of }) => of(step.title),
          about: ({ of }) => of(step.task),
          more: "challenge exercise 挑战 练习",
        },
  );

/** It names the first step, until the script moves it on. */
export function ContinueButton({ steps }: Props) {
  const first = present(steps[0], "a step");
  return (
    <a className="door continue" href={linkTo(first)}>
      <b>
        <span data-swap>
          <Bilingual render={({ start }) => start} />
        </span>
        <span data-swap hidden>
          <Bilingual render={({ resume }) => resume} />
        </span>
        <span data-slot="title">
          <Name step={first} />
        </span>
      </b>
      <small>
        <Bilingual render={({ step }) => step(<span data-slot="number">1</span>, steps.length)} />
      </small>
    </a>
  );
}

export function Course({ steps }: Props) {
  const stories = steps.filter((step) => "story" in step).length;
  return (
    <section className="course" aria-labelledby="course">
      <h2 id="course">
        <Bilingual render={({ course }) => course} />
        <small>
          <Bilingual render={({ courseHas }) => courseHas(stories, steps.length - stories)} />
          {" · "}
          <Bilingual render={({ doneOf }) => doneOf(<span data-slot="done">0</span>, steps.length)} />
        </small>
      </h2>
      {CHAPTERS.map((name) => (
        <Chapter key={name} name={name} steps={steps} />
      ))}
      <p className="progress">
        <button type="button" id="export-progress">
          <Bilingual render={({ exportProgress }) => exportProgress} />
        </button>
        <button type="button" id="import-progress">
          <Bilingual render={({ importProgress }) => importProgress} />
        </button>
        <input type="file" accept=".json" hidden />
        <a href="../?challenge">
          <Bilingual render={({ ownChallenge }) => ownChallenge} />
        </a>
        <span role="status">
          {(["imported", "not-progress", "no-storage"] as const).map((result) => (
            <span key={result} data-result={result} hidden>
              <Bilingual render={({ progressResults }) => progressResults[result]} />
            </span>
          ))}
        </span>
      </p>
    </section>
  );
}

function Name({ step }: { readonly step: Props["steps"][number] }) {
  if ("story" in step) return <Bilingual render={(strings) => headingOf(step.story, strings)} />;
  return (
    <>
      <b>
        <Bilingual render={({ kinds }) => kinds[step.kind]} />
      </b>{" "}
      <Bilingual render={({ of }) => of(step.title)} />
    </>
  );
}

const linkTo = (step: Props["steps"][number]): string =>
  "story" in step ? pageOf(step.story) : `../${pathOfStep(step.id)}`;

function Chapter({ name, steps: all }: Props & { readonly name: (typeof CHAPTERS)[number] }) {
  const steps = all.filter(({ chapter }) => chapter === name);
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
        {steps.map((step) => (
          <li key={step.id} data-step={step.id} data-kind={"story" in step ? undefined : step.kind}>
            <a href={linkTo(step)}>
              <span className="number">{all.indexOf(step) + 1}</span>
              {"story" in step ? <span className="mark play" /> : <ChallengeMark kind={step.kind} />}
              <span className="name">
                <Name step={step} />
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
