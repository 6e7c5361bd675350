/** The mistakes and limits of an advisory lock, which has no TTL and lasts as long as its session or transaction. */
import type { Micros } from "../../../../../base/units.ts";
import { isHolderShown } from "../../../../../labs/own/source.ts";
import type { Hold } from "../../../../../trace/lab-view.ts";
import type { LimitKind, Mistake, MistakeKind } from "../../../lab-types.ts";
import { endOf, fallbackBefore, hasFinished, holdOf, type Run, sectionOf } from "../../facts.ts";
import type { SessionAction } from "./ledger.ts";

const saying =
  (pattern: RegExp) =>
  ({ sql }: SessionAction): boolean =>
    pattern.test(sql ?? "");

const isLock = saying(/advisory_(xact_)?lock/i);
const isSessionLock = saying(/advisory_lock/i);
const isUnlock = saying(/advisory_unlock|\bDISCARD\b/i);
const isBegin = saying(/\b(BEGIN|START)\b/i);
const isTransactionEnd = saying(/(^|;)\s*(COMMIT|ROLLBACK|END|ABORT)\b/i);
const isClose = ({ sql }: SessionAction): boolean => sql === null;

const blame = (kind: MistakeKind, at: Micros, action: SessionAction | undefined): Mistake[] =>
  action === undefined ? [] : [{ kind, at, client: action.client, line: action.line }];

const hadFault = ({ injected }: Run, at: Micros): boolean => injected.some((one) => one.at <= at);

/** A hold's identity is the name of the connection that took it. */
const actionsOn = ({ sessions }: Run, { identity }: Hold): SessionAction[] =>
  sessions.filter(({ connection }) => connection === identity);

/** The hold that was taken for this section, even if it ended before the section began. */
function holdFor(run: Run, section: Hold): Hold | undefined {
  const { client, from } = section;
  const since = sectionOf(run, client, from - 1)?.to ?? 0;
  return (
    holdOf(run, section) ??
    run.history.held.findLast((one) => one.client === client && since <= one.from && one.from <= from)
  );
}

/** The oracle follows the newest primary, but a former one that is cut off still grants locks. */
const wasGrantedElsewhere = (run: Run, { client, from }: Hold): boolean =>
  run.injected.some(({ fault, at }) => fault.target === "leader" && at <= from) &&
  run.sessions.findLast((one) => one.client === client && one.at <= from && isLock(one))?.isGranted === true;

/** No program can keep a session-level lock if each of its queries may run in another session. */
export const isUndoneByPooler = ({ lab, sessions }: Run): boolean =>
  lab.setup?.options?.["pool"] === "transaction" && sessions.some(isSessionLock);

export function sessionMistakes(run: Run): Mistake[] {
  return run.history.believed.flatMap((section) => {
    const hold = holdFor(run, section);
    if (hold === undefined) return wasGrantedElsewhere(run, section) ? [] : ungranted(run, section);
    return endOf(hold) < endOf(section) ? endedEarly(run, section, hold) : unreleased(run, hold);
  });
}

function ungranted(run: Run, { client, from }: Hold): Mistake[] {
  const own = run.sessions.filter((one) => one.client === client);
  const lock = own.findLast((one) => one.at <= from && isLock(one)) ?? own.find(isLock);
  const before = own.filter((one) => one.connection === lock?.connection && one.at <= lock.at);
  const boundary = before.findLast((one) => isBegin(one) || isTransactionEnd(one));
  const hasBegun = boundary !== undefined && isBegin(boundary);
  // Without BEGIN, the lock ends with its own statement, so the server never shows it.
  if (lock && !isSessionLock(lock) && !hasBegun) return blame("transaction-ends", from, lock);
  if (client === null || !isHolderShown(run.lab.source)) return [];
  // A client whose connection failed has sent nothing, so the line is that of a rival's request.
  const cause = fallbackBefore(run, client, from) ?? lock ?? run.sessions.find(isLock);
  return [{ kind: "no-grant", at: from, client, line: cause?.line ?? 0 }];
}

function endedEarly(run: Run, section: Hold, hold: Hold): Mistake[] {
  const lostAt = endOf(hold);
  if (hadFault(run, lostAt)) return [];
  const before = actionsOn(run, hold).filter(({ at }) => at < lostAt);
  const lock = before.findLast(isLock);
  // A timeout on the server bounds a hung holder on purpose. It is a mistake only if the usual work exceeds it.
  if (hold.ending === "expired")
    return lostAt < section.from + run.lab.params.work ? blame("connection-closes", lostAt, lock) : [];
  const hasSessionScope = lock !== undefined && isSessionLock(lock);
  const cause =
    before.findLast((one) => one.at >= hold.from && (hasSessionScope ? isUnlock(one) : isTransactionEnd(one))) ??
    before.at(-1);
  if (cause === undefined || isClose(cause)) return blame("connection-closes", lostAt, cause);
  return blame(hasSessionScope ? "releases-early" : "transaction-ends", lostAt, cause);
}

function unreleased(run: Run, hold: Hold): Mistake[] {
  // Any other fault may keep a release from the server.
  if (run.injected.some(({ fault }) => fault.kind !== "lost-reply")) return [];
  const { client, from } = hold;
  const own = actionsOn(run, hold);
  const lock = own.findLast((one) => one.at <= from && isLock(one));
  const isRelease = lock && isSessionLock(lock) ? isUnlock : isTransactionEnd;
  const releases = run.sessions.filter(
    (one) => one.client === client && from <= one.at && one.at <= endOf(hold) && isRelease(one),
  );
  const stray = releases.find(({ isFutile }) => isFutile);
  if (stray && !releases.some((one) => own.includes(one))) return blame("other-connection", stray.at, stray);
  if (!hasFinished(run, client) || hold.to !== null || own.some(isClose)) return [];
  return blame("never-released", sectionOf(run, client, run.end)?.to ?? from, stray ?? lock);
}

export function sessionLossOf(run: Run, section: Hold, at: Micros): LimitKind | null | undefined {
  const hold = holdFor(run, section);
  if (hold === undefined) return wasGrantedElsewhere(run, section) ? "connection-lost" : undefined;
  if (endOf(hold) > at) return null;
  return hold.ending === "expired" || hadFault(run, endOf(hold)) ? "connection-lost" : undefined;
}

export function sessionStallOf({ history, injected }: Run, at: Micros): LimitKind | undefined {
  const holder = history.held.findLast(({ from }) => from <= at)?.client;
  const isSilent = injected.some(({ fault }) => fault.client === holder && ["pause", "partition"].includes(fault.kind));
  return isSilent ? "holder-hangs" : undefined;
}
