/** "Which lock should I use?". The page holds every recommendation, and CSS shows the one that the answers select. */
import { type CardRow, PROPERTIES } from "../../../../engine/api/fault-search.ts";
import { capitalized } from "../../../views/report/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import { ServerSettings, TONES } from "../compare/cards-table.tsx";
import { Bilingual } from "../messages.tsx";
import {
  ANSWERS,
  isFenced,
  type Question,
  type Recommendation,
  RECOMMENDATIONS,
  verdictsFor,
} from "./recommendations.ts";
import { Say } from "./say.tsx";

export function Chooser() {
  return (
    <div className="chooser">
      <div className="questions">
        {(Object.keys(ANSWERS) as Question[]).map((question, i) => (
          <fieldset key={question}>
            <legend>
              {i + 1}. <Say what={({ questions }) => questions[question]} />
            </legend>
            {ANSWERS[question].map((answer) => (
              <label key={answer}>
                <input type="radio" name={question} value={answer} />
                <Say what={({ answers }) => answers[answer]} />
              </label>
            ))}
          </fieldset>
        ))}
      </div>
      <div aria-live="polite">
        <p className="unanswered">
          <Say what={({ unanswered }) => unanswered} />
        </p>
        {RECOMMENDATIONS.map((one) => (
          <Recommended key={one.when.join()} {...one} />
        ))}
      </div>
    </div>
  );
}

function Recommended({ when, program, story, title, why, duties, failures }: Recommendation) {
  return (
    <article data-when={when.join(" ")} data-id={program}>
      <h2>
        <Bilingual render={({ of }) => of(title)} />
      </h2>
      <p>
        <Bilingual render={({ of }) => of(why)} />
      </p>
      <p className="ways">
        <a className="button play" href={`../../story/${story}/`}>
          <Say what={({ watch }) => watch} />
        </a>
        <a href={`../../?sandbox=locks&find${isFenced({ when }) ? "" : "=off"}&program=${program}`}>
          <Say what={({ search }) => search} />
        </a>
        <a href="../../compare/">
          <Say what={({ compare }) => compare} />
        </a>
      </p>
      <h3>
        <Say what={(messages) => messages.duties} />
      </h3>
      <ul>
        {duties.map((duty) => (
          <li key={duty[0]}>
            <Bilingual render={({ of }) => of(duty)} />
          </li>
        ))}
      </ul>
      <h3>
        <Say what={({ card }) => card} />
      </h3>
      <ServerSettings program={program} />
      <Card {...{ when, program, failures }} />
      <small>
        <Say what={({ cardAbout, unfencedAbout }) => (isFenced({ when }) ? cardAbout : unfencedAbout)} />
      </small>
    </article>
  );
}

/** The reason for a failure is directly below its row. */
function Card({ when, program, failures }: Pick<Recommendation, "when" | "program" | "failures">) {
  const verdicts = verdictsFor({ when, program });
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">
            <Bilingual render={({ sandbox }) => SEARCH_MESSAGES[sandbox.lang].fault} />
          </th>
          {PROPERTIES.map((property) => (
            <th key={property} scope="col">
              <Bilingual render={({ sandbox }) => SEARCH_MESSAGES[sandbox.lang].properties[property]} />
            </th>
          ))}
        </tr>
      </thead>
      {(Object.keys(verdicts) as CardRow[]).map((row) => {
        const reason = failures[row];
        return (
          <tbody key={row}>
            <tr>
              <th scope="row">
                <Bilingual
                  render={({ sandbox }) => capitalized(SEARCH_MESSAGES[sandbox.lang].faultName(row, "server"))}
                />
              </th>
              {verdicts[row].map((verdict, i) => (
                <td key={PROPERTIES[i]}>
                  <span className="ending" data-tone={TONES[verdict]} data-verdict={verdict}>
                    <Bilingual render={({ sandbox }) => SEARCH_MESSAGES[sandbox.lang].verdicts[verdict]} />
                  </span>
                </td>
              ))}
            </tr>
            {reason && (
              <tr>
                <td colSpan={PROPERTIES.length + 1} className="text">
                  <Bilingual render={({ of }) => of(reason)} />
                </td>
              </tr>
            )}
          </tbody>
        );
      })}
    </table>
  );
}
