/** The words for what is wrong with the servers, and for what that has cost. */
import {
  causeSentence,
  costLine,
  explainsStall,
  faultIntervals,
  faultSentence,
  faultsAt,
  type Incident,
  incidentAt,
  PAST,
  PRESENT,
  roughTime,
  type ServerFault,
} from "../../../../engine/api/incidents.ts";
import { isEqual, type Micros, nameOf, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages, inLang } from "../../../i18n/messages.ts";
import { memoized } from "../../../shared/memoized.ts";
import { accountFor, livenessOf, namer } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

const MESSAGES = defineMessages({
  en: {
    nowLeads: (id: string) => `${id} now leads.`,
    leadsAgain: (id: string) => `${id} leads again.`,
    slowDisk: (id: string, time: string) => `${id}’s disk takes up to ${time} for an fsync.`,
    unstarted: (id: string) => `${id} is a member, but has not started.`,
  },
  zh: {
    nowLeads: (id) => `现在 ${id} 是领导者。`,
    leadsAgain: (id) => `${id} 再次成为领导者。`,
    slowDisk: (id, time) => `${id} 的磁盘每次 fsync 最多需要 ${time}。`,
    unstarted: (id) => `${id} 已是成员，但还没有启动。`,
  },
});

/** A title has room for this many faults. The picture marks all of them. */
const FAULTS_NAMED = 2;

export const incidentOf: (view: Mirror) => Incident | null = memoized((view) => incidentAt(accountFor(view), view.at));

export const isStalled = ({ cost }: Mirror): boolean => [...cost.stalls.values()].at(-1)?.to === null;

export const inOneLine = (sentences: readonly (string | null | undefined | false)[], { lang }: Language): string =>
  sentences.filter(Boolean).join(lang === "en" ? " " : "");

function startedMembers({ memberIds, membership }: Mirror): ProcessId[] {
  return memberIds.filter((id) => membership.every((one) => one.id !== id || (one.is !== "removed" && one.isStarted)));
}

type SlowDisk = Mirror["slow"]["disks"][number];

const slowDisks = (view: Mirror): SlowDisk[] => view.slow.disks.filter(({ id }) => livenessOf(id)(view) === "running");

/** Its waits come and go with the writes, so a slow disk is named by its fsync's time unless it stalls the cluster. */
const slowDiskSentence = ({ id, takes }: SlowDisk, view: Mirror, lang: Lang): string =>
  MESSAGES[lang].slowDisk(nameOf(view, id, "title"), inLang(roughTime(takes), lang));

/** Empty if no member or link has a fault. */
export function faultsText(view: Mirror, language: Language): string {
  const { lang } = language;
  const faults = faultsAt(accountFor(view), view.at, startedMembers(view));
  const unstarted = view.membership.filter(({ is, isStarted }) => is === "voter" && !isStarted);
  const sentences = [
    ...faults.flatMap((fault) =>
      fault.is === "disk" && !isStalled(view) ? [] : inLang(faultSentence(fault, PRESENT, namer(view, "title")), lang),
    ),
    ...(isStalled(view) ? [] : slowDisks(view)).map((disk) => slowDiskSentence(disk, view, lang)),
    ...unstarted.map(({ id }) => MESSAGES[lang].unstarted(nameOf(view, id, "title"))),
  ];
  return inOneLine(sentences.slice(0, FAULTS_NAMED), language);
}

/** The times at which a fault has ended since the last stall began, or without one, during the incident. */
function repairsIn(view: Mirror, { stalls, from }: Incident): Micros[] {
  const since = stalls.at(-1)?.from ?? from;
  return faultIntervals(accountFor(view)).flatMap(({ to }) => (to !== null && to > since ? to : []));
}

/**
 * The faults just before the first repair in the last stall, or at its end. Without a stall, before the last repair.
 * Those that remain are in the present tense.
 */
function pastFaults(view: Mirror, incident: Incident, { lang }: Language): string[] {
  const account = accountFor(view);
  const [stall, repairs] = [incident.stalls.at(-1), repairsIn(view, incident)];
  const at = stall ? Math.min(stall.to ?? view.at, ...repairs) : Math.max(incident.from, ...repairs);
  const standing = faultsAt(account, view.at, account.servers);
  const sentenceOf = (fault: ServerFault): string => {
    const disk = fault.is === "disk" && fault.who.length === 1 && slowDisks(view).find(({ id }) => id === fault.who[0]);
    if (disk) return slowDiskSentence(disk, view, lang);
    return inLang(
      faultSentence(fault, standing.some((one) => isEqual(one, fault)) ? PRESENT : PAST, namer(view, "title")),
      lang,
    );
  };
  return faultsAt(account, at - 1, account.servers)
    .slice(0, FAULTS_NAMED)
    .map(sentenceOf);
}

/** A leader's loss does not explain a stall that needed a repair to end, or a quorum that several faults have cost. */
function isWholeCause(view: Mirror, incident: Incident): boolean {
  const [{ cause }, stall] = [incident, incident.stalls.at(-1)];
  if (cause && stall && !explainsStall(accountFor(view), cause, stall)) return false;
  const [first] = cause?.obstacles ?? [];
  if (first?.kind === "lost-quorum") return first.because !== undefined;
  return first?.kind !== "crash" || repairsIn(view, incident).every((at) => at > (incident.stalls.at(-1)?.to ?? 0));
}

/** What went wrong, and who leads as a result. Empty if neither is known. */
export function outcomeText(view: Mirror, incident: Incident, language: Language): string {
  const { nowLeads, leadsAgain } = MESSAGES[language.lang];
  const change = incident.leaderChanges.at(-1);
  // A later stall has a cause of its own.
  const isLatest = change !== undefined && change.at >= (incident.stalls.at(-1)?.from ?? 0);
  const cause = isLatest && isWholeCause(view, incident) ? causeSentence(incident.cause, namer(view, "title")) : null;
  const result =
    isLatest &&
    change.process === view.status.leader &&
    (change.before === change.process ? leadsAgain : nowLeads)(nameOf(view, change.process, "title"));
  const what = cause ? [inLang(cause, language.lang)] : pastFaults(view, incident, language);
  return inOneLine([...what, what.length < FAULTS_NAMED && result], language);
}

/** Null if the latest incident has cost nothing. */
export function costText(view: Mirror, { lang }: Language): string | null {
  const incident = incidentOf(view);
  const line = incident && costLine(incident, namer(view, "title"));
  return line && inLang(line, lang);
}

/** When the incident's last stall ended, or its last leader was elected. Null during a stall, and if it had neither. */
export function recoveredAt({ stalls, leaderChanges }: Incident): Micros | null {
  const at = Math.max(stalls.at(-1)?.to ?? -1, leaderChanges.at(-1)?.at ?? -1);
  return at < 0 || stalls.at(-1)?.to === null ? null : at;
}
