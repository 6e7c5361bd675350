/** Says what a step did, by comparing the run before it with the run after it. */
import { clientName } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { clientRows, hasLock } from "../../../stage/lock/card-model.ts";
import { nextRequestOf } from "../../../stage/stack/next-request.ts";
import type { LiveSystem, TakenStep } from "../live-system.ts";
import { LIVE_MESSAGES } from "./messages.ts";

export interface StepNews {
  readonly did: string;
  /** Why the client gave up, and whether the step took long enough for a new leader. */
  readonly remark: string | null;
}

export function stepNews(system: LiveSystem, step: TakenStep, lang: Lang): StepNews | null {
  const did = outcomeOf(system, step, lang);
  return did === null ? null : { did, remark: system.stepRemark(step, lang) };
}

/** The most important change comes first. */
function outcomeOf(system: LiveSystem, step: TakenStep, lang: Lang): string | null {
  const {
    before,
    after: { lab },
    client: id,
  } = step;
  if (before.lab === null || lab === null) return null;
  const messages = LIVE_MESSAGES[lang].step;
  const who = clientName(id);
  const was = before.lab.clients.find((client) => client.id === id);
  const row = clientRows(lab).find(({ client }) => client.id === id);
  if (was === undefined || row === undefined) return null;
  const { client, watches } = row;
  const effect = system.stepEffect(step, lang);
  const write = lab.resource?.writes.findLast((one) => one.client === id && one.at > before.at);
  const hasRead = lab.resource?.counter?.reads.some((one) => one.client === id && one.at > before.at);
  const isLock = hasLock(lab);
  if (isLock && client.believes && !was.believes) return messages.holds(who);
  if (write !== undefined) return (write.fate === "refused" ? messages.refused : messages.counted)(who);
  if (effect?.isFailure) return effect.text;
  if (client.state === "gave-up" && was.state !== "gave-up")
    return (was.believes ? messages.lost : messages.gaveUp)(who);
  if (effect !== null) return effect.text;
  if (client.notifications > was.notifications) return messages.woke(who);
  if (client.state === "waiting" && watches !== null) return messages.waits(who, clientName(watches));
  if (hasRead) return messages.read(who);
  return messages.ran(who, nextRequestOf(was, before.lab, system.programs, lang) ?? "");
}
