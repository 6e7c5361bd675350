/** Draws one row of a comparison: lanes for its clients, the shared file and server crashes. */
import type { ReactNode } from "react";
import type { Micros } from "../../../../engine/index.ts";
import { linearAxis } from "../../../shared/draw/lanes.ts";
import { LANE_MESSAGES } from "../../../views/stage/timeline/messages.ts";
import { percent } from "../axis.ts";
import { Bilingual, CHINESE, ENGLISH, type Translate } from "../messages.tsx";
import { lanesIn, Marks, RunThumbnail } from "../thumbnail.tsx";
import { type ComparisonRow, losesUpdate, outagesOf } from "./compared.ts";

const LANES_MAX = 5;
/** The narrowest band with a label, as a fraction of the axis. */
const LABELLED_MIN = 0.2;

export function Lanes({ row, axis }: { readonly row: ComparisonRow; readonly axis: Micros }) {
  const { run } = row;
  const [lanes, outages, scale] = [lanesIn(run), outagesOf(run), linearAxis({ from: 0, to: axis }, 0, 1)];
  if (lanes.length > LANES_MAX) return <RunThumbnail outcome={run} axis={axis} />;
  return (
    <div className="lanes" aria-hidden>
      {lanes.map(({ name, bands }) => (
        <Lane key={name} name={<b>{name}</b>}>
          <Marks bands={bands} axis={scale} />
          {bands
            .filter(({ kind, from, to }) => kind === "stale-holder" && (to - from) / axis >= LABELLED_MIN)
            .map(({ from }) => (
              <Label key={from} x={from / axis} render={({ view }) => LANE_MESSAGES[view.lang].staleHolder(name)} />
            ))}
        </Lane>
      ))}
      {run.account.writes.length > 0 && (
        <Lane name={<Bilingual render={({ view }) => LANE_MESSAGES[view.lang].file} />}>
          <File row={row} axis={axis} />
        </Lane>
      )}
      {outages.length > 0 && (
        <Lane name={<Bilingual render={({ compare }) => compare.servers} />}>
          <line className="follows" x2={percent(run.endsAt / axis)} y1="50%" y2="50%" />
          <Marks bands={outages} axis={scale} />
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
  const { writes } = run.account;
  const x = (at: Micros): string => percent(at / axis);
  const lostAt = writes.find(({ fate }) => fate === "stale")?.at;
  const forks = lostAt !== undefined && fenced !== null && !losesUpdate(fenced);
  return (
    <>
      <line className="follows" x2={x(writes[0]?.at ?? 0)} y1="50%" y2="50%" />
      <line className="file" x1={x(writes[0]?.at ?? 0)} x2={x(lostAt ?? run.endsAt)} y1="50%" y2="50%" />
      {lostAt !== undefined && (
        <svg x={x(lostAt)} width={x(run.endsAt - lostAt)} y="50%">
          {forks && <Branch fate="refused" y={9} />}
          <Branch fate="stale" y={forks ? -9 : 0} />
        </svg>
      )}
      {writes.map(({ at, fate, client }) => (
        <circle
          key={client + at}
          className="write"
          data-fate={forks && at === lostAt ? "fork" : fate}
          cx={x(at)}
          cy="50%"
          r={fate === "accepted" ? 3.5 : 5.5}
        />
      ))}
    </>
  );
}

function Branch({ fate, y }: { readonly fate: "refused" | "stale"; readonly y: number }) {
  return (
    <g className="file" data-fate={fate}>
      <path d={`M0 0Q3 ${y} 12 ${y}`} />
      <line x1="12" x2="100%" y1={y} y2={y} />
    </g>
  );
}
