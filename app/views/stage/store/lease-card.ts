/** Decides the state and text of a lease's card. */
import { type LeaseView, type Micros, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { GRID_MESSAGES } from "./messages.ts";
import type { CardModel } from "./model.ts";

export interface LeaseFacts extends Pick<LeaseView, "ttl" | "state" | "by"> {
  /** Null if the lease has ended, or if no leader is counting it down. */
  readonly left: Micros | null;
  /** The time since the lease ended or, if it has not, since its last renewal. */
  readonly age: Micros;
  /** Whether its keep-alives have stopped. */
  readonly isUnrenewed: boolean;
}

type LeaseStatus = Pick<CardModel, "state" | "status" | "remark" | "warning" | "level">;

/** @param digits the decimal places of the countdown, which rounds up so that it never shows 0 early */
export function leaseStatus(
  { ttl, state, by, left, age, isUnrenewed }: LeaseFacts,
  lang: Lang,
  digits = 0,
): LeaseStatus {
  const { lease: messages } = GRID_MESSAGES[lang];
  const seconds = Math.floor(age / SECOND);
  if (state === "expired" || state === "revoked") return { state: "ended", status: messages[state](seconds) };
  if (left === null && state === "alive")
    return { state: "uncounted", status: messages.uncounted, warning: messages.noLeader };
  const unit = SECOND / 10 ** digits;
  const status = left ? messages.left(((Math.ceil(left / unit) * unit) / SECOND).toFixed(digits)) : messages.expiring;
  const level = Math.min(1, (left ?? 0) / (ttl * SECOND));
  if (isUnrenewed) return { state: "unrenewed", status, level, warning: messages.silent(seconds) };
  return { state: "alive", status, level, ...(by === "keep-alive" && { remark: messages.renewed }) };
}
