/** A comparison chart: several runs on one time axis, each with its verdict, and the same data as a table. */
import type { TimeSpan } from "../../../../engine/api/replay.ts";
import { fileBands } from "../../../views/stage/timeline/bands.ts";
import { LANE_MESSAGES } from "../../../views/stage/timeline/messages.ts";
import { roundedSeconds } from "../axis.ts";
import { termOf, textOf, titleOf } from "../entry.ts";
import { Bilingual, type CatalogStrings, ENGLISH } from "../messages.tsx";
import { Verdict } from "../rows.tsx";
import { Axis, lanesIn, Legend } from "../thumbnail.tsx";
import { type ComparisonResult, type ComparisonRow, type ComparedCase, losesUpdate, outagesOf } from "./compared.ts";
import { Lanes } from "./lanes.tsx";
import { describeDurability, describeExpiry } from "./settings.ts";

/** `root` is the relative path to the site's root. */
export interface ChartProps {
  readonly compared: ComparisonResult;
  readonly root: string;
}

export const casePage = (root: string, { id }: ComparedCase): string => `${root}story/${encodeURIComponent(id)}/`;
export const lockName = ({ sandbox }: CatalogStrings, lock = ""): string => sandbox.find(`lab.system.${lock}`) ?? lock;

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
                <Bilingual render={(strings) => nameOf(row, compared, strings)} />
              </a>
              <small>
                <Bilingual render={(strings) => detailsOf(row, compared, strings)} />
              </small>
            </p>
            <Lanes row={row} axis={axis} />
            <Verdicts row={row} root={root} />
            {row.fenced === null && (
              <p className="text">
                <Bilingual render={(strings) => textOf(row.run, strings)} />
              </p>
            )}
          </li>
        ))}
      </ul>
      <Table compared={compared} root={root} />
    </div>
  );
}

const isOnlyRowOfLock = ({ run }: ComparisonRow, { rows }: ComparisonResult): boolean =>
  rows.filter((other) => other.run.program?.lock === run.program?.lock).length === 1;

/** A row is named after its lock, unless another row uses the same lock. */
function nameOf(row: ComparisonRow, compared: ComparisonResult, strings: CatalogStrings): string {
  return isOnlyRowOfLock(row, compared) ? lockName(strings, row.run.program?.lock) : titleOf(row.run, strings);
}

function detailsOf(row: ComparisonRow, compared: ComparisonResult, strings: CatalogStrings): string {
  const { run } = row;
  const settings = [describeExpiry(run, strings.compare), describeDurability(run, strings.compare)];
  const parts = [!isOnlyRowOfLock(row, compared) && termOf(run, strings), ...settings];
  return parts.filter(Boolean).join(" · ");
}

function Verdicts({ row: { run, fenced }, root }: { readonly row: ComparisonRow; readonly root: string }) {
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
        <a key={one.id} className="ending" data-tone={losesUpdate(one) ? "wrong" : "well"} href={casePage(root, one)}>
          <Bilingual render={({ compare }) => (losesUpdate(one) ? compare.lost : compare.kept)} />
          <small>
            <Bilingual render={({ compare }) => (one === run ? compare.open : compare.fenced)} />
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
        <Bilingual render={({ compare }) => compare.asTable} />
      </summary>
      <div className="wide">
        <table>
          <thead>
            <tr>
              {ENGLISH.compare.columns.map((name, i) => (
                <th key={name} scope="col">
                  <Bilingual render={({ compare }) => compare.columns[i]} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {runs.map((run) => (
              <tr key={run.id}>
                <th scope="row">
                  <a href={casePage(root, run)}>
                    <Bilingual render={(strings) => titleOf(run, strings)} />
                  </a>
                </th>
                <td className="told">
                  <Bilingual render={(strings) => describeLanes(run, strings)} />
                </td>
                <td>
                  {roundedSeconds(run.summary.unused)} <span lang="en">s</span>
                  <span lang="zh-CN">秒</span>
                </td>
                <td>{run.summary.messages}</td>
                <td>{run.summary.wakeUps}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  );
}

/** A text alternative to the chart, with one line per lane. */
function describeLanes(run: ComparedCase, { legend, view: { lang }, compare }: CatalogStrings): string {
  const [{ account, endsAt: end }, messages] = [run, LANE_MESSAGES[lang]];
  const during = ({ from, to }: TimeSpan) => `${roundedSeconds(from)}–${roundedSeconds(to)}`;
  const lanes: (readonly [string, string[]])[] = [
    ...lanesIn(run).map(({ name, bands }): [string, string[]] => [
      name,
      bands
        .toSorted((a, b) => a.from - b.from)
        .map((band) => `${legend[band.kind as keyof typeof legend]} ${during(band)}`),
    ]),
    [messages.file, fileBands({ account, end, messages }).map(({ label, from }) => `${label} ${roundedSeconds(from)}`)],
    [compare.servers, outagesOf(run).map((band) => `${band.label} ${legend.down} ${during(band)}`)],
  ];
  return lanes.flatMap(([name, parts]) => (parts.length === 0 ? [] : `${name}: ${parts.join(", ")}`)).join("\n");
}
