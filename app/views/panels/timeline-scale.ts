import { type LeadershipInterval, SECOND } from "../../../engine/index.ts";
import { roundUp, ticksApart } from "../../shared/ui/ticks.ts";

/** The smallest round span that covers `head` with a margin. It stays fixed during playback, then about doubles. */
export function spanFor(head: number): number {
  return roundUp(Math.max(head * 1.04, 2 * SECOND));
}

export function ticksFor(span: number, width: number, apart: number): readonly number[] {
  return ticksApart(0, span, span / Math.max(1, Math.floor(width / apart)));
}

export interface LeaderBand {
  readonly leader: string | null;
  readonly term: number;
  readonly from: number;
  readonly to: number;
  readonly current: boolean;
}

/** Converts leadership intervals to bands. Consecutive ones shorter than `least` merge into one unnamed band. */
export function bandsOf(leaderships: readonly LeadershipInterval[], now: number, least: number): readonly LeaderBand[] {
  const bands: LeaderBand[] = [];
  for (const leadership of leaderships) {
    const band: LeaderBand = { ...leadership, to: leadership.to ?? now, current: leadership.to === null };
    if (band.from > now && leadership.to === null) continue;
    const last = bands.at(-1);
    const small = band.to - band.from < least;
    if (small && last !== undefined && last.to - last.from < least * 2 && band.from - last.to < least) {
      bands[bands.length - 1] = {
        ...last,
        leader: null,
        term: band.term,
        to: Math.max(last.to, band.to),
        current: band.current,
      };
    } else bands.push(band);
  }
  return bands;
}
