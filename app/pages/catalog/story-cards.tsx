/** The catalogue's cards for stories with scenes: the first story on its own, and the others grouped by subject. */
import type { StoryOutcome } from "../../../engine/outcomes.ts";
import { headingOf, subtitleOf } from "./entry.ts";
import { Legend, StoryThumbnail } from "./thumbnail.tsx";
import { Length, pageOf } from "./rows.tsx";
import { Bilingual } from "./messages.tsx";

const PARTS = ["lock", "raft", "etcd", "today"] as const;

export function FirstStory({ story }: { readonly story: StoryOutcome }) {
  return (
    <section className="first">
      <div>
        <StoryThumbnail story={story} />
        <Legend of={[story]} />
      </div>
      <div>
        <h2>
          <Bilingual render={(strings) => headingOf(story, strings)} />
        </h2>
        <p className="term">
          <Bilingual render={(strings) => subtitleOf(story, strings)} />· <Length story={story} />
        </p>
        <a className="button play" href={pageOf(story)}>
          <Bilingual render={({ start }) => start} />
        </a>
      </div>
    </section>
  );
}

export function StoryGroups({ stories }: { readonly stories: readonly StoryOutcome[] }) {
  return (
    <div className="narrated">
      {PARTS.map((subject) => (
        <section key={subject} data-part={subject}>
          <h2>
            <Bilingual render={({ subjects }) => subjects[subject][0]} />
            <small>
              <Bilingual render={({ subjects }) => subjects[subject][1]} />
            </small>
          </h2>
          <ul>
            {stories
              .filter((story) => story.script.category === subject)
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
      <StoryThumbnail story={story} />
      <div>
        <a href={pageOf(story)}>
          <Bilingual render={(strings) => headingOf(story, strings)} />
        </a>
        <p>
          <Bilingual render={(strings) => subtitleOf(story, strings)} />
          <span className="term">
            <Length story={story} />
          </span>
        </p>
      </div>
    </li>
  );
}
