/** Says what a step did, by comparing the run before it with the run after it. */
import { clientName, type LabView, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { clientRows, hasLock } from "../../../stage/lock/card-model.ts";
import { isApplied } from "../../../stage/stack/entry-text.ts";
import { nextRequestOf } from "../../../stage/stack/next-request.ts";
import { setbackOf } from "../../../stage/waits/setbacks.ts";
import { LIVE_MESSAGES } from "./messages.ts";

export interface StepNews {
  readonly did: string;
  /** Why the client gave up, and whether the step took long enough for a new leader. */
  readonly remark: string | null;
}

export function stepNews(before: Mirror, after: Mirror, id: ProcessId, lang: Lang): StepNews | null {
  if (before.lab === null || after.lab === null) return null;
  const did = outcomeOf([before, before.lab], [after, after.lab], id, lang);
  const won = after.candidacies.findLast(({ outcome, pre, to }) => outcome === "won" && !pre && (to ?? 0) > before.at);
  const election = won === undefined ? null : LIVE_MESSAGES[lang].step.elected(won.candidate, won.term);
  const client = after.lab.clients.find((one) => one.id === id);
  const reason = client?.setback && client.setback.at >= before.at ? setbackOf(after, client, lang)?.sentence : null;
  return did === null ? null : { did, remark: [reason, election].filter(Boolean).join(" ") || null };
}

type Moment = readonly [Mirror, LabView];

/** The most important change comes first. */
function outcomeOf([before, labBefore]: Moment, [after, lab]: Moment, id: ProcessId, lang: Lang): string | null {
  const messages = LIVE_MESSAGES[lang].step;
  const who = clientName(id);
  const was = labBefore.clients.find((client) => client.id === id);
  const row = clientRows(lab).find(({ client }) => client.id === id);
  if (was === undefined || row === undefined) return null;
  const { client, watches } = row;
  const hasFailed = [...(after.etcd?.requests.values() ?? [])].some(
    (request) =>
      request.client === id && request.sentAt >= before.at && ["failed", "unknown"].includes(request.outcome),
  );
  const entry = [...(after.etcd?.entries.values() ?? [])].findLast(
    (one) => one.client === id && isApplied(one) && !before.etcd?.entries.has(one.id),
  );
  const write = lab.resource?.writes.findLast((one) => one.client === id && one.at > before.at);
  const hasRead = lab.resource?.counter?.reads.some((one) => one.client === id && one.at > before.at);
  const isLock = hasLock(lab);
  if (isLock && client.believes && !was.believes) return messages.holds(who);
  if (write !== undefined) return (write.fate === "refused" ? messages.refused : messages.counted)(who);
  if (hasFailed && entry === undefined) return messages.failed(who);
  if (client.state === "gave-up" && was.state !== "gave-up")
    return (was.believes ? messages.lost : messages.gaveUp)(who);
  if (entry?.action === "grant") return messages.lease(who);
  if (entry?.isTxn && entry.revision === null) return messages.unchanged(who);
  if (entry?.action === "put")
    return (isLock && entry.keys[0]?.startsWith(`${lab.lock}/`) ? messages.queued : messages.wrote)(who);
  if (isLock && entry !== undefined && entry.revision !== null && labBefore.queue[0]?.client === id)
    return messages.released(who);
  if (client.notifications > was.notifications) return messages.woke(who);
  if (client.state === "waiting" && watches !== null) return messages.waits(who, clientName(watches));
  if (hasRead) return messages.read(who);
  return messages.ran(who, nextRequestOf(was, labBefore, lang) ?? "");
}
