/** One row of the catalogue: a story's or case's description, thumbnail and verdict. */
import type { Micros } from "../../../engine/index.ts";
import type { RunOutcome, StoryEnding, StoryOutcome } from "../../../engine/api/catalogue.ts";
import { backgroundOf } from "./case-search-text.ts";
import { describeEnding, headingOf, isCase, minutesOf, extraSearchText, subtitleOf, textOf, toneOf } from "./entry.ts";
import { Bilingual, CHINESE, ENGLISH, type Translate } from "./messages.tsx";
import { RunThumbnail } from "./thumbnail.tsx";

/** Relative to `stories/` and `cases/`. */
export const pageOf = ({ id }: RunOutcome): string => `../story/${encodeURIComponent(id)}/`;

interface RowProps {
  readonly outcome: RunOutcome;
  readonly axis: Micros;
  /** Further phrases by which the search finds the row. */
  readonly aliases?: readonly string[];
}

export function Row({ outcome, axis, aliases }: RowProps) {
  const { id, endsAt, program, subject } = outcome;
  const more = isCase(outcome)
    ? backgroundOf(outcome)
    : [ENGLISH, CHINESE].flatMap((strings) => extraSearchText(outcome, strings));
  return (
    <li
      className="row"
      data-id={id}
      data-span={endsAt}
      data-weight={isCase(outcome) ? undefined : 3}
      data-aliases={aliases?.join("\n")}
      data-more={[subject, ...Object.values(program ?? {}), ...more].join(" ")}
    >
      <a href={pageOf(outcome)}>
        <Bilingual render={(strings) => headingOf(outcome, strings)} />
      </a>
      <p className="term">
        <Bilingual render={(strings) => subtitleOf(outcome, strings)} />
      </p>
      <p className="text">
        <Bilingual render={(strings) => textOf(outcome, strings)} />
      </p>
      <RunThumbnail outcome={outcome} axis={axis} />
      {isCase(outcome) ? (
        <Verdict ending={outcome.ending} />
      ) : (
        <p className="ending">
          <Bilingual render={({ story }) => story} />
          <small>
            <Length story={outcome} />
          </small>
        </p>
      )}
    </li>
  );
}

/** A page of the site that is no run, as a result of the search. */
export interface PageEntry {
  readonly id: string;
  /** From the site's root. */
  readonly path: string;
  readonly kind: keyof typeof WEIGHTS;
  readonly title: Translate;
  readonly subtitle?: Translate;
  readonly about: Translate;
  /** Further text for the search. */
  readonly more?: string;
}

/** A story that teaches a topic comes before a challenge on it. */
const WEIGHTS = {
  guide: 3,
  comparison: 1.5,
  manual: 1.5,
  break: 1,
  fix: 1,
  answer: 2.5,
  slider: 2,
  definition: 1.5,
  term: 1,
  lock: 1.5,
  listing: 1.5,
};

export function PageRow({ page: { id, path, kind, title, subtitle, about, more } }: { readonly page: PageEntry }) {
  return (
    <li className="row" data-id={id} data-more={more} data-weight={WEIGHTS[kind]}>
      <a href={`../${path}`}>
        <Bilingual render={title} />
      </a>
      {subtitle && (
        <p className="term">
          <Bilingual render={subtitle} />
        </p>
      )}
      <p className="text">
        <Bilingual render={about} />
      </p>
      <p className="ending" data-page="">
        <Bilingual render={({ kinds }) => kinds[kind]} />
      </p>
    </li>
  );
}

export function Verdict({ ending }: { readonly ending: StoryEnding }) {
  return (
    <p className="ending" data-tone={toneOf(ending)}>
      <Bilingual render={(strings) => describeEnding(ending, strings).verdict} />
      {describeEnding(ending, ENGLISH).more !== "" && (
        <small>
          <Bilingual render={(strings) => describeEnding(ending, strings).more} />
        </small>
      )}
    </p>
  );
}

export function Length({ story }: { readonly story: StoryOutcome }) {
  return (
    <>
      <Bilingual render={({ minutes }) => minutes(minutesOf(story))} />
      {story.script.scenes.some(({ turn }) => turn !== undefined) && (
        <mark>
          <Bilingual render={({ view }) => view.yourTurn} />
        </mark>
      )}
    </>
  );
}
