/** What the lock protects, as the chip beside the clients' heading says it. */
import { checksTokens, clientName, type LabView, type ResourceView, updatesLost } from "../../../../engine/index.ts";
import { fencingOf } from "../../../../engine/api/lock-labs.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { hasLock } from "../../stage/lock/card-model.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { Wordings } from "../marks/text-fit.ts";

export const protectedResource = ({ lab }: Mirror): ResourceView | null =>
  lab !== null && (hasLock(lab) || lab.goal === "counter") ? lab.resource : null;

/** Tokens solve a problem that a newcomer has not met yet, so they appear only with that problem, or on request. */
export function fencingMatters({ overlaps, resource }: LabView, isFollowing: boolean): boolean {
  const { fenced = false, lostUpdates = 0, refused = 0 } = resource ?? {};
  return isFollowing || fenced || overlaps.length + lostUpdates + refused > 0;
}

export interface ResourceContent {
  readonly name: Wordings;
  /** The damage, or else the refusals. Null if there are none. */
  readonly news: string | null;
  readonly isDamaged: boolean;
  readonly fencing: string;
  /** Empty for a counter, and for a file that nobody has written. */
  readonly writer: Wordings;
}

/** @param believed the clients' holds, which show whether this lock issues tokens before anything is written */
export function resourceContent(
  resource: ResourceView,
  believed: LabView["believed"],
  lang: Lang,
  label?: string,
): ResourceContent {
  const messages = PICTURE_MESSAGES[lang];
  const { counter, lostUpdates, refused, writer, fenced } = resource;
  const lacksTokens = fenced && (writer !== null || believed.length > 0) && !checksTokens({ resource, believed });
  // A counter loses updates, and a file takes stale writes.
  const damage = (counter ? messages.lost : LOCK_MESSAGES[lang].staleWrites)(updatesLost(resource));
  const usual = counter ? messages.counter(counter.value) : messages.file;
  return {
    name: label ? [counter ? `${label}: ${counter.value}` : label] : usual,
    news: lostUpdates > 0 ? damage : refused > 0 ? messages.refused(refused) : null,
    isDamaged: lostUpdates > 0,
    writer: writer && !counter ? messages.lastWriter(clientName(writer)) : [],
    fencing: messages.fencing[lacksTokens ? "noTokens" : fencingOf(resource)],
  };
}
