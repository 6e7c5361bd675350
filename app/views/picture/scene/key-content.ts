import { type Micros, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { LeaseModel } from "../model/key-model.ts";
import type { KeyContent, LeaseContent } from "../model/content.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { Wordings } from "../marks/text-fit.ts";

export function leaseContent(lease: LeaseModel | null, at: Micros, lang: Lang): LeaseContent {
  const { expiresAt = null, span = null } = lease?.countdown ?? {};
  const draining = expiresAt === null || span === null ? null : { from: expiresAt - span, to: expiresAt };
  return { lease, left: leftOf(lease, at, lang), draining };
}

function leftOf(lease: LeaseModel | null, at: Micros, lang: Lang): Wordings {
  const messages = PICTURE_MESSAGES[lang];
  if (lease === null) return messages.noLease;
  const expiresAt = lease.countdown?.expiresAt ?? null;
  if (expiresAt === null) return messages.leases[lease.status];
  return [messages.seconds((Math.max(0, expiresAt - at) / SECOND).toFixed(1))];
}

/** A key as it was just before the shown cause deleted it. */
export function asDeleted(key: KeyContent, lang: Lang): KeyContent {
  return { ...key, is: "deleted", holds: false, label: `${key.name}: ${PICTURE_MESSAGES[lang].deleted[0]}` };
}
