/** The overview at `compare/`, which helps to choose a lock, and one page per comparison at `compare/ID/`. */
import type { ReactNode } from "react";
import { present } from "../../../../engine/index.ts";
import { COMPARISONS, LAB_SYSTEMS } from "../../../../engine/api/lock-labs.ts";
import type { RunOutcome } from "../../../../engine/api/catalogue.ts";
import { describeEnding } from "../entry.ts";
import { Bilingual, type CatalogStrings, CHINESE, ENGLISH, type Translate } from "../messages.tsx";
import type { PageEntry } from "../rows.tsx";
import { CardsTable } from "./cards-table.tsx";
import { Chart, lockName } from "./chart.tsx";
import { comparisonResultOf, type ComparisonResult, hasBadEnding, summaryOf, systemsOf } from "./compared.ts";

export interface Page {
  readonly path: string;
  /** The relative path to the site's root. */
  readonly root: string;
  readonly title: Translate;
  readonly description: string;
  readonly main: ReactNode;
}

type All = { readonly all: readonly ComparisonResult[] };

const nameOf =
  (id: string): Translate =>
  ({ sandbox }) =>
    sandbox.find(`lab.compare.${id}`) ?? id;

export function comparePages(outcomes: readonly RunOutcome[]): Page[] {
  const all = COMPARISONS.map((comparison) => comparisonResultOf(comparison, outcomes));
  return [
    {
      path: "/compare/",
      root: "../",
      title: ({ whichSystem }) => whichSystem,
      description: ENGLISH.compare.about,
      main: <Overview all={all} />,
    },
    ...all.map((compared) => ({
      path: `/compare/${compared.id}/`,
      root: "../../",
      title: nameOf(compared.id),
      description: describeSummary(compared, ENGLISH),
      main: <ComparisonPage compared={compared} />,
    })),
  ];
}

/** The comparisons as results of the search. The overview is also found by its advice. */
export function compareEntries(outcomes: readonly RunOutcome[]): PageEntry[] {
  const advice = [ENGLISH, CHINESE].flatMap(({ sandbox, compare }) => [
    compare.whichAbout,
    ...LAB_SYSTEMS.flatMap((lock) => sandbox.find(`lab.take.${lock}`) ?? []),
  ]);
  return [
    {
      id: "compare",
      path: "compare/",
      kind: "guide",
      title: ({ whichSystem }) => whichSystem,
      about: ({ compare }) => compare.about,
      more: advice.join(" "),
    },
    ...COMPARISONS.map((comparison): PageEntry => {
      const compared = comparisonResultOf(comparison, outcomes);
      const { id, rows } = compared;
      const about: Translate = (strings) => describeSummary(compared, strings);
      return {
        id: `compare/${id}`,
        path: `compare/${id}/`,
        kind: "comparison",
        title: nameOf(id),
        about,
        more: systemsOf(rows).join(" "),
      };
    }),
  ];
}

function describeSummary(compared: ComparisonResult, strings: CatalogStrings): string {
  const { compare } = strings;
  const summary = summaryOf(compared);
  if (summary.is === "fence") return compare.fence(summary.lost, summary.saved, summary.of);
  if (summary.is === "wrong") return compare.wrong(summary.count, summary.of, ...whereAndHow(compared, strings));
  if (summary.is === "safe") return compare.safe(summary.of);
  return (summary.is === "idle" ? compare.idle : compare.wakeUps)(summary.least, summary.most);
}

/** Names the systems that fail, unless all do, and their verdict, if they all share one. */
function whereAndHow({ rows }: ComparisonResult, strings: CatalogStrings): [where: string, how: string] {
  const wrong = rows.filter(hasBadEnding);
  const [how = "", ...others] = new Set(wrong.map(({ run }) => describeEnding(run.ending, strings).verdict));
  const where = systemsOf(wrong).length < systemsOf(rows).length ? systemsOf(wrong) : [];
  return [strings.view.lab.names(where), others.length === 0 ? how : ""];
}

function ComparisonPage({ compared }: { readonly compared: ComparisonResult }) {
  return (
    <main className="compare">
      <Top name={nameOf(compared.id)} compared={compared} about={({ compare }) => compare.oneAxis} />
      <Chart compared={compared} root="../../" />
      <p className="ways">
        <a href="../#which">
          <Bilingual render={({ compare }) => compare.which} />
        </a>
        <a href="../#others">
          <Bilingual render={({ compare }) => compare.others} />
        </a>
      </p>
    </main>
  );
}

function Overview({ all }: All) {
  const first = present(
    all.find(({ id }) => id === "pause"),
    "the comparison of pauses",
  );
  return (
    <main className="compare">
      <Top name={({ whichSystem }) => whichSystem} compared={first} about={({ compare }) => compare.pauseAbout}>
        <a href="../stories/which-lock/">
          <Bilingual render={({ doors }) => doors["which-lock"][0]} />
        </a>
      </Top>
      <Chart compared={first} root="../" />
      <Section id="faults" about={({ compare }) => compare.faultsAbout}>
        <CardsTable />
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
  readonly name: Translate;
  readonly compared: ComparisonResult;
  readonly about: Translate;
  readonly children?: ReactNode;
}

function Top({ name, compared, about, children }: TopProps) {
  return (
    <hgroup>
      <h1>
        <Bilingual render={name} />
      </h1>
      <p className="upshot">
        <Bilingual render={(strings) => describeSummary(compared, strings)} />
      </p>
      <p>
        <Bilingual render={about} />
        <Bilingual render={({ compare }) => compare.play} />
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
        <Bilingual render={({ compare }) => compare[id]} />
      </h2>
      <p>
        <Bilingual render={about} />
      </p>
      {children}
    </section>
  );
}

function Advice() {
  const has = (key: string): boolean => Boolean(ENGLISH.sandbox.find(key));
  return (
    <dl>
      {LAB_SYSTEMS.filter((lock) => has(`lab.take.${lock}`)).map((lock) => (
        <div key={lock}>
          <dt>
            <a href={`../cases/#${lock}`}>
              <Bilingual render={(strings) => lockName(strings, lock)} />
            </a>
          </dt>
          <dd>
            <Bilingual render={({ sandbox }) => sandbox.find(`lab.take.${lock}`)} />
            {has(`lab.duty.${lock}`) && (
              <small>
                <Bilingual render={({ sandbox, compare }) => compare.duty + sandbox.find(`lab.duty.${lock}`)} />
              </small>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Lists the comparisons, those that cover the most systems first. */
function Others({ all }: All) {
  return (
    <ul className="others">
      {all
        .toSorted((a, b) => systemsOf(b.rows).length - systemsOf(a.rows).length)
        .map((compared) => (
          <li key={compared.id}>
            <a href={`${compared.id}/`}>
              <Bilingual render={nameOf(compared.id)} />
            </a>
            <small>
              {systemsOf(compared.rows).join(", ")} ·{" "}
              <Bilingual render={(strings) => describeSummary(compared, strings)} />
            </small>
          </li>
        ))}
    </ul>
  );
}
