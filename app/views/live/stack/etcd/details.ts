/** Says what a step did to etcd, and what its faults have cost. */
import { clientName, nameOf } from "../../../../../engine/index.ts";
import { hasLock } from "../../../stage/lock/card-model.ts";
import { lockHeadline } from "../../../picture/headline/lock-headline.ts";
import { isApplied } from "../../../picture/model/chain.ts";
import { ETCD_PROGRAMS } from "../../../picture/systems/etcd/programs.ts";
import { setbackOf } from "../../../stage/waits/setbacks.ts";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";
import { detailsOf, type OwnDetails } from "../frame/details.ts";
import type { LiveDetails } from "../live-system.ts";
import { followedText } from "./followed-text.ts";

const stepEffect: OwnDetails["stepEffect"] = ({ before, after, client: id }, lang) => {
  const messages = DETAIL_MESSAGES[lang].step;
  const who = clientName(id);
  const isLock = after.lab !== null && hasLock(after.lab);
  const hasFailed = [...(after.etcd?.requests.values() ?? [])].some(
    (request) =>
      request.client === id && request.sentAt >= before.at && ["failed", "unknown"].includes(request.outcome),
  );
  const entry = [...(after.etcd?.entries.values() ?? [])].findLast(
    (one) => one.client === id && isApplied(one) && !before.etcd?.entries.has(one.id),
  );
  if (entry === undefined) return hasFailed ? { text: messages.failed(who), isFailure: true } : null;
  if (entry.action === "grant") return { text: messages.lease(who) };
  if (entry.isTxn && entry.revision === null) return { text: messages.unchanged(who) };
  if (entry.action === "put")
    return {
      text: (isLock && entry.keys[0]?.startsWith(`${after.lab?.lock}/`) ? messages.queued : messages.wrote)(who),
    };
  return isLock && entry.revision !== null && before.lab?.queue[0]?.client === id
    ? { text: messages.released(who) }
    : null;
};

const stepRemark: OwnDetails["stepRemark"] = ({ before, after, client: id }, lang) => {
  const won = after.candidacies.findLast(({ outcome, pre, to }) => outcome === "won" && !pre && (to ?? 0) > before.at);
  const election =
    won === undefined ? null : DETAIL_MESSAGES[lang].step.elected(nameOf(after, won.candidate, "title"), won.term);
  const client = after.lab?.clients.find((one) => one.id === id);
  const reason = client?.setback && client.setback.at >= before.at ? setbackOf(after, client, lang)?.sentence : null;
  return [reason, election].filter(Boolean).join(" ") || null;
};

const details: LiveDetails = {
  ...detailsOf({ programs: ETCD_PROGRAMS, followedText, stepEffect, stepRemark }),
  headline: lockHeadline,
};

export default details;
