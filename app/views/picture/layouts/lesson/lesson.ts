/** What a lesson knows beyond the view of one moment: its staging, and the whole of its replay. */
import { type LeaseView, type Micros, SECOND } from "../../../../../engine/index.ts";
import type { Replay, Staging, ViewsReplay } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Type, Wordings } from "../../marks/text-fit.ts";
import type { ReplayedCause, ReplayMoment } from "../../replayed-scene.ts";
import { LESSON_WORDS } from "./messages.ts";

export interface Lesson {
  readonly replay: Replay;
  readonly staging: Staging;
  /** On the replay's clock. */
  readonly at: Micros;
  /** The start of the scene, on the simulation's clock. */
  readonly since: Micros;
}

export const lessonOf = ({ replay, staging = {}, at }: ReplayMoment, { since }: ReplayedCause): Lesson => ({
  replay,
  staging,
  at,
  since,
});

export const NOTE: Type = { size: 13 };
export const STRONG: Type = { size: 13, weight: 650 };
/** The height of a row of notes. */
export const ROW = 16;

/** A renewal is pointed out for this long. */
const RENEWAL_STAYS: Micros = SECOND;

type Tables = NonNullable<NonNullable<NonNullable<ViewsReplay["deltas"][number]["parts"]>["etcd"]>["tables"]>;

/** The changes to etcd's part of the view, from the replay's start to its end. */
export const changesIn = ({ replay }: Lesson): Tables[] =>
  replay.views?.deltas.flatMap(({ parts }) => parts?.etcd?.tables ?? []) ?? [];

/** A still cannot show a bar being refilled, so this gives the seconds before and after. Empty without a recent renewal. */
export function renewalOf(lesson: Lesson, lease: LeaseView | undefined, now: Micros, lang: Lang): Wordings {
  if (lease?.by !== "keep-alive" || lease.renewedAt < Math.max(lesson.since, now - RENEWAL_STAYS)) return [];
  const before = changesIn(lesson)
    .flatMap(({ leases }) => leases?.changed ?? [])
    .findLast(({ id, renewedAt }) => id === lease.id && renewedAt < lease.renewedAt);
  if (before?.expiresAt == null) return [];
  const left = (before.expiresAt - lease.renewedAt) / SECOND;
  return LESSON_WORDS[lang].renewed(left.toFixed(lease.ttl - left < 0.1 ? 2 : 1), lease.ttl);
}
