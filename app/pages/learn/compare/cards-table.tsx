/** The report cards of all locks in one table. Each row links to the search that made it. */
import { present } from "../../../../engine/index.ts";
import { type CardRow, PROPERTIES, type Verdict } from "../../../../engine/api/fault-search.ts";
import { declarationOf, type DeclaredProgram, LAB_SYSTEMS, usualProgramOf } from "../../../../engine/api/lock-labs.ts";
import { RECORDED_CARDS, type RecordedCard } from "../../../../engine/api/catalogue.ts";
import { variantName } from "../../../views/live/panels/lab/names.ts";
import { capitalized } from "../../../views/report/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import { Bilingual } from "../messages.tsx";
import { lockName } from "./chart.tsx";

/** A cell shows the first of these that one of its properties has. A pass needs every property to have been tested. */
const WORST_FIRST: readonly Verdict[] = ["violated", "known-bug", "not-tested", "unavoidable", "held"];
export const TONES: Partial<Record<Verdict, string>> = { violated: "wrong", held: "well" };

/** Each lock's usual program, and its own program that improves on that. */
const COMPARED_PROGRAMS: readonly DeclaredProgram[] = LAB_SYSTEMS.map(usualProgramOf)
  .filter(({ lock }) => lock.excludes !== false || lock.goal === "version")
  .flatMap((program) => {
    const improved = declarationOf(program.improvedBy ?? "");
    return improved?.lock === program.lock ? [program, improved] : [program];
  });

const cardOf = (id: string): RecordedCard => present(RECORDED_CARDS[id], `the report card of ${id}`);

export function CardsTable() {
  const faults = Object.keys(cardOf(COMPARED_PROGRAMS[0]?.id ?? "").verdicts) as CardRow[];
  return (
    <div className="wide">
      <table className="cards" aria-labelledby="faults">
        <thead>
          <tr>
            <th scope="col">
              <Bilingual render={({ compare }) => compare.lock} />
            </th>
            {faults.map((fault) => (
              <th key={fault} scope="col">
                <Bilingual
                  render={({ compare, sandbox }) =>
                    fault === "none"
                      ? compare.noFault
                      : capitalized(SEARCH_MESSAGES[sandbox.lang].faultName(fault, "server"))
                  }
                />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {COMPARED_PROGRAMS.map(({ id, lock, variant }) => (
            <tr key={id} data-id={id}>
              <th scope="row">
                <a href={`../?sandbox=locks&find&program=${id}`}>
                  <Bilingual render={(strings) => lockName(strings, lock.id)} />
                  <small>
                    <Bilingual render={({ sandbox }) => variantName(sandbox, lock.id, variant)} />
                  </small>
                </a>
                <ServerSettings program={id} />
              </th>
              {faults.map((fault) => (
                <Cell key={fault} card={cardOf(id)} row={fault} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The same program fails on servers that replicate asynchronously, so its card has to say what it assumes. */
export function ServerSettings({ program }: { readonly program: string }) {
  if (declarationOf(program)?.setup?.options?.["synchronous"] !== true) return null;
  return (
    <small>
      <Bilingual render={({ compare }) => compare.synchronous} />
    </small>
  );
}

function Cell({ card, row }: { readonly card: RecordedCard; readonly row: CardRow }) {
  const [verdicts, known, throws] = [card.verdicts[row], card.cases?.[row], card.throws?.includes(row) === true];
  const verdict = WORST_FIRST.find((one) => verdicts.includes(one)) ?? "does-not-apply";
  const properties = !["violated", "unavoidable"].includes(verdict)
    ? []
    : PROPERTIES.filter((_, i) => verdicts[i] === verdict);
  return (
    <td>
      <span
        className="ending"
        data-tone={throws && verdict === "held" ? undefined : TONES[verdict]}
        data-verdict={verdict}
      >
        <Bilingual render={({ sandbox }) => SEARCH_MESSAGES[sandbox.lang].verdicts[verdict]} />
        {properties.length > 0 && (
          <small>
            <Bilingual render={({ compare }) => properties.map((one) => compare.properties[one]).join(compare.comma)} />
          </small>
        )}
        {throws ? (
          <small>
            <Bilingual render={({ compare }) => compare.throws} />
          </small>
        ) : null}
        {known === undefined ? null : (
          <small>
            <a href={`../story/${known}/`}>
              <Bilingual render={({ compare }) => compare.beyond} />
            </a>
          </small>
        )}
      </span>
    </td>
  );
}
