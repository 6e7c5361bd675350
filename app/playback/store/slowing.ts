/** Commands that make one disk or one link slow, or as it was. */
import {
  type Command,
  type DiskQuality,
  type LinkEnds,
  type LinkQuality,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../engine/index.ts";

/** What a click makes of a disk: longer than any election timeout. */
export const SLOW_FSYNC: Micros = 4 * SECOND;
export const SLOW_LATENCY: Micros = SECOND / 2;

/** @param takes null: as usual */
export function diskTaking(takes: Micros | null, process: ProcessId, usual: DiskQuality): Command {
  return { type: "disk", process, quality: takes === null ? usual : { ...usual, fsyncMin: takes, fsyncMax: takes } };
}

/** Both ways. */
export function linkTaking(takes: Micros | null, { from, to }: LinkEnds, usual: LinkQuality): Command[] {
  const quality = takes === null ? usual : { ...usual, latencyMin: takes, latencyMax: takes };
  return [
    { from, to },
    { from: to, to: from },
  ].map((link) => ({ type: "link", link, quality }));
}

export function joins(link: LinkEnds, a: ProcessId, b: ProcessId): boolean {
  return (link.from === a && link.to === b) || (link.from === b && link.to === a);
}
