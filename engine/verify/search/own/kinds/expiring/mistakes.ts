/** The mistakes of a lock whose key expires. */
import type { Micros } from "../../../../../base/units.ts";
import { clientIds, paramsOf } from "../../../../../labs/config.ts";
import { isHolderShown } from "../../../../../labs/own/source.ts";
import type { Hold } from "../../../../../trace/lab-view.ts";
import { untilOf } from "../../../lab-faults.ts";
import type { Mistake, MistakeKind } from "../../../lab-types.ts";
import {
  blame,
  endOf,
  hasFinished,
  holdOf,
  isGrant,
  isToServer,
  type KeyChange,
  lastRequest,
  lastWrite,
  nextRequest,
  type Run,
  sectionOf,
  ungrantedSection,
  wasTold,
} from "../../facts.ts";

export const keyMistakes = (run: Run): Mistake[] =>
  isHolderShown(run.lab.source)
    ? [...trespasses(run), ...badSections(run), ...leftovers(run), ...sharedOwner(run), ...sharedToken(run)]
    : [];

const TRESPASSES: Readonly<Partial<Record<KeyChange["what"], MistakeKind>>> = {
  deleted: "deletes-other",
  overwrote: "overwrites-other",
  renewed: "renews-other",
};

function trespasses(run: Run): Mistake[] {
  return run.changes.flatMap(({ at, place, what, owner, by }) => {
    const kind = TRESPASSES[what];
    if (by === undefined || owner === null || kind === undefined) return [];
    const section = sectionOf(run, owner, at);
    const isInside = section !== undefined && at < endOf(section);
    if (by.client === owner) {
      // One server of several may drop the key without ending the hold.
      const isEarly = what === "deleted" && isInside && holdOf(run, section)?.to === at;
      return isEarly ? blame("releases-early", at, owner, by) : [];
    }
    // A key that its owner has finished with may be taken over.
    const since = run.changes.findLast((one) => one.place === place && one.at < at && isGrant(one))?.at ?? 0;
    const isSpent = section !== undefined && !isInside && (since <= section.from || run.lab.params.rounds === 1);
    return isSpent ? [] : [{ kind, at, client: by.client, other: owner, line: by.line }];
  });
}

/** The second call of the trial begins this soon after the first one's work. */
const SECOND_CALL: Micros = 300_000;

/** If two calls of a process have one owner value, a slow call's release deletes the key of a later call. */
function sharedOwner({ lab, changes, injected }: Run): Mistake[] {
  const [grant] = changes;
  const release = changes.find(({ what, by }) => what === "deleted" && by !== undefined);
  if (paramsOf(lab, 0).trial !== "two-calls" || injected.length > 0 || !grant || !release?.by) return [];
  const { client, line } = release.by;
  const isShared = (grant.repeatedAt ?? Infinity) < Math.min(release.at, grant.at + SECOND_CALL);
  return isShared ? [{ kind: "deletes-other", at: release.at, client, other: client, line, cause: "same-owner" }] : [];
}

/**
 * If a process keeps only its latest token, a call whose key has expired releases with the token of the next call. In
 * the trial, that call is still at work when the first one releases.
 */
function sharedToken(run: Run): Mistake[] {
  const { lab, changes, secondSection } = run;
  if (paramsOf(lab, 0).trial !== "slow-call" || secondSection === undefined) return [];
  const { client, at: enteredAt } = secondSection;
  const section = sectionOf(run, client, enteredAt);
  const hasExpired = changes.some(({ what, at }) => what === "expired" && at < enteredAt);
  const release = changes.find(({ what, by }) => what === "deleted" && by !== undefined && by.at >= enteredAt);
  if (!hasExpired || section === undefined || !release?.by || release.by.at >= endOf(section)) return [];
  const { line } = release.by;
  return [{ kind: "deletes-other", at: release.at, client, other: client, line, cause: "shared-token" }];
}

function badSections(run: Run): Mistake[] {
  return run.history.believed.flatMap((section) => {
    const { client, from } = section;
    const hold = holdOf(run, section);
    if (hold === undefined) return wasTold(run, section) ? [] : ungrantedSection(run, section);
    if (endOf(hold) < endOf(section)) return hold.ending === "expired" ? outlasted(run, section, endOf(hold)) : [];
    if (run.injected.length > 0) return [];
    const left = endOf(section);
    const isDone = hasFinished(run, client);
    // Shortening the expiry is a way to release.
    const isTouched = run.changes.some(({ by }) => by?.client === client && by.at >= left);
    if (!isDone || section.to === null || isTouched || (hold.to !== null && hold.ending !== "expired")) return [];
    const attempt = nextRequest(run, client, left);
    return blame("never-released", left, client, attempt ?? lastWrite(run, client, from));
  });
}

/** The lock expired during the section. That is a mistake if it takes no fault. */
function outlasted(run: Run, { client, from }: Hold, lostAt: Micros): Mistake[] {
  const { work, ttl, beatFirst } = paramsOf(
    run.lab,
    clientIds(run.lab).findIndex((id) => id === client),
  );
  const isUnprovoked = run.injected.every(({ at }) => at > lostAt);
  const write = lastWrite(run, client, lostAt);
  if (beatFirst === null) return isUnprovoked || work >= ttl ? blame("work-outlasts", lostAt, client, write) : [];
  const renewal = run.requests.find(
    (one) => one.client === client && one.at > from && one.at < from + work && isToServer(one),
  );
  return isUnprovoked ? blame("slow-renewal", lostAt, client, renewal ?? write) : [];
}

function leftovers(run: Run): Mistake[] {
  const { history, lab, end } = run;
  const hold = history.held.at(-1);
  if (hold?.to !== null) return [];
  const { client } = hold;
  const section = sectionOf(run, client, end);
  const idleFrom = Math.max(hold.from, section ? endOf(section) : 0, ...run.injected.map(untilOf));
  const written = run.changes.filter(({ by }) => by?.client === client);
  if (written.at(-1)?.isEndless === true) {
    const first = written[written.findLastIndex(({ isEndless }) => !isEndless) + 1];
    return blame("never-expires", first?.at ?? end, client, first?.by);
  }
  const renewedAt = Math.max(hold.leases?.at(-1)?.from ?? 0, written.at(-1)?.at ?? 0);
  const renewal = lastRequest(run, client, renewedAt);
  // A new etcd leader extends leases too, so it takes a request.
  return (renewal?.at ?? 0) > idleFrom + 2 * lab.params.ttl ? blame("renews-forever", idleFrom, client, renewal) : [];
}
