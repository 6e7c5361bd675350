/** Describes the end of a failed run: who still waited, which keys were left behind, and the limits of the account. */
import type { OwnedKey, Evidence, Wait } from "./evidence/types.ts";

const LISTED_MAX = 6;
/** A key that is younger than this many ordinary holds may simply have been in use when the command ended. */
const HOLD_MARGIN = 2;
const VERBS = { watch: "watched", call: "waited for", poll: "polled" } as const;

export function endSentences(evidence: Evidence, isHang: boolean, usualHold: number): string[] {
  const { keys, locks, workers, isWhole } = evidence;
  const waits = isHang ? evidence.waits : [];
  const shared = [...workers].flatMap(([name, kind]) => (kind === "leases" ? name : []));
  const isIdle = ({ owner }: OwnedKey): boolean => waits.every(({ worker }) => worker !== owner);
  const isAwaited = ({ key, isWanted }: OwnedKey): boolean => isWanted || waits.some((wait) => wait.key === key);
  return [
    ...waits.slice(0, LISTED_MAX).map((wait) => waitSentence(wait, keys)),
    ...(waits.length > LISTED_MAX ? [`${waits.length - LISTED_MAX} more waited too.`] : []),
    ...cycleSentences(waits, keys),
    ...keys
      .filter((key) => isIdle(key) && isAwaited(key) && (isHang || key.age >= HOLD_MARGIN * usualHold))
      .slice(0, LISTED_MAX)
      .map(leftSentence),
    ...(locks.length === 0 ? ["No lock was recognised, so this account names only leases and keys."] : []),
    ...shared.map(
      (name) => `The workers of ${name} share connections, so calls were attributed by their leases, keys and order.`,
    ),
    ...(isWhole ? [] : ["The run was too long to be read to its end."]),
  ];
}

function waitSentence({ worker, key, how }: Wait, keys: readonly OwnedKey[]): string {
  const found = keys.find((one) => one.key === key);
  if (found === undefined) return `${worker} still ${VERBS[how]} ${key}, where no leased key was left.`;
  const owner = found.owner === worker ? "it had put itself" : `${found.owner} had put`;
  return `${worker} still ${VERBS[how]} ${key}, which ${owner} in revision ${found.created}.`;
}

function leftSentence({ key, owner, ttl, isRenewed, lastCallAt }: OwnedKey): string {
  const lease =
    ttl === 0
      ? "It has no lease"
      : isRenewed
        ? "Its lease was still being renewed"
        : `Its lease of ${ttl} s had not expired yet`;
  const silence =
    lastCallAt > 0 ? `, and made no call after ${lastCallAt.toFixed(3)} s${isRenewed ? " but renewals" : ""}` : "";
  return `${owner} never released ${key}${silence}. ${lease}.`;
}

/** Follows each worker to the owner of the key that it waits for. */
function cycleSentences(waits: readonly Wait[], keys: readonly OwnedKey[]): string[] {
  const keyOf = (worker: string): OwnedKey | undefined =>
    keys.find(({ key }) => waits.some((wait) => wait.worker === worker && wait.key === key));
  for (const { worker } of waits) {
    const path: string[] = [];
    let next: string | undefined = worker;
    for (; next !== undefined && !path.includes(next); next = keyOf(next)?.owner) path.push(next);
    if (next === undefined) continue;
    const cycle = path.slice(path.indexOf(next));
    const involved = keys.filter((key) => cycle.some((one) => keyOf(one) === key));
    const leases = cycle.length === 1 ? "Its lease was" : "Their leases were";
    const end = involved.every(({ isRenewed }) => isRenewed) ? ` ${leases} still being renewed.` : "";
    if (cycle.length === 1) return [`That is a deadlock: ${next} waited for itself.${end}`];
    const isOneQueue =
      new Set(involved.map(({ key }) => key.slice(0, key.lastIndexOf("/") + 1))).size === 1 &&
      involved.every(({ key }) => /\/[\da-f]+$/.test(key));
    const oldest = involved[0]?.owner ?? next;
    return [
      `That is a deadlock: ${next} waited for ${[...cycle.slice(1), next].join(", which waited for ")}.${end}`,
      ...(isOneQueue ? [`${oldest} was ahead of the others in the queue, and yet waited for a later key.`] : []),
    ];
  }
  return [];
}
