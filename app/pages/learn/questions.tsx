/** The common questions: their list on Learn, their search results, and a page for each. */
import { createElement } from "react";
import { type Question, QUESTION_GROUPS, QUESTIONS } from "../../../engine/api/catalogue.ts";
import { QUESTION } from "./search/ids.ts";
import { Bilingual } from "./messages.tsx";
import type { PageEntry } from "./rows.tsx";
import { UP } from "./story-pages.tsx";

/** From the site's root. */
export const questionPath = ({ id }: Question): string => `question/${id}/`;

export const questionEntries = (): PageEntry[] =>
  QUESTIONS.map((question) => ({
    id: QUESTION + question.id,
    path: questionPath(question),
    kind: "answer",
    title: ({ of }) => of(question.title),
    about: ({ of }) => of(question.answer),
  }));

export function Questions() {
  return (
    <section className="questions" aria-labelledby="questions">
      <h2 id="questions">
        <Bilingual render={({ questions }) => questions.title} />
        <small>
          <Bilingual render={({ questions }) => questions.about} />
        </small>
      </h2>
      {QUESTION_GROUPS.map(({ chapter, questions }) => (
        <div key={chapter}>
          <h3>
            <Bilingual render={({ chapters }) => chapters[chapter][0]} />
          </h3>
          <QuestionLinks questions={questions} root="../" />
        </div>
      ))}
    </section>
  );
}

export function QuestionPage({ question }: { readonly question: Question }) {
  const { title, answer, run } = question;
  const attributes: object = "story" in run ? { story: run.story, at: `scene:${run.scene}` } : run;
  const query = "story" in run ? `story=${run.story}&scene=${run.scene}` : `control=${run.control}&value=${run.value}`;
  const group = QUESTION_GROUPS.find(({ questions }) => questions.includes(question))?.questions ?? [];
  return (
    <main className="single question" aria-labelledby="question">
      <h1 id="question">
        <Bilingual render={({ of }) => of(title)} />
      </h1>
      <p>
        <Bilingual render={({ of }) => of(answer)} />
      </p>
      {createElement("lockstep-story", attributes)}
      <script defer src={`${UP}lockstep.js`} />
      <p className="ways">
        <a href={`${UP}?${query}`}>
          <Bilingual render={({ questions }) => questions.open} />
        </a>
        <a href={`${UP}stories/#questions`}>
          <Bilingual render={({ questions }) => questions.all} />
        </a>
      </p>
      <h2>
        <Bilingual render={({ questions }) => questions.related} />
      </h2>
      <QuestionLinks questions={group.filter((other) => other !== question)} root={UP} />
    </main>
  );
}

function QuestionLinks({ questions, root }: { readonly questions: readonly Question[]; readonly root: string }) {
  return (
    <ul className="question-links">
      {questions.map((question) => (
        <li key={question.id}>
          <a href={root + questionPath(question)}>
            <Bilingual render={({ of }) => of(question.title)} />
          </a>
        </li>
      ))}
    </ul>
  );
}
