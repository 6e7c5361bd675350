/** Several runs on one axis, each with its verdict; and the same as a table. */
import type { Span } from "../../../../engine/replay.ts";
import { seconds } from "../axis.ts";
import { termOf, textOf, titleOf } from "../entry.ts";
import { Axis, Legend } from "../picture.tsx";
import { Verdict } from "../rows.tsx";
import { Both, ENGLISH, type Words } from "../words.tsx";
import { type Compared, type LabCase, loses, type Row } from "./compared.ts";
import { Lanes, programsOf } from "./lanes.tsx";
import { durabilityWords, expiryWords } from "./settings.ts";

/** `root` is the way from the page to the site's. */
export interface ChartProps {
  readonly compared: Compared;
  readonly root: string;
}

export const casePage = (root: string, { id }: LabCase): string => `${root}story/${encodeURIComponent(id)}/`;
export const lockName = ({ sandbox }: Words, lock = ""): string => sandbox.find(`lab.system.${lock}`) ?? lock;

export function Chart({ compared, root }: ChartProps) {
  const { rows } = compared;
  const axis = Math.max(...rows.map(({ run }) => run.endsAt));
  return (
    <div className="chart">
      <Legend of={rows.map(({ run }) => run)} />
      <Axis axis={axis} />
      <ul>
        {rows.map((row) => (
          <li key={row.run.id} data-id={row.run.id}>
            <p>
              <a href={casePage(root, row.run)}>
                <Both say={(words) => nameOf(row, compared, words)} />
              </a>
              <small>
                <Both say={(words) => moreOf(row, compared, words)} />
              </small>
            </p>
            <Lanes row={row} axis={axis} />
            <Verdicts row={row} root={root} />
            {row.fenced === null && (
              <p className="text">
                <Both say={(words) => textOf(row.run, words)} />
              </p>
            )}
          </li>
        ))}
      </ul>
      <Table compared={compared} root={root} />
    </div>
  );
}

const isAlone = ({ run }: Row, { rows }: Compared): boolean =>
  rows.filter((other) => other.run.program?.lock === run.program?.lock).length === 1;

/** By its lock, where that tells it from the others. */
function nameOf(row: Row, compared: Compared, words: Words): string {
  return isAlone(row, compared) ? lockName(words, row.run.program?.lock) : titleOf(row.run, words);
}

function moreOf(row: Row, compared: Compared, words: Words): string {
  const { run } = row;
  const settings = [expiryWords(run, words.compare), durabilityWords(run, words.compare)];
  const parts = [!isAlone(row, compared) && termOf(run, words), ...settings];
  return parts.filter(Boolean).join(" · ");
}

export function Verdicts({ row: { run, fenced }, root }: { readonly row: Row; readonly root: string }) {
  if (fenced === null)
    return (
      <div className="verdicts">
        <a href={casePage(root, run)}>
          <Verdict ending={run.ending} />
        </a>
      </div>
    );
  return (
    <div className="verdicts">
      {[run, fenced].map((one) => (
        <a key={one.id} className="ending" data-tone={loses(one) ? "wrong" : "well"} href={casePage(root, one)}>
          <Both say={({ compare }) => (loses(one) ? compare.lost : compare.kept)} />
          <small>
            <Both say={({ compare }) => (one === run ? compare.open : compare.fenced)} />
          </small>
        </a>
      ))}
    </div>
  );
}

function Table({ compared, root }: ChartProps) {
  const runs = compared.rows.flatMap(({ run, fenced }) => (fenced === null ? [run] : [run, fenced]));
  return (
    <details>
      <summary>
        <Both say={({ compare }) => compare.asTable} />
      </summary>
      <div className="wide">
        <table>
          <thead>
            <tr>
              {ENGLISH.compare.columns.map((name, i) => (
                <th key={name} scope="col">
                  <Both say={({ compare }) => compare.columns[i]} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {runs.map((run) => (
              <tr key={run.id}>
                <th scope="row">
                  <a href={casePage(root, run)}>
                    <Both say={(words) => titleOf(run, words)} />
                  </a>
                </th>
                <td className="told">
                  <Both say={(words) => courseWords(run, words)} />
                </td>
                <td>{seconds(run.course.unused)} s</td>
                <td>{run.course.messages}</td>
                <td>{run.course.wakeUps}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  );
}

/** A line for each lane. */
function courseWords(run: LabCase, { legend, view, compare }: Words): string {
  const { writes, outages } = run.course;
  const during = ({ from, to }: Span) => `${seconds(from)}–${seconds(to)}`;
  const remarks = { taken: "", refused: ` (${view.refused})`, lost: ` (${compare.lost})` };
  const lanes: (readonly [string, string[]])[] = [
    ...programsOf(run).map(({ name, bands }): [string, string[]] => [
      name,
      bands
        .filter(({ kind, from, to }) => kind === "holds" || kind === "wrong" || seconds(to - from) > 0.1)
        .map((band) => `${legend[band.kind]} ${during(band)}`),
    ]),
    [view.fileLane, writes.map(({ who, at, came }) => `${view.update(who)} ${seconds(at)}${remarks[came]}`)],
    [view.lab.hostsLane, outages.map((span) => `${span.server} ${legend.down} ${during(span)}`)],
  ];
  return lanes.flatMap(([name, parts]) => (parts.length === 0 ? [] : `${name}: ${parts.join(", ")}`)).join("\n");
}
