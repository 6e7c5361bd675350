/** A timeline lane for each real client, with the locks that it waited for, held or lost. */
import type { ClaimView, Micros } from "../../../../engine/index.ts";
import { drainingFill } from "./draining-fill.ts";
import type { TimelineBand, TimelineLane } from "./lane.ts";

/** Only the clients that asked for a lock most recently have a lane. */
const LANES_MAX = 4;

export type EndingLabels = Readonly<Record<NonNullable<ClaimView["ending"]>, string>>;

/** @param faultsOf the bands of one client's faults, given its claims */
export function claimLanes(
  claims: readonly ClaimView[],
  end: Micros,
  endings: EndingLabels,
  faultsOf: (own: readonly ClaimView[]) => readonly TimelineBand[],
): TimelineLane[] {
  const names = [...new Set(claims.map(({ name }) => name).reverse())].slice(0, LANES_MAX).sort();
  return names.map((name, i) => {
    const own = claims.filter((claim) => claim.name === name);
    // A client's waits come first, so that its holds are drawn over them.
    const bands = own
      .flatMap((claim) => claimBands(claim, end, endings))
      .sort((a, b) => Number(b.kind === "waits") - Number(a.kind === "waits"));
    const isAmbiguous = names.some((other) => other !== name && abbreviate(other) === abbreviate(name));
    return {
      name: isAmbiguous ? `${name.slice(0, 3)}…#${i + 1}` : abbreviate(name),
      bands: [...bands, ...faultsOf(own)],
      main: false,
    };
  });
}

/** The timeline's margin fits about seven characters. The end of a name tells its copies apart. */
function abbreviate(name: string): string {
  return name.length > 7 ? `${name.slice(0, 4)}…${name.slice(-2).trim()}` : name;
}

function claimBands(claim: ClaimView, end: Micros, endings: EndingLabels): TimelineBand[] {
  const { lock, askedAt, heldAt, goneAt, finishedAt, ending, counts, isStuck } = claim;
  // A waiter that only polls or watches has no key that could be gone.
  const to = goneAt ?? finishedAt ?? end;
  const waits: TimelineBand = { kind: "waits", from: askedAt, to: heldAt ?? to, label: "" };
  if (heldAt === null) return [waits];
  const holds: TimelineBand = {
    kind: "holds",
    from: heldAt,
    to,
    label: lock,
    fill: drainingFill(isStuck ? [] : counts),
  };
  if (goneAt === null || goneAt === finishedAt) return [waits, holds];
  return [waits, holds, { kind: "wrong", from: goneAt, to: finishedAt ?? end, label: endings[ending ?? "expired"] }];
}
