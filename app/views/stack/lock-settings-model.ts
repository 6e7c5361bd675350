import type { ResourceView } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { hasLock } from "../stage/lock/card-model.ts";
import { LOCK_MESSAGES } from "../stage/lock/messages.ts";
import { CONTROL_MESSAGES } from "./messages.ts";

export const protectedResource = ({ lab }: Mirror): ResourceView | null =>
  lab !== null && hasLock(lab) ? lab.resource : null;

/** A counter loses updates, and a file takes stale writes. Null while the resource is intact. */
export function damageText(resource: ResourceView | null, lang: Lang): string | null {
  const { counter, lostUpdates = 0 } = resource ?? {};
  if (lostUpdates === 0) return null;
  return (counter ? CONTROL_MESSAGES[lang].lost : LOCK_MESSAGES[lang].staleWrites)(lostUpdates);
}
