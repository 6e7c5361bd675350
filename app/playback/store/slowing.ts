/** Builds the commands that slow down one disk or link, or restore it. */
import {
  type Command,
  type DiskQuality,
  type LinkEnds,
  type LinkQuality,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../engine/index.ts";

/** The default slow fsync is longer than any election timeout. */
export const SLOW_FSYNC: Micros = 4 * SECOND;
export const SLOW_LATENCY: Micros = SECOND / 2;

/** @param takes the fsync duration, or null to restore `usual` */
export function slowDiskCommand(takes: Micros | null, process: ProcessId, usual: DiskQuality): Command {
  return { type: "disk", process, quality: takes === null ? usual : { ...usual, fsyncMin: takes, fsyncMax: takes } };
}

/** Applies to both directions. */
export function slowLinkCommands(takes: Micros | null, { from, to }: LinkEnds, usual: LinkQuality): Command[] {
  const quality = takes === null ? usual : { ...usual, latencyMin: takes, latencyMax: takes };
  return [
    { from, to },
    { from: to, to: from },
  ].map((link) => ({ type: "link", link, quality }));
}

export function joins(link: LinkEnds, a: ProcessId, b: ProcessId): boolean {
  return (link.from === a && link.to === b) || (link.from === b && link.to === a);
}
