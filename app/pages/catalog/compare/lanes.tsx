/** Draws one row of a comparison: lanes for its clients, the shared file and server crashes. */
import type { ReactNode } from "react";
import type { Micros } from "../../../../engine/index.ts";
import type { LabSummary, ProgramLane } from "../../../../engine/outcomes.ts";
import { clampedRatio } from "../../../../engine/replay.ts";
import { linearAxis } from "../../../shared/draw/lanes.ts";
import { percent } from "../axis.ts";
import { Bilingual, CHINESE, ENGLISH, type Translate } from "../messages.tsx";
import { Marks, RunThumbnail, WAIT_FRACTION_MIN } from "../thumbnail.tsx";
import { type ComparisonRow, type LabCase, losesUpdate } from "./compared.ts";

const LANES_MAX = 5;
/** The narrowest band with a label, as a fraction of the axis. */
const LABELLED_MIN = 0.2;

export const programsOf = ({ seen }: LabCase): readonly ProgramLane[] => ("lanes" in seen ? seen.lanes : []);

export function Lanes({ row, axis }: { readonly row: ComparisonRow; readonly axis: Micros }) {
  const { run } = row;
  const { writes, outages, leases } = run.summary;
  if (programsOf(run).length > LANES_MAX) return <RunThumbnail outcome={run} axis={axis} />;
  return (
    <div className="lanes" aria-hidden>
      {programsOf(run).map((lane) => (
        <Lane key={lane.name} name={<b>{lane.name}</b>}>
          <Program lane={lane} leases={leases} axis={axis} />
        </Lane>
      ))}
      {writes.length > 0 && (
        <Lane name={<Bilingual render={({ view }) => view.fileLane} />}>
          <File row={row} axis={axis} />
        </Lane>
      )}
      {outages.length > 0 && (
        <Lane name={<Bilingual render={({ view }) => view.lab.hostsLane} />}>
          <line className="follows" x2={percent(run.endsAt / axis)} y1="50%" y2="50%" />
          <Marks
            bands={outages.map((span) => ({ ...span, kind: "down" }))}
            axis={linearAxis({ from: 0, to: axis }, 0, 1)}
          />
        </Lane>
      )}
    </div>
  );
}

function Lane({ name, children }: { readonly name: ReactNode; readonly children: ReactNode }) {
  return (
    <>
      <span>{name}</span>
      <svg>{children}</svg>
    </>
  );
}

interface ProgramProps extends Pick<LabSummary, "leases"> {
  readonly lane: ProgramLane;
  readonly axis: Micros;
}

function Program({ lane: { name, bands }, leases, axis }: ProgramProps) {
  const levelAt = (at: Micros): number => {
    const { expiresAt = null, span = null } = leases.findLast(({ from }) => from <= at) ?? {};
    return expiresAt === null || span === null ? 1 : clampedRatio(expiresAt - at, span);
  };
  const fill = { levelAt, breaks: leases.flatMap(({ from, expiresAt }) => [from, expiresAt ?? from]) };
  return bands.map((band) => {
    const { kind, from, to } = band;
    const width = (to - from) / axis;
    if ((kind === "waits" || kind === "unaware") && width < WAIT_FRACTION_MIN) return null;
    return (
      <g key={`${kind} ${from} ${to}`}>
        <Marks
          bands={[kind === "holds" || kind === "unaware" ? { ...band, fill } : band]}
          axis={linearAxis({ from: 0, to: axis }, 0, 1)}
        />
        {kind === "wrong" && width >= LABELLED_MIN && (
          <Label x={from / axis} render={({ view }) => view.thinksSo(name)} />
        )}
      </g>
    );
  });
}

function Label({ x, render }: { readonly x: number; readonly render: Translate }) {
  return (
    <text x={percent(x)} y="50%" dx="6" dy="0.35em">
      <tspan lang="en">{render(ENGLISH)}</tspan>
      <tspan lang="zh-CN">{render(CHINESE)}</tspan>
    </text>
  );
}

/** A dot for each write. Where fencing changes the outcome, the line forks: unfenced above, fenced below. */
function File({ row: { run, fenced }, axis }: { readonly row: ComparisonRow; readonly axis: Micros }) {
  const { writes } = run.summary;
  const x = (at: Micros): string => percent(at / axis);
  const lostAt = writes.find(({ came }) => came === "lost")?.at;
  const forks = lostAt !== undefined && fenced !== null && !losesUpdate(fenced);
  return (
    <>
      <line className="follows" x2={x(writes[0]?.at ?? 0)} y1="50%" y2="50%" />
      <line className="file" x1={x(writes[0]?.at ?? 0)} x2={x(lostAt ?? run.endsAt)} y1="50%" y2="50%" />
      {lostAt !== undefined && (
        <svg x={x(lostAt)} width={x(run.endsAt - lostAt)} y="50%">
          {forks && <Branch came="kept" y={9} />}
          <Branch came="lost" y={forks ? -9 : 0} />
        </svg>
      )}
      {writes.map(({ at, came, who }) => (
        <circle
          key={who + at}
          className="write"
          data-came={forks && at === lostAt ? "fork" : came}
          cx={x(at)}
          cy="50%"
          r={came === "taken" ? 3.5 : 5.5}
        />
      ))}
    </>
  );
}

function Branch({ came, y }: { readonly came: "kept" | "lost"; readonly y: number }) {
  return (
    <g className="file" data-came={came}>
      <path d={`M0 0Q3 ${y} 12 ${y}`} />
      <line x1="12" x2="100%" y1={y} y2={y} />
    </g>
  );
}
