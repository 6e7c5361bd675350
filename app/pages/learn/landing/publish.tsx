/** "Put this in my docs or talk". `search/snippet.ts` writes the code, which depends on where the site is served. */
import { inCourseOrder, type StoryOutcome } from "../../../../engine/api/catalogue.ts";
import { headingOf } from "../entry.ts";
import { CHINESE, ENGLISH } from "../messages.tsx";
import { Say, Steps } from "./say.tsx";

const FIRST = "crash-the-leader";

export function Publish({ stories }: { readonly stories: readonly StoryOutcome[] }) {
  return (
    <>
      <section className="snippet">
        <h2>
          <Say what={({ embed }) => embed.title} />
        </h2>
        <label>
          <Say what={({ embed }) => embed.story} />
          <select defaultValue={FIRST}>
            {inCourseOrder(stories).map((story) => (
              <option
                key={story.id}
                value={story.id}
                data-en={headingOf(story, ENGLISH)}
                data-zh-cn={headingOf(story, CHINESE)}
              >
                {headingOf(story, ENGLISH)}
              </option>
            ))}
          </select>
        </label>
        <label>
          <Say what={({ embed }) => embed.code} />
          <textarea
            readOnly
            rows={5}
            defaultValue={`<script async src="SITE/lockstep.js"></script>\n<lockstep-story story="${FIRST}"></lockstep-story>`}
          />
        </label>
        <p className="ways">
          <button type="button" className="button">
            <Say what={({ embed }) => embed.copy} />
          </button>
          <a data-opens="?story=" href={`../../?story=${FIRST}`}>
            <Say what={({ embed }) => embed.open} />
          </a>
          <a data-opens="?present&story=" href={`../../?present&story=${FIRST}`}>
            <Say what={({ embed }) => embed.present} />
          </a>
          <span role="status">
            <span data-slot="copied" hidden>
              <Say what={({ embed }) => embed.copied} />
            </span>
          </span>
        </p>
        <p>
          <Say what={({ embed }) => embed.about} />
        </p>
        <p data-slot="local" hidden>
          <Say what={({ embed }) => embed.local} />
        </p>
      </section>
      <section>
        <h2>
          <Say what={({ own }) => own.title} />
        </h2>
        <Steps of={({ own }) => own.steps} />
        <p>
          <a href="../../?sandbox=locks">
            <Say what={({ own }) => own.open} />
          </a>
        </p>
      </section>
    </>
  );
}
