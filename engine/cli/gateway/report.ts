/** What is left of a run in Node: whether the rules held, and what replays it. */
import { deflateRawSync } from "node:zlib";
import type { Report } from "../../../bin/etcd.mjs";
import { SECOND } from "../../base/units.ts";
import { maskedRun } from "../../gateway/masked-run.ts";
import {
  bodyOf,
  FILE_LIMITS,
  LINK_LIMITS,
  runFileOf,
  type RunLimits,
  type RunToShare,
} from "../../scenario/run-file.ts";
import { SYSTEMS_KIT } from "../../scenario/systems.ts";
import type { ViolationView } from "../../trace/view.ts";

/** Packed. The page takes more, but a terminal is no place for it. */
const LINK_BYTES_MAX = 24_000;

export function brokenRule(violation: ViolationView | null): string | null {
  if (violation === null) return null;
  const { rule, at, process, figures } = violation;
  return `${process} broke the rule ${rule} at ${(at / SECOND).toFixed(3)} s: ${JSON.stringify(figures)}`;
}

export function replaysOf(run: RunToShare): Pick<Report, "runFile" | "link"> {
  const fits = ({ commands, events }: RunLimits): boolean => run.commands.length <= commands && run.n <= events;
  const shared = (masked = false): RunToShare => ({
    ...(masked ? maskedRun(SYSTEMS_KIT, run) : run),
    view: { speed: 1 },
  });
  return {
    runFile(options) {
      const text = fits(FILE_LIMITS) ? runFileOf(shared(options?.masked)) : null;
      if (text !== null && Buffer.byteLength(text) <= FILE_LIMITS.bytes) return text;
      throw new RangeError("The run is larger than a run file can be.");
    },
    link(page, options) {
      const json = fits(LINK_LIMITS) ? Buffer.from(JSON.stringify(bodyOf(shared(options?.masked)))) : null;
      const packed = json === null || json.length > LINK_LIMITS.bytes ? null : deflateRawSync(json);
      if (packed === null || packed.length > LINK_BYTES_MAX) return null;
      return new URL(`#s=1.${packed.toString("base64url")}`, page).href;
    },
  };
}
