/** What stands at `story/ID/`: a case, a story's words for who has no JavaScript, or that there is none. */
import { COMPARISONS } from "../../../engine/lab-stories.ts";
import type { CaseOutcome, Outcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { scenesOf, termOf, textOf, titleOf } from "./entry.ts";
import { groupOf } from "./list-page.tsx";
import { Axis, Legend, RunPicture, StoryPicture } from "./picture.tsx";
import { Verdict } from "./rows.tsx";
import { Both } from "./words.tsx";

/** From there to the site's root. */
export const UP = "../../";

export function CasePage({ outcome }: { readonly outcome: CaseOutcome }) {
  return (
    <main className="single">
      <Heading outcome={outcome} />
      <p>
        <Both say={(words) => textOf(outcome, words)} />
      </p>
      <figure>
        <Axis axis={outcome.endsAt} />
        <RunPicture outcome={outcome} axis={outcome.endsAt} />
        <Legend of={[outcome]} />
        <Verdict ending={outcome.ending} />
      </figure>
      <p className="ways">
        <a className="button play" href={`${UP}?story=${encodeURIComponent(outcome.id)}`}>
          <Both say={({ run }) => run} />
        </a>
        <a href={`${UP}stories/#${groupOf(outcome)}`}>
          <Both say={({ alike }) => alike} />
        </a>
        {COMPARISONS.filter(({ stories }) => stories.includes(outcome.id)).map(({ id }) => (
          <a key={id} href={`${UP}compare/${id}/`}>
            <Both say={({ compare, sandbox }) => compare.within + sandbox.find(`lab.compare.${id}`)} />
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
        <Both say={({ noScript }) => noScript} />
      </p>
      <figure>
        <StoryPicture story={story} />
        <Legend of={[story]} />
      </figure>
      <ol>
        {scenesOf(story).map(({ index, title, words }) => (
          <li key={index}>
            <b>
              <Both say={({ of }) => of(title)} />
            </b>
            <p>
              <Both say={({ of }) => of(words)} />
            </p>
          </li>
        ))}
      </ol>
    </main>
  );
}

/** `browser/missing.ts` fits it to the address at which it is served. */
export function MissingPage({ root }: { readonly root: string | undefined }) {
  return (
    <main className="single missing" data-root={root}>
      <h1 data-swap>
        <Both say={({ noPage }) => noPage} />
      </h1>
      <h1 data-swap hidden>
        <Both say={({ noStory }) => noStory} />
      </h1>
      <p>
        <Both say={({ wayOn }) => wayOn} />
      </p>
      <p className="ways">
        <a className="button" href={`${UP}stories/`}>
          <Both say={({ view }) => view.stories} />
        </a>
        <a data-swap hidden href={`${UP}stories/`}>
          <Both say={({ searchFor }) => searchFor} />
          <q />
        </a>
      </p>
    </main>
  );
}

function Heading({ outcome }: { readonly outcome: Outcome }) {
  return (
    <hgroup>
      <p className="term">
        <Both say={(words) => termOf(outcome, words)} />
      </p>
      <h1>
        <Both say={(words) => titleOf(outcome, words)} />
      </h1>
    </hgroup>
  );
}
