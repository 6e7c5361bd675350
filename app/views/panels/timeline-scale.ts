/** The timeline's arithmetic: how much time it spans, where its figures stand, what is too small to draw. */
import { type LeadershipInterval, SECOND } from "../../../engine/index.ts";
import { roundUp, ticksApart } from "../../shared/ui/ticks.ts";

/** The least round span that holds `head` with a little room: it stands still while time runs, then doubles. */
export function spanFor(head: number): number {
  return roundUp(Math.max(head * 1.04, 2 * SECOND));
}

export function ticksFor(span: number, width: number, apart: number): readonly number[] {
  return ticksApart(0, span, span / Math.max(1, Math.floor(width / apart)));
}

export interface Band {
  readonly leader: string | null;
  readonly term: number;
  readonly from: number;
  readonly to: number;
  readonly current: boolean;
}

/** Reigns as bands. Runs of reigns each narrower than `least` become one band without a name. */
export function bandsOf(leaderships: readonly LeadershipInterval[], now: number, least: number): readonly Band[] {
  const bands: Band[] = [];
  for (const leadership of leaderships) {
    const band: Band = { ...leadership, to: leadership.to ?? now, current: leadership.to === null };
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
