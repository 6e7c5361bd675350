/** `compare/`, which answers "which lock?", and `compare/ID/` for each comparison. */
import type { ReactNode } from "react";
import { present } from "../../../../engine/index.ts";
import { COMPARISONS, LAB_SYSTEMS } from "../../../../engine/lab-stories.ts";
import type { Outcome } from "../../../../engine/outcomes.ts";
import { endingWords } from "../entry.ts";
import { Both, ENGLISH, type Said, type Words } from "../words.tsx";
import { Chart, lockName, Verdicts } from "./chart.tsx";
import { type Compared, comparedOf, goesWrong, systemsOf, upshotOf } from "./compared.ts";
import { cellWords } from "./settings.ts";

interface Page {
  readonly path: string;
  /** The way from there to the site's. */
  readonly root: string;
  readonly title: Said;
  readonly description: string;
  readonly main: ReactNode;
}

type All = { readonly all: readonly Compared[] };

/** What every lock is asked. The first is drawn. */
const FAULTS = ["pause", "holder-dies", "leader-dies", "power-cut"];

const nameOf =
  (id: string): Said =>
  ({ sandbox }) =>
    sandbox.find(`lab.compare.${id}`) ?? id;

export function comparePages(outcomes: readonly Outcome[]): Page[] {
  const all = COMPARISONS.map((comparison) => comparedOf(comparison, outcomes));
  return [
    {
      path: "/compare/",
      root: "../",
      title: nameOf("all"),
      description: ENGLISH.compare.about,
      main: <Overview all={all} />,
    },
    ...all.map((compared) => ({
      path: `/compare/${compared.id}/`,
      root: "../../",
      title: nameOf(compared.id),
      description: upshotWords(compared, ENGLISH),
      main: <One compared={compared} />,
    })),
  ];
}

function upshotWords(compared: Compared, words: Words): string {
  const { compare } = words;
  const upshot = upshotOf(compared);
  if (upshot.is === "fence") return compare.fence(upshot.lost, upshot.saved, upshot.of);
  if (upshot.is === "wrong") return compare.wrong(upshot.count, upshot.of, ...whereAndHow(compared, words));
  if (upshot.is === "safe") return compare.safe(upshot.of);
  return (upshot.is === "idle" ? compare.idle : compare.wakeUps)(upshot.least, upshot.most);
}

/** The systems on which it goes wrong, unless that is all; and the verdict, if all that go wrong have the same. */
function whereAndHow({ rows }: Compared, words: Words): [where: string, how: string] {
  const wrong = rows.filter(goesWrong);
  const [how = "", ...others] = new Set(wrong.map(({ run }) => endingWords(run.ending, words).verdict));
  const where = systemsOf(wrong).length < systemsOf(rows).length ? systemsOf(wrong) : [];
  return [words.view.lab.names(where), others.length === 0 ? how : ""];
}

function One({ compared }: { readonly compared: Compared }) {
  return (
    <main className="compare">
      <Top name={compared.id} compared={compared} about={({ compare }) => compare.oneAxis} />
      <Chart compared={compared} root="../../" />
      <p className="ways">
        <a href="../#which">
          <Both say={({ compare }) => compare.which} />
        </a>
        <a href="../#others">
          <Both say={({ compare }) => compare.others} />
        </a>
      </p>
    </main>
  );
}

function Overview({ all }: All) {
  const faults = FAULTS.map((fault) =>
    present(
      all.find(({ id }) => id === fault),
      `comparison ${fault}`,
    ),
  );
  const first = present(faults[0], "a fault");
  return (
    <main className="compare">
      <Top name="all" compared={first} about={({ compare }) => compare.pauseAbout}>
        <a href="#which">
          <Both say={({ compare }) => compare.which} />
        </a>
      </Top>
      <Chart compared={first} root="../" />
      <Section id="faults" about={({ compare }) => compare.faultsAbout}>
        <Matrix all={faults} />
      </Section>
      <Section id="which" about={({ compare }) => compare.whichAbout}>
        <Advice />
      </Section>
      <Section id="others" about={({ compare }) => compare.oneAxis}>
        <Others all={all} />
      </Section>
    </main>
  );
}

interface TopProps {
  readonly name: string;
  readonly compared: Compared;
  readonly about: Said;
  readonly children?: ReactNode;
}

function Top({ name, compared, about, children }: TopProps) {
  return (
    <hgroup>
      <h1>
        <Both say={nameOf(name)} />
      </h1>
      <p className="upshot">
        <Both say={(words) => upshotWords(compared, words)} />
      </p>
      <p>
        <Both say={about} />
        <Both say={({ compare }) => compare.play} />
        {children}
      </p>
    </hgroup>
  );
}

function Section({
  id,
  about,
  children,
}: Pick<TopProps, "about" | "children"> & { readonly id: "faults" | "which" | "others" }) {
  return (
    <section>
      <h2 id={id}>
        <Both say={({ compare }) => compare[id]} />
      </h2>
      <p>
        <Both say={about} />
      </p>
      {children}
    </section>
  );
}

/** The locks of the first comparison, each with its first row in all of them. */
function Matrix({ all }: All) {
  const locks = new Set(all[0]?.rows.map(({ run }) => run.program?.lock));
  const cell = ({ id, rows }: Compared, lock?: string) => {
    const row = rows.find(({ run }) => run.program?.lock === lock);
    if (row === undefined)
      return (
        <td key={id}>
          <Both say={({ compare }) => compare.notRun} />
        </td>
      );
    return (
      <td key={id}>
        <Verdicts row={row} root="../" />
        {cellWords(row.run, ENGLISH.compare) !== "" && (
          <small className="settings">
            <Both say={({ compare }) => cellWords(row.run, compare)} />
          </small>
        )}
      </td>
    );
  };
  return (
    <div className="wide">
      <table aria-labelledby="faults">
        <thead>
          <tr>
            <th scope="col">
              <Both say={({ compare }) => compare.lock} />
            </th>
            {all.map(({ id }) => (
              <th key={id} scope="col">
                <a href={`${id}/`}>
                  <Both say={nameOf(id)} />
                </a>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Array.from(locks, (lock) => (
            <tr key={lock}>
              <th scope="row">
                <Both say={(words) => lockName(words, lock)} />
              </th>
              {all.map((compared) => cell(compared, lock))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Advice() {
  const has = (key: string): boolean => Boolean(ENGLISH.sandbox.find(key));
  return (
    <dl>
      {LAB_SYSTEMS.filter((lock) => has(`lab.take.${lock}`)).map((lock) => (
        <div key={lock}>
          <dt>
            <a href={`../stories/#${lock}`}>
              <Both say={(words) => lockName(words, lock)} />
            </a>
          </dt>
          <dd>
            <Both say={({ sandbox }) => sandbox.find(`lab.take.${lock}`)} />
            {has(`lab.duty.${lock}`) && (
              <small>
                <Both say={({ sandbox, compare }) => compare.duty + sandbox.find(`lab.duty.${lock}`)} />
              </small>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Those of most systems first. */
function Others({ all }: All) {
  return (
    <ul className="others">
      {all
        .toSorted((a, b) => systemsOf(b.rows).length - systemsOf(a.rows).length)
        .map((compared) => (
          <li key={compared.id}>
            <a href={`${compared.id}/`}>
              <Both say={nameOf(compared.id)} />
            </a>
            <small>
              {systemsOf(compared.rows).join(", ")} · <Both say={(words) => upshotWords(compared, words)} />
            </small>
          </li>
        ))}
    </ul>
  );
}
