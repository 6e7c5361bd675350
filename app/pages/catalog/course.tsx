/** The stories with scenes: the first by itself, the others by subject. */
import type { StoryOutcome } from "../../../engine/outcomes.ts";
import { headingOf, subtitleOf } from "./entry.ts";
import { Legend, StoryPicture } from "./picture.tsx";
import { Length, pageOf } from "./rows.tsx";
import { Both } from "./words.tsx";

const PARTS = ["lock", "raft", "etcd", "today"] as const;

export function FirstStory({ story }: { readonly story: StoryOutcome }) {
  return (
    <section className="first">
      <div>
        <StoryPicture story={story} />
        <Legend of={[story]} />
      </div>
      <div>
        <h2>
          <Both say={(words) => headingOf(story, words)} />
        </h2>
        <p className="term">
          <Both say={(words) => subtitleOf(story, words)} />· <Length story={story} />
        </p>
        <a className="button play" href={pageOf(story)}>
          <Both say={({ start }) => start} />
        </a>
      </div>
    </section>
  );
}

export function Course({ stories }: { readonly stories: readonly StoryOutcome[] }) {
  return (
    <div className="course">
      {PARTS.map((subject) => (
        <section key={subject} data-part={subject}>
          <h2>
            <Both say={({ subjects }) => subjects[subject][0]} />
            <small>
              <Both say={({ subjects }) => subjects[subject][1]} />
            </small>
          </h2>
          <ul>
            {stories
              .filter((story) => story.script.part === subject)
              .map((story) => (
                <Card key={story.id} story={story} />
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function Card({ story }: { readonly story: StoryOutcome }) {
  return (
    <li className="card">
      <StoryPicture story={story} />
      <div>
        <a href={pageOf(story)}>
          <Both say={(words) => headingOf(story, words)} />
        </a>
        <p>
          <Both say={(words) => subtitleOf(story, words)} />
          <span className="term">
            <Length story={story} />
          </span>
        </p>
      </div>
    </li>
  );
}
