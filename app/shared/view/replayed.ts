/** Rebuilds the page's view of any moment from a replay's deltas. */
import { BEAT, type MemberView, type Micros, present } from "../../../engine/index.ts";
import { entryAt, type Replay, type ViewsReplay } from "../../../engine/api/replay.ts";
import { duringBeat } from "./beat.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "./mirror.ts";

/** A seek applies at most this many deltas. */
const KEPT_EVERY = 64;

interface Cursor {
  /** The views after every `KEPT_EVERY` deltas. */
  readonly kept: Mirror[];
  count: number;
  view: Mirror;
}

const cursors = new WeakMap<ViewsReplay, Cursor>();

/** The number of deltas up to a time on the replay's clock. The first one also holds before its time. */
export function deltasUpTo({ deltas, origin }: ViewsReplay, at: Micros): number {
  let low = 1;
  let high = deltas.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((deltas[middle]?.at ?? Infinity) <= origin + at) low = middle + 1;
    else high = middle;
  }
  return low;
}

function viewAfter(views: ViewsReplay, count: number): Mirror {
  const cursor = cursors.get(views) ?? { kept: [EMPTY_MIRROR], count: 0, view: EMPTY_MIRROR };
  cursors.set(views, cursor);
  const nearest = Math.min(cursor.kept.length - 1, Math.floor(count / KEPT_EVERY));
  if (cursor.count > count || cursor.count < nearest * KEPT_EVERY) {
    cursor.count = nearest * KEPT_EVERY;
    cursor.view = cursor.kept[nearest] ?? EMPTY_MIRROR;
  }
  for (const delta of views.deltas.slice(cursor.count, count)) {
    cursor.view = applyDelta(cursor.view, delta);
    cursor.count += 1;
    if (cursor.count % KEPT_EVERY === 0) cursor.kept[cursor.count / KEPT_EVERY] = cursor.view;
  }
  return cursor.view;
}

/**
 * The result has the simulation's times. Between two samples of a long run, it stays at the earlier one.
 * @param at on the replay's clock
 */
export function viewAt(replay: Replay, at: Micros, isInBeat = false): Mirror {
  if (isInBeat) return duringBeat(viewAt(replay, at - BEAT), viewAt(replay, at));
  const views = present(replay.views, "a replay with views");
  const { origin, hasHops } = views;
  const view = viewAfter(views, deltasUpTo(views, at));
  const now = hasHops ? origin + at : view.at;
  const withTimer = (member: MemberView): MemberView => {
    const resets = replay.servers.find(({ id }) => id === member.id)?.timer ?? [];
    const [since = 0, span = null] = resets.length === 0 ? [] : entryAt(resets, now - origin);
    const setAt = origin + since;
    return span === null ? member : { ...member, timer: { kind: "election", setAt, firesAt: setAt + span } };
  };
  return { ...view, at: now, members: new Map([...view.members].map(([id, member]) => [id, withTimer(member)])) };
}
