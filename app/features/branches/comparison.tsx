/** Two futures, in a story and in the sandbox alike. */
import { type ReactNode, useMemo, useState } from "react";
import { type Both, both, MS } from "../../../engine/index.ts";
import type { Fork } from "../../../engine/replay.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { addressOf, stillOf } from "../export/canvas.ts";
import css from "./branches.module.css";
import { standing } from "./difference.ts";
import { figureOf, type Study, studyOf } from "./figure.ts";
import { rowsOf } from "./forked-lanes.ts";
import { when, type Words } from "./words.ts";

interface Props {
  /** Undefined while both are run. */
  readonly fork: Fork | Error | undefined;
  readonly names: Both<string>;
  readonly words: Words;
  /** The ways on. */
  readonly children?: ReactNode;
}

export function BranchComparison({ fork, names, words, children }: Props) {
  const study = useMemo(
    () => (fork === undefined || fork instanceof Error ? null : studyOf(fork, words)),
    [fork, words],
  );
  return (
    <div className={css["futures"]}>
      <div role="status">
        <h2>{study?.difference.headline ?? (fork === undefined ? words.working : words.failed)}</h2>
        <p>
          {study?.difference.count} {study?.fork.isCut === true ? words.cut(when(words, study.fork.to)) : null}
        </p>
      </div>
      {study === null ? (
        <div className={css["ways"]}>{children}</div>
      ) : (
        <Figure {...{ study, names }}>{children}</Figure>
      )}
      {study === null ? null : <Table {...{ study, names }} />}
    </div>
  );
}

type Shown = Pick<Props, "names" | "children"> & { readonly study: Study };

/** Wider than this, it grows as a whole. */
const WIDTH_MAX = 900;

function Figure({ study, names, children }: Shown) {
  const { fork, difference, words } = study;
  const theme = useResolvedTheme();
  const [ref, size] = useSize();
  const [back, setBack] = useState(0);
  const width = Math.min(WIDTH_MAX, size?.width || WIDTH_MAX);
  const figure = useMemo(() => figureOf(study, names, theme, width), [study, names, theme, width]);
  const at = Math.max(fork.from, fork.to - back);
  const step = Math.max(MS, fork.grain);
  const said = both(names, (name, side) => {
    const all = standing(fork, side, at, difference.about, words);
    return `${name}: ${all.map((one) => [one.name, one.is, one.remark].filter(Boolean).join(", ")).join("; ")}.`;
  }).join(" ");
  const save = async (as: "svg" | "png"): Promise<void> =>
    saveFile(await stillOf(figureOf(study, names, theme, WIDTH_MAX).whole(at), as), `two-futures.${as}`);
  const { left, right } = figure.margins;
  return (
    <>
      <img src={addressOf(figure.ends(at))} alt={said} />
      <div ref={ref} className={css["lanes"]}>
        <img src={addressOf(figure.lanes(at))} alt={words.lanes} />
        <input
          type="range"
          aria-label={words.stage.shownMoment}
          aria-valuetext={`${when(words, at)}. ${said}`}
          style={{ left: `${(100 * left) / width}%`, width: `${(100 * (width - left - right)) / width}%` }}
          {...{ min: -Math.ceil((fork.to - fork.from) / step) * step, max: 0, step, value: -back }}
          onChange={(event) => setBack(-event.target.valueAsNumber)}
        />
      </div>
      <div className={css["ways"]}>
        {children}
        <b>{when(words, at)}</b>
        <Button look="quiet" onClick={() => void save("svg")}>
          ↓ SVG
        </Button>
        <Button look="quiet" onClick={() => void save("png")}>
          ↓ PNG
        </Button>
      </div>
    </>
  );
}

const ROWS = 100;

function Table({ study: { lanes, words }, names }: Shown) {
  const rows = useMemo(() => rowsOf(lanes), [lanes]);
  const [shown, setShown] = useState(ROWS);
  const { stage } = words;
  const marks: Readonly<Record<string, string>> = {
    down: stage.roles.crashed,
    refused: stage.lost,
    woken: stage.lab.woken(1),
  };
  return (
    <details>
      <summary>{words.table}</summary>
      <table>
        <thead>
          <tr>
            {words.columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, shown).map(({ name, side, from, to, kind, label }, i) => (
            <tr key={i}>
              <th scope="row">{name}</th>
              <td>{side === null ? words.inBoth : <b>{names[side]}</b>}</td>
              <td>{when(words, from)}</td>
              <td>{when(words, to)}</td>
              <td>{label || marks[kind]}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > shown ? (
        <Button onClick={() => setShown(shown + ROWS)}>{words.moreRows(rows.length - shown)}</Button>
      ) : null}
    </details>
  );
}
