/** The table of cases, at `cases/`, and the links to it on Learn. */
import type { CaseOutcome, RunInfo } from "../../../engine/api/catalogue.ts";
import { LAB_MESSAGES } from "../../views/live/panels/lab/messages.ts";
import { axisFor } from "./axis.ts";
import type { Page } from "./compare/compare-pages.tsx";
import { toneOf } from "./entry.ts";
import { Bilingual, ENGLISH } from "./messages.tsx";
import { Row } from "./rows.tsx";
import { Axis, Legend } from "./thumbnail.tsx";

export const groupOf = ({ program, subject }: RunInfo): string => program?.lock ?? subject;

const groupsOf = (cases: readonly RunInfo[]): string[] => [...new Set(cases.map(groupOf))];

export function casesPage(cases: readonly CaseOutcome[]): Page {
  const title: Page["title"] = (strings) => strings.cases(cases.length);
  const main = (
    <main className="list">
      <h1>
        <Bilingual render={title} />
      </h1>
      <p className="term">
        <Bilingual render={({ casesAbout }) => casesAbout} />
      </p>
      <div>
        {groupsOf(cases).map((name) => (
          <Group key={name} name={name} cases={cases.filter((one) => groupOf(one) === name)} />
        ))}
      </div>
    </main>
  );
  return { path: "/cases/", root: "../", title, description: ENGLISH.casesAbout, main };
}

/** Released links such as `stories/#redlock` target these. `search/start.ts` follows the one that is targeted. */
export function CaseLinks({ cases }: { readonly cases: readonly RunInfo[] }) {
  return (
    <p className="cases ways">
      <a href="../cases/">
        <Bilingual render={(strings) => strings.allCases(cases.length)} />
      </a>
      {groupsOf(cases).map((name) => (
        <a key={name} id={name} href={`../cases/#${name}`}>
          <GroupName name={name} />
        </a>
      ))}
      <a href="../compare/">
        <Bilingual render={({ sandbox }) => LAB_MESSAGES[sandbox.lang].compareAll} />
      </a>
    </p>
  );
}

function GroupName({ name }: { readonly name: string }) {
  return (
    <Bilingual
      render={({ sandbox, rules }) => (name === "raft" ? rules : (sandbox.find(`lab.system.${name}`) ?? name))}
    />
  );
}

function Group({ name, cases }: { readonly name: string; readonly cases: readonly CaseOutcome[] }) {
  const axis = axisFor(cases.map(({ endsAt }) => endsAt));
  const key = `lab.system.${name}`;
  return (
    <details id={name}>
      <summary>
        <b>
          <GroupName name={name} />
        </b>
        <span className="text">
          <Bilingual
            render={({ sandbox, rulesAbout }) => (name === "raft" ? rulesAbout : sandbox.find(`${key}.about`))}
          />
        </span>
        {(["wrong", "well"] as const).map((tone) => (
          <span key={tone} className="ending" data-tone={tone}>
            {cases.filter(({ ending }) => toneOf(ending) === tone).length}{" "}
            <small>
              <Bilingual render={({ tones }) => tones[tone]} />
            </small>
          </span>
        ))}
      </summary>
      <Legend of={cases} />
      <Axis axis={axis} />
      <ul>
        {cases.map((one) => (
          <Row key={one.id} outcome={one} axis={axis} />
        ))}
      </ul>
    </details>
  );
}
