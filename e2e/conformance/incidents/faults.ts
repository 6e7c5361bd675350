/** The commands of slow faults. */
import { MS } from "../../../engine/base/units.ts";
import type { Command, LinkQuality, ProcessId } from "../../../engine/bus/command.ts";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";

export const fsync = (process: ProcessId, ms: number): Command => ({
  type: "disk",
  process,
  quality: { fsyncMin: ms * MS, fsyncMax: ms * MS, tornWrites: true },
});

/** A link that takes this long in one direction, and up to 10 ms more. */
export const linkOf = (ms: number): LinkQuality => ({
  ...DEFAULT_CONFIG.network,
  latencyMin: Math.round(ms * MS),
  latencyMax: Math.round((ms + 10) * MS),
});

export const latency = (ms: number): Command => ({ type: "network", quality: linkOf(ms) });
