/** A story or a case as one row of a list: words, picture, ending. */
import type { Micros } from "../../../engine/index.ts";
import type { Ending, Outcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { endingWords, headingOf, isCase, minutesOf, moreOf, subtitleOf, textOf, toneOf } from "./entry.ts";
import { RunPicture } from "./picture.tsx";
import { Both, CHINESE, ENGLISH } from "./words.tsx";

/** From the list. */
export const pageOf = ({ id }: Outcome): string => `../story/${encodeURIComponent(id)}/`;

export function Row({ outcome, axis }: { readonly outcome: Outcome; readonly axis: Micros }) {
  const { id, endsAt, program, subject } = outcome;
  const more = isCase(outcome) ? [] : [ENGLISH, CHINESE].flatMap((words) => moreOf(outcome, words));
  return (
    <li
      className="row"
      data-id={id}
      data-span={endsAt}
      data-more={[subject, ...Object.values(program ?? {}), ...more].join(" ")}
    >
      <a href={pageOf(outcome)}>
        <Both say={(words) => headingOf(outcome, words)} />
      </a>
      <p className="term">
        <Both say={(words) => subtitleOf(outcome, words)} />
      </p>
      <p className="text">
        <Both say={(words) => textOf(outcome, words)} />
      </p>
      <RunPicture outcome={outcome} axis={axis} />
      {isCase(outcome) ? (
        <Verdict ending={outcome.ending} />
      ) : (
        <p className="ending">
          <Both say={({ story }) => story} />
          <small>
            <Length story={outcome} />
          </small>
        </p>
      )}
    </li>
  );
}

export function Verdict({ ending }: { readonly ending: Ending }) {
  return (
    <p className="ending" data-tone={toneOf(ending)}>
      <Both say={(words) => endingWords(ending, words).verdict} />
      {endingWords(ending, ENGLISH).more !== "" && (
        <small>
          <Both say={(words) => endingWords(ending, words).more} />
        </small>
      )}
    </p>
  );
}

export function Length({ story }: { readonly story: StoryOutcome }) {
  return (
    <>
      <Both say={({ minutes }) => minutes(minutesOf(story))} />
      {story.script.scenes.some(({ turn }) => turn !== undefined) && (
        <mark>
          <Both say={({ view }) => view.yourTurn} />
        </mark>
      )}
    </>
  );
}
