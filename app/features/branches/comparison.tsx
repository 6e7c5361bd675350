/** The side-by-side comparison of two branches, for both stories and the sandbox. */
import { type ReactNode, useMemo, useState } from "react";
import { type Both, both, MS } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { usePlayback } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { dataUrlOf } from "../../shared/draw/svg.ts";
import { imageBlob } from "../export/image.ts";
import css from "./branches.module.css";
import { factsAt } from "./difference.ts";
import { rowsOf } from "./forked-lanes.ts";
import { type ComparisonData, comparisonImages, comparisonOf } from "./images.ts";
import { type BranchStrings, formatTime } from "./messages.ts";
import { maskedComparison } from "./use-comparison.ts";

interface Props {
  /** Undefined while the branches are being simulated. */
  readonly fork: ForkComparison | Error | undefined;
  readonly names: Both<string>;
  readonly strings: BranchStrings;
  readonly children?: ReactNode;
}

export function BranchComparison({ fork, names, strings, children }: Props) {
  const comparison = useMemo(
    () => (fork === undefined || fork instanceof Error ? null : comparisonOf(fork, strings)),
    [fork, strings],
  );
  return (
    <div className={css["futures"]}>
      <div role="status">
        <h2>{comparison?.difference.headline ?? (fork === undefined ? strings.working : strings.failed)}</h2>
        <p>
          {comparison?.difference.count}{" "}
          {comparison?.fork.isTruncated === true ? strings.cut(formatTime(strings, comparison.fork.to)) : null}
        </p>
      </div>
      {comparison === null ? (
        <div className={css["ways"]}>{children}</div>
      ) : (
        <ComparisonImage {...{ comparison, names }}>{children}</ComparisonImage>
      )}
      {comparison === null ? null : <Table {...{ comparison, names }} />}
    </div>
  );
}

type ComparisonViewProps = Pick<Props, "names" | "children"> & { readonly comparison: ComparisonData };

/** Above this width the image is scaled up. */
const WIDTH_MAX = 900;

function ComparisonImage({ comparison, names, children }: ComparisonViewProps) {
  const { fork, difference, strings } = comparison;
  const theme = useResolvedTheme();
  const playback = usePlayback();
  const [problem, setProblem] = useState<string>();
  const [ref, size] = useSize();
  const [back, setBack] = useState(0);
  const width = Math.min(WIDTH_MAX, size?.width || WIDTH_MAX);
  const images = useMemo(() => comparisonImages(comparison, names, theme, width), [comparison, names, theme, width]);
  const at = Math.max(fork.from, fork.to - back);
  const step = Math.max(MS, fork.grain);
  const summary = both(names, (name, side) => {
    const all = factsAt(fork, side, at, difference.about, strings);
    return `${name}: ${all.map((one) => [one.name, one.is, one.remark].filter(Boolean).join(", ")).join("; ")}.`;
  }).join(" ");
  const save = async (as: "svg" | "png"): Promise<void> => {
    const masked = await maskedComparison(playback, fork, names);
    const image = comparisonImages(comparisonOf(masked.fork, strings), masked.names, theme, WIDTH_MAX).whole(at);
    saveFile(await imageBlob(image, as), `two-futures.${as}`);
  };
  const saveAs = (as: "svg" | "png") => () => void save(as).catch((error: Error) => setProblem(error.message));
  const { left, right } = images.margins;
  return (
    <>
      <img src={dataUrlOf(images.diagram(at))} alt={summary} />
      <div ref={ref} className={css["lanes"]}>
        <img src={dataUrlOf(images.lanes(at))} alt={strings.lanes} />
        <input
          type="range"
          aria-label={strings.stage.shownMoment}
          aria-valuetext={`${formatTime(strings, at)}. ${summary}`}
          style={{ left: `${(100 * left) / width}%`, width: `${(100 * (width - left - right)) / width}%` }}
          {...{ min: -Math.ceil((fork.to - fork.from) / step) * step, max: 0, step, value: -back }}
          onChange={(event) => setBack(-event.target.valueAsNumber)}
        />
      </div>
      <div className={css["ways"]}>
        {children}
        <b>{formatTime(strings, at)}</b>
        <Button look="quiet" onClick={saveAs("svg")}>
          ↓ SVG
        </Button>
        <Button look="quiet" onClick={saveAs("png")}>
          ↓ PNG
        </Button>
        {problem && <span role="alert">{problem}</span>}
      </div>
    </>
  );
}

const ROWS = 100;

function Table({ comparison: { lanes, strings }, names }: ComparisonViewProps) {
  const rows = useMemo(() => rowsOf(lanes), [lanes]);
  const [shown, setShown] = useState(ROWS);
  const { stage } = strings;
  const marks: Readonly<Record<string, string>> = {
    down: stage.roles.crashed,
    refused: stage.lost,
    woken: stage.lab.woken(1),
  };
  return (
    <details>
      <summary>{strings.table}</summary>
      <table>
        <thead>
          <tr>
            {strings.columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, shown).map(({ name, side, from, to, kind, label }, i) => (
            <tr key={i}>
              <th scope="row">{name}</th>
              <td>{side === null ? strings.inBoth : <b>{names[side]}</b>}</td>
              <td>{formatTime(strings, from)}</td>
              <td>{formatTime(strings, to)}</td>
              <td>{label || marks[kind]}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > shown ? (
        <Button onClick={() => setShown(shown + ROWS)}>{strings.moreRows(rows.length - shown)}</Button>
      ) : null}
    </details>
  );
}
