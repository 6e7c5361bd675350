/** The report of a finished run, and the run file and link that replay it. */
import { deflateRawSync } from "node:zlib";
import type { Injection, LockLoss, Report } from "../../bin/etcd.mjs";
import { SECOND } from "../base/units.ts";
import type { HeadlessRun } from "../gateway/headless-run.ts";
import type { FaultNotice, RunNotice } from "../gateway/notices.ts";
import { RecordLimit } from "../gateway/record-limit.ts";
import { prepareRun } from "../mask/prepare.ts";
import { maskProblemText } from "../mask/problem-text.ts";
import { invariantsOf } from "../run/invariants.ts";
import { bodyOf, LINK_LIMITS, runFileOf, type RunToShare } from "../run/run-file.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";

/** The limit after compression. The page accepts longer links, but they are unusable in a terminal. */
const LINK_BYTES_MAX = 24_000;

const LOSSES: readonly string[] = [
  "expired",
  "revoked",
  "deleted",
  "overwritten",
  "forgotten",
] satisfies LockLoss["cause"][];

/** A notice with its time on the run's own clock, which the page's timeline shows. */
export type Logged = RunNotice & { readonly seconds: number };

export function injectionOf({ time, seconds, fault, targets }: Logged & FaultNotice): Injection {
  return { time, seconds, fault, targets };
}

export function reportOf(run: HeadlessRun, events: readonly Logged[], lag: number): Report {
  const { injector, clients, record } = run;
  const lost = events.flatMap((event): LockLoss[] => {
    if (!("lock" in event) || !LOSSES.includes(event.type)) return [];
    const { type, ...fields } = event;
    return [{ ...fields, cause: type as LockLoss["cause"] }];
  });
  return {
    clients: [...clients.names],
    injected: events.flatMap((event) => (event.type === "injected" ? [injectionOf(event)] : [])),
    untriggered: injector.untriggered.map(({ label = "" }) => label),
    lost,
    stuck: clients.stuck,
    staleWrites: events.flatMap((event) => (event.type === "stale-write" ? [event] : [])),
    events,
    invariants: invariantsOf(run.spec.config),
    violation: violationOf(run),
    lag,
    isFull: run.isFull,
    hash: record.hash,
    ...replaysOf(record),
  };
}

function violationOf({ violation, injector }: HeadlessRun): string | null {
  if (violation === null) return null;
  const { rule, at, process, figures } = violation;
  const time = ((at - (injector.origin ?? 0)) / SECOND).toFixed(3);
  return `${process} violated the invariant ${rule} at ${time} s: ${JSON.stringify(figures)}`;
}

/** The text of a run file in pieces, so that a large one is never in memory twice. */
export function* runFilePieces(run: RunToShare): Generator<string> {
  const [head, tail] = runFileOf({ ...run, commands: [] }).split(/"commands": ?\[\]/);
  yield `${head}"commands":[`;
  for (const [i, recorded] of run.commands.entries()) yield (i === 0 ? "" : ",") + JSON.stringify(recorded);
  yield `]${tail}`;
}

export const unmaskedRun = (run: RunToShare): RunToShare => ({ ...run, view: { speed: 1 } });

export class NotMaskable extends Error {}

export function maskedRun(run: RunToShare): RunToShare {
  const prepared = prepareRun(ALL_SYSTEMS, unmaskedRun(run));
  if (prepared.ok) return prepared.run;
  throw new NotMaskable(maskProblemText(prepared.problem)[0]);
}

/** Null if the run is too large for a link. */
export function linkOf(run: RunToShare, page: string): string | null {
  // The estimate is an upper bound, so only twice the limit is certain not to fit.
  const bound = new RecordLimit({ ...LINK_LIMITS, bytes: 2 * LINK_LIMITS.bytes });
  if (run.n > LINK_LIMITS.events || !run.commands.every(({ command }) => bound.admit(command))) return null;
  const json = Buffer.from(JSON.stringify(bodyOf(run)));
  const packed = json.length > LINK_LIMITS.bytes ? null : deflateRawSync(json);
  if (packed === null || packed.length > LINK_BYTES_MAX) return null;
  return new URL(`#s=1.${packed.toString("base64url")}`, page).href;
}

function replaysOf(record: RunToShare): Pick<Report, "runFile" | "link"> {
  let masked: RunToShare | undefined;
  const shared = (options?: { readonly masked?: boolean }): RunToShare =>
    options?.masked === false ? unmaskedRun(record) : (masked ??= maskedRun(record));
  return { runFile: (options) => runFileOf(shared(options)), link: (page, options) => linkOf(shared(options), page) };
}
