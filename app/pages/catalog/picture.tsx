/** The picture of a run. Places are percentages in attributes: it takes any width, and the policy allows no inline style. */
import { type Micros, present } from "../../../engine/index.ts";
import type { Doing, Outcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { lengthOf, timeScaleOf, playbackTimeAt } from "../../../engine/replay.ts";
import { type Band as ReplayBand, lanesOf } from "../../views/story/timeline/bands.ts";
import { percent, seconds, ticksOf } from "./axis.ts";
import { Both, ENGLISH, type Words } from "./words.tsx";

type Band = Omit<ReplayBand, "kind" | "label"> & {
  readonly kind: ReplayBand["kind"] | Doing;
  /** Where its level jumps. */
  readonly renewals?: readonly Micros[];
};
type Kind = keyof Words["legend"];
/** From an instant to its place, from 0 to 1. */
type Scale = (at: Micros) => number;

interface Lane {
  readonly name: string;
  readonly bands: readonly Band[];
  /** It has a line even while it does nothing of note. */
  readonly isServer?: boolean;
}

const KINDS = Object.keys(ENGLISH.legend) as Kind[];
const NAMES_MAX = 5;
/** Over the whole width. */
const LEVEL_POINTS = 40;
/** Every grant is preceded by a round trip of waiting and of not knowing yet. Below this part of the run it is left out. */
const TOO_SHORT = 0.008;

function lanesIn({ seen, endsAt }: Outcome): Lane[] {
  const lanes: readonly Lane[] =
    "replay" in seen ? lanesOf(seen.replay, ENGLISH.view).filter(({ main }) => main) : seen.lanes;
  const isDrawn = ({ kind, from, to }: Band): boolean =>
    kind === "waits" || kind === "unaware" ? to - from > TOO_SHORT * endsAt : kind in ENGLISH.legend;
  const isServer = "replay" in seen && seen.replay.programs.length === 0;
  return lanes.map(({ name, bands }) => ({ name, isServer, bands: bands.filter(isDrawn) }));
}

/** By the clock, on an axis that it shares. */
export function RunPicture({ outcome, axis }: { readonly outcome: Outcome; readonly axis: Micros }) {
  const { endsAt } = outcome;
  return (
    <Picture
      lanes={lanesIn(outcome)}
      scale={(at) => Math.min(1, at / endsAt)}
      width={endsAt / axis}
      end={`${seconds(endsAt)} s`}
    />
  );
}

/** Its first chapter, with time bent as it is watched. */
export function StoryPicture({ story }: { readonly story: StoryOutcome }) {
  const chapter = present(story.chapters[0], "a chapter");
  const timeScale = timeScaleOf(chapter, story.script.speed);
  const lanes = lanesIn(story).map(({ bands, ...lane }) => ({
    ...lane,
    bands: bands
      .filter(({ from, to }) => to > chapter.from && from < chapter.to)
      .map((band) => ({ ...band, to: Math.min(band.to, chapter.to) })),
  }));
  return <Picture lanes={lanes} scale={(at) => playbackTimeAt(timeScale, at) / lengthOf(timeScale)} width={1} />;
}

interface PictureProps {
  readonly lanes: readonly Lane[];
  readonly scale: Scale;
  readonly width: number;
  readonly end?: string;
}

function Picture({ lanes, scale, width, end }: PictureProps) {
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
              {bands.map((band) => (
                <Mark key={`${band.kind} ${band.from} ${band.to}`} band={band} scale={scale} />
              ))}
            </svg>
          ))}
        </svg>
      </div>
    </div>
  );
}

export function Mark({ band, scale }: { readonly band: Band; readonly scale: Scale }) {
  const { kind, from, to, level } = band;
  const x = percent(scale(from));
  if (kind === "waits" || kind === "frozen" || kind === "down")
    return (
      <>
        <line className={kind} x1={x} x2={percent(scale(to))} y1="50%" y2="50%" />
        {kind === "down" && <use href="#cross" x={x} y="50%" />}
      </>
    );
  const width = percent(Math.max(0.001, scale(to) - scale(from)));
  return (
    <>
      {level !== undefined && (
        <svg className="level" viewBox="0 0 1 1" preserveAspectRatio="none">
          <polygon points={levelPoints(band, scale)} />
        </svg>
      )}
      <rect className={kind} x={x} width={width} height="100%" rx="2" />
    </>
  );
}

function levelPoints({ from, to, level, renewals = [] }: Band, scale: Scale): string {
  const count = Math.max(1, Math.ceil(LEVEL_POINTS * (scale(to) - scale(from))));
  const instants = Array.from({ length: count + 1 }, (_, i) => from + ((to - 1 - from) * i) / count);
  const jumps = renewals.filter((at) => at > from && at < to).flatMap((at) => [at - 1, at]);
  const top = [...instants, ...jumps].sort((a, b) => a - b).flatMap((at) => [scale(at), 1 - (level?.(at) ?? 0)]);
  return [scale(from), 1, ...top, scale(to), 1].map((place) => place.toFixed(3)).join(" ");
}

export function Axis({ axis }: { readonly axis: Micros }) {
  return (
    <div className="axis" aria-hidden>
      <svg>
        {ticksOf(axis).map(({ x, label }) => (
          <svg key={x} x={x}>
            <path d="M0 6V24" />
            <text x="4" y="16">
              {label}
            </text>
          </svg>
        ))}
      </svg>
    </div>
  );
}

/** Of the marks that these pictures have. */
export function Legend({ of }: { readonly of: readonly Outcome[] }) {
  const used = new Set(of.flatMap(lanesIn).flatMap(({ bands }) => bands.map(({ kind }) => kind)));
  return (
    <ul className="legend" aria-hidden>
      {KINDS.filter((kind) => used.has(kind)).map((kind) => (
        <li key={kind} data-kind={kind}>
          <svg>
            <Mark band={{ kind, from: 0, to: 1 }} scale={(at) => at} />
          </svg>
          <Both say={({ legend }) => legend[kind]} />
        </li>
      ))}
    </ul>
  );
}

/** What the pictures of a page refer to. */
export function Shapes() {
  return (
    <svg className="heard" aria-hidden>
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
