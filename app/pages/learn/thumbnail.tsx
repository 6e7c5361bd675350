/** Small images of runs. Positions are percentages in attributes, because the page's policy allows no inline styles. */
import { type Micros, present } from "../../../engine/index.ts";
import type { RunOutcome, StoryOutcome } from "../../../engine/api/catalogue.ts";
import { timeScaleOf } from "../../../engine/api/replay.ts";
import {
  type LaneBand,
  layoutLane,
  linearAxis,
  type PlacedBand,
  playbackAxis,
  type TimeAxis,
} from "../../shared/draw/lanes.ts";
import type { Lang } from "../../i18n/lang.ts";
import { lanesOf } from "../../views/stage/timeline/lanes.ts";
import { replayLanes } from "../../views/story/timeline/replay-lanes.ts";
import { percent, roundedSeconds, ticksOf } from "./axis.ts";
import { Bilingual, type CatalogStrings, ENGLISH } from "./messages.tsx";

type Kind = keyof CatalogStrings["legend"];

interface Lane {
  readonly name: string;
  readonly bands: readonly LaneBand[];
  /** A server's lane has a line even while the server is idle. */
  readonly isServer?: boolean;
}

const KINDS = Object.keys(ENGLISH.legend) as Kind[];
const NAMES_MAX = 5;
/** A round trip of waiting precedes every grant. Waits shorter than this fraction of the run are not drawn. */
const WAIT_FRACTION_MIN = 0.008;

/** The main lanes, with only the bands that the legend explains. */
export function lanesIn(outcome: RunOutcome | Pick<StoryOutcome, "replay" | "endsAt">, lang: Lang = "en"): Lane[] {
  const { endsAt } = outcome;
  const { account } = "replay" in outcome ? outcome.replay : outcome;
  const lanes = "replay" in outcome ? replayLanes(outcome.replay, lang) : lanesOf(account, endsAt, lang);
  const isDrawn = ({ kind, from, to }: LaneBand): boolean =>
    kind === "waiting" || kind === "listed" ? to - from > WAIT_FRACTION_MIN * endsAt : kind in ENGLISH.legend;
  const isServer = account.subject === "register" || account.subject === "store";
  return lanes.filter(({ main }) => main).map(({ name, bands }) => ({ name, isServer, bands: bands.filter(isDrawn) }));
}

/** A run in simulated time. `axis` is the length of the axis that it shares with other runs. */
export function RunThumbnail({ outcome, axis }: { readonly outcome: RunOutcome; readonly axis: Micros }) {
  const { endsAt } = outcome;
  return (
    <Thumbnail
      lanes={lanesIn(outcome)}
      axis={linearAxis({ from: 0, to: endsAt }, 0, 1)}
      width={endsAt / axis}
      end={roundedSeconds(endsAt)}
    />
  );
}

/** A story's first chapter, on its playback axis. */
export function StoryThumbnail({ story }: { readonly story: StoryOutcome }) {
  const chapter = present(story.chapters[0], "a chapter");
  const timeScale = timeScaleOf(chapter, story.script.speed);
  return <Thumbnail lanes={lanesIn(story)} axis={playbackAxis(timeScale, 0, 1)} width={1} />;
}

export function ReplayThumbnail({ replay }: Pick<StoryOutcome, "replay">) {
  const { endsAt } = replay;
  return <Thumbnail lanes={lanesIn({ replay, endsAt })} axis={linearAxis({ from: 0, to: endsAt }, 0, 1)} width={1} />;
}

interface ThumbnailProps {
  readonly lanes: readonly Lane[];
  readonly axis: TimeAxis;
  readonly width: number;
  readonly end?: number;
}

function Thumbnail({ lanes, axis, width, end }: ThumbnailProps) {
  const isCrowd = lanes.length > NAMES_MAX;
  return (
    <div className="picture" aria-hidden data-crowd={isCrowd || undefined}>
      <div className="names">
        {isCrowd ? <b>{lanes.length}×</b> : lanes.map(({ name }) => <b key={name}>{name}</b>)}
      </div>
      <div className="run" data-end={end} data-cut={width > 1 || undefined}>
        <svg width={percent(width)} height="100%">
          {lanes.map(({ name, bands, isServer }, i) => (
            <svg key={name} y={percent((i + 0.11) / lanes.length)} height={percent(0.78 / lanes.length)}>
              {isServer === true && <line className="follows" x2="100%" y1="50%" y2="50%" />}
              <Marks bands={bands} axis={axis} />
            </svg>
          ))}
        </svg>
      </div>
    </div>
  );
}

/** @param axis maps times to parts of the width, from 0 to 1 */
export function Marks({ bands, axis }: { readonly bands: readonly LaneBand[]; readonly axis: TimeAxis }) {
  // A pause is drawn last, because its line runs through the boxes.
  const ordered = bands.toSorted((a, b) => Number(a.kind === "paused") - Number(b.kind === "paused"));
  return layoutLane(ordered, axis, 0.001).map((placed, i) => <Mark key={i} {...placed} />);
}

function Mark({ band: { kind }, x, width, fill }: PlacedBand) {
  if (kind === "waiting" || kind === "paused" || kind === "down")
    return (
      <>
        <line className={kind} x1={percent(x)} x2={percent(x + width)} y1="50%" y2="50%" />
        {kind === "down" && <use href="#cross" x={percent(x)} y="50%" />}
      </>
    );
  return (
    <>
      {fill !== null && (
        <svg className="level" viewBox="0 0 1000 20" preserveAspectRatio="none">
          <polygon
            points={[...new Set(fill.map(([at, y]) => `${Math.round(1_000 * at)} ${Math.round(20 * y)}`))].join(" ")}
          />
        </svg>
      )}
      <rect className={kind} x={percent(x)} width={percent(width)} height="100%" rx="2" />
    </>
  );
}

export function Axis({ axis }: { readonly axis: Micros }) {
  return (
    <div className="axis" aria-hidden>
      <svg>
        {ticksOf(axis).map(({ x, label }) => (
          <svg key={x} x={x}>
            <path d="M0 6V24" />
            <text x="4" y="16">
              <tspan>{label}</tspan> <tspan lang="en">s</tspan>
              <tspan lang="zh-CN">秒</tspan>
            </text>
          </svg>
        ))}
      </svg>
    </div>
  );
}

/** A legend of only the marks that these runs use. */
export function Legend({ of }: { readonly of: readonly RunOutcome[] }) {
  const used = new Set(of.flatMap((run) => lanesIn(run)).flatMap(({ bands }) => bands.map(({ kind }) => kind)));
  return <LegendOf kinds={KINDS.filter((kind) => used.has(kind))} />;
}

/** The search hides the marks that its results do not use. */
export function FullLegend() {
  return <LegendOf kinds={KINDS} />;
}

function LegendOf({ kinds }: { readonly kinds: readonly Kind[] }) {
  return (
    <ul className="legend" aria-hidden>
      {kinds.map((kind) => (
        <li key={kind} data-kind={kind}>
          <svg>
            <Mark band={{ kind, from: 0, to: 1, label: "" }} x={0} width={1} room={1} fill={null} />
          </svg>
          <Bilingual render={({ legend }) => legend[kind]} />
        </li>
      ))}
    </ul>
  );
}

/** SVG definitions shared by all images on a page. */
export function Shapes() {
  return (
    <svg className="sr-only" aria-hidden>
      <defs>
        <pattern id="hatching" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect width="6" height="6" />
          <path d="M3 0V6" />
        </pattern>
        <path id="cross" d="M-3-3L3 3M3-3L-3 3" />
      </defs>
    </svg>
  );
}
