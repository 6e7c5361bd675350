/** Chooses the case to offer at the end of a run. This module loads every lock's cases. */
import { type LabView, lockNamed } from "../../../../engine/index.ts";
import { LAB_CASES, type LabConfig } from "../../../../engine/api/lock-labs.ts";
import type { Language } from "../../../i18n/language.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import type { Offer } from "./guided-offer.ts";

/** A story in which two holders both write to the resource, and the same story with fencing. */
const LOST_UPDATE_STORY = "pause-open-write";
const FENCE_STORY = "pause-fenced-write";

/** At the end of a run, the case that follows from it: the failure that it lacked, or the fix for the one that it had. */
export function closingOffer(lab: LabView, config: LabConfig, { lang }: Language, player: LivePlayback): Offer {
  const messages = LOCK_MESSAGES[lang];
  const overlap = lab.overlaps.at(-1);
  const open = (story: string) => () => player.openStory(story);
  if (overlap === undefined) return { label: messages.nextFailure, act: open(LOST_UPDATE_STORY) };
  if (lab.resource?.fenced === true) return {};
  const fix = fixFor(config, overlap.why);
  return fix === undefined
    ? { label: messages.nextOther, act: open(FENCE_STORY), why: messages.nextNoToken }
    : { label: messages.nextFence, act: open(fix) };
}

/** A case of the same lock in which the file is protected. Undefined if the lock has none. */
export function fixFor({ system }: LabConfig, cause = ""): string | undefined {
  // A fenced file is not enough, because some locks have no token to give it.
  const isSaved = ({ lab, expect }: (typeof LAB_CASES)[number]): boolean =>
    lab.system === system &&
    lab.fenced &&
    expect.some(({ type }) => type === "overlap") &&
    expect.some((one) => one.type === "lost-updates" && one.count === 0);
  return lockNamed(system).fixedBy?.[cause] ?? LAB_CASES.find(isSaved)?.id;
}
