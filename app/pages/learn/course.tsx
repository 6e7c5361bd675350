/** The course on the page Learn. `search/course.ts` adds the reader's progress. */
import { present } from "../../../engine/index.ts";
import { CHAPTERS, type CourseStep, ESSENTIALS, type StoryOutcome } from "../../../engine/api/catalogue.ts";
import { lengthOf, pathOfStep, timeScaleOf } from "../../../engine/api/replay.ts";
import { END_CARD_PATH } from "../../shared/next-step.ts";
import { ChallengeMark } from "../../shared/ui/challenge-mark.tsx";
import { CHAPTER_PICTURES, StackPicture } from "./chapter-pictures.tsx";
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

type Step = Props["steps"][number];
type ChapterName = (typeof CHAPTERS)[number];

const linkTo = (step: Step): string => ("story" in step ? pageOf(step.story) : `../${pathOfStep(step.id)}`);
const anchorOf = (name: ChapterName): string => `course-${name}`;

/** It names the first step, until the script moves it on. */
export function NextStep({ steps }: Props) {
  const first = present(steps[0], "a step");
  return (
    <a className="continue" href={linkTo(first)}>
      <span className="button">
        <span data-swap>
          <Bilingual render={({ start }) => start} />
        </span>
        <span data-swap hidden>
          <Bilingual render={({ resume }) => resume} />
        </span>
      </span>{" "}
      <b data-slot="title">
        <Name step={first} />
      </b>{" "}
      <small>
        <Bilingual render={({ step }) => step(<span data-slot="number">1</span>, steps.length)} />
      </small>
      <StackPicture />
    </a>
  );
}

export function Essentials({ steps }: Props) {
  const path = steps.flatMap((step) => ("story" in step && ESSENTIALS.includes(step.id) ? step : []));
  const minutes = Math.ceil(path.reduce((sum, { story }) => sum + playingSeconds(story), 0) / 60);
  return (
    <section className="essentials" aria-labelledby="essentials">
      <div>
        <h2 id="essentials">
          <Bilingual render={({ essentials }) => essentials} />
        </h2>
        <p>
          <Bilingual render={({ playingTime }) => playingTime(minutes)} />
        </p>
        <p>
          <Bilingual render={({ doneOf }) => doneOf(<span data-slot="essentials-done">0</span>, path.length)} />
        </p>
        <a href={`../${END_CARD_PATH}`}>
          <Bilingual render={({ summary }) => summary} />
        </a>
      </div>
      <ol>
        {path.map((step, i) => (
          <li key={step.id} data-step={step.id}>
            <a href={linkTo(step)}>
              <Title step={step} number={i + 1} />
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** With all its chapters, and every turn answered at once. */
const playingSeconds = ({ chapters, script }: StoryOutcome): number =>
  chapters.reduce((sum, chapter) => sum + lengthOf(timeScaleOf(chapter, script.speed, { asks: true })), 0);

export function Chapters({ steps }: Props) {
  return (
    <section className="chapters" aria-labelledby="course">
      <h2 id="course" className="sr-only">
        <Bilingual render={({ course }) => course} />
      </h2>
      {CHAPTERS.map((name) => (
        <ChapterCard key={name} name={name} steps={steps} />
      ))}
    </section>
  );
}

function ChapterCard({ name, steps: all }: Props & { readonly name: ChapterName }) {
  const steps = all.filter(({ chapter }) => chapter === name);
  return (
    <div className="chapter" data-chapter={name}>
      {CHAPTER_PICTURES[name]}
      <h3>
        <Bilingual render={({ chapters }) => chapters[name][0]} />
      </h3>
      <p className="term">
        <Bilingual render={({ chapters }) => chapters[name][1]} />
      </p>
      <p className="bar" aria-hidden>
        {steps.map(({ id }) => (
          <i key={id} data-step={id} />
        ))}
      </p>
      <a className="all-steps" href={`#${anchorOf(name)}`}>
        <Bilingual render={({ allSteps }) => allSteps(steps.length)} />
      </a>
    </div>
  );
}

/** With JavaScript, the URL's fragment chooses one of these grids, which then replaces the first screen. */
export function Course({ steps }: Props) {
  return (
    <div className="course">
      {CHAPTERS.map((name) => (
        <section key={name} id={anchorOf(name)}>
          <div className="tabs">
            {CHAPTERS.map((other) => {
              const title = <Bilingual render={({ chapters }) => chapters[other][0]} />;
              return other === name ? (
                <h2 key={other}>{title}</h2>
              ) : (
                <a key={other} href={`#${anchorOf(other)}`}>
                  {title}
                </a>
              );
            })}
          </div>
          <ol>{steps.map((step, i) => step.chapter === name && <Tile key={step.id} step={step} number={i + 1} />)}</ol>
        </section>
      ))}
    </div>
  );
}

function Tile({ step, number }: { readonly step: Step; readonly number: number }) {
  const poster = (theme: string): string => `../story/${step.id}/poster.en.${theme}.svg`;
  return (
    <li data-step={step.id} value={number}>
      <a href={linkTo(step)}>
        {"story" in step ? (
          <picture>
            <source media="(prefers-color-scheme: dark)" srcSet={poster("dark")} />
            <img src={poster("light")} alt="" loading="lazy" width={800} height={420} />
          </picture>
        ) : (
          <Kind kind={step.kind} />
        )}
        <Title {...{ step, number }} />
        <small className="here">
          <Bilingual render={({ here }) => here} />
        </small>
      </a>
    </li>
  );
}

function Kind({ kind }: { readonly kind: Exclude<Step, { story: unknown }>["kind"] }) {
  return (
    <span className="kind">
      <ChallengeMark kind={kind} />
      <Bilingual render={({ kinds }) => kinds[kind]} />
    </span>
  );
}

function Title({ step, number }: { readonly step: Step; readonly number: number }) {
  return (
    <>
      <span className="number">{number}</span>{" "}
      <span className="name">
        <Name step={step} />
      </span>{" "}
      <span className="done ending" data-tone="well">
        <span className="sr-only">
          <Bilingual render={({ done }) => done} />
        </span>
      </span>
    </>
  );
}

/** A title keeps its parenthesis only in the search. */
function Name({ step }: { readonly step: Step }) {
  return (
    <Bilingual
      render={(strings) =>
        ("story" in step ? headingOf(step.story, strings) : strings.of(step.title)).replace(
          /\s*[(（][^()（）]*[)）]$/,
          "",
        )
      }
    />
  );
}

export function Progress({ steps }: Props) {
  return (
    <details className="progress">
      <summary>
        <Bilingual render={({ doneOf }) => doneOf(<span data-slot="done">0</span>, steps.length)} />
      </summary>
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
      <p role="status">
        {(["imported", "no-steps", "not-progress", "not-unicode", "no-storage"] as const).map((result) => (
          <span key={result} data-result={result} hidden>
            <Bilingual render={({ progressResults }) => progressResults[result]} />
          </span>
        ))}
      </p>
    </details>
  );
}
