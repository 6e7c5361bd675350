/** The headline's rules for a fault of etcd's members, its consequence and its cost. */
import { INCIDENT_PAUSE } from "../../../../engine/api/incidents.ts";
import { nameOf } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { confOf } from "../../../shared/view/facts.ts";
import { lastAction } from "../../../shared/view/last-action.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Facts, Headline } from "./rule.ts";
import { costText, faultsText, incidentOf, inOneLine, isStalled, outcomeText, recoveredAt } from "./trouble.ts";

const MESSAGES = defineMessages({
  en: {
    silentLeader: (id: string) => `${id} waits for its disk, and sends no heartbeats.`,
    stalled: "No write can commit.",
    lastVoters: "One more failure stops all writes.",
    fragile: "One more failure can stop all writes.",
    tooSlow: "That can cost the leader its place.",
    goOn: "Writes can still commit.",
    recovered: "Writes can commit again.",
  },
  zh: {
    silentLeader: (id) => `${id} 在等待磁盘，发不出心跳。`,
    stalled: "写入无法提交。",
    lastVoters: "再有一个故障，所有写入都会停止。",
    fragile: "再有一个故障，所有写入就可能停止。",
    tooSlow: "领导者可能因此下台。",
    goOn: "写入仍然可以提交。",
    recovered: "写入又可以提交了。",
  },
});

/** A title with longer faults than this leaves their consequence to the line under it. */
const FAULTS_IN_TITLE_MAX = 50;

export const stallText = (view: Mirror, language: Language): string =>
  inOneLine([faultsText(view, language), MESSAGES[language.lang].stalled], language);

/** A stall in which a member still leads: its disk, its followers' disks or its links hold the writes up. */
export function stallUnderLeader({ view, language, election }: Facts): Headline | null {
  if (view.etcd === null || election?.wonAt === null || !isStalled(view)) return null;
  const { silentLeader } = MESSAGES[language.lang];
  const silent = view.slow.syncs.find(({ id, isSilent }) => isSilent && id === view.status.leader);
  const faults = faultsText(view, language);
  // A handover and a new leader's first entry stall writes too, and have their own words.
  if (faults === "" || (!silent && election !== null && view.at - election.wonAt < view.timing.tick)) return null;
  const title = silent ? silentLeader(nameOf(view, silent.id, "title")) : stallText(view, language);
  return { title, detail: costText(view, language) ?? "" };
}

/** What went wrong and what it cost, until the next fault. */
export function aftermath({ view, language }: Facts): Headline | null {
  const incident = view.etcd && !isStalled(view) ? incidentOf(view) : null;
  const detail = incident && costText(view, language);
  if (!incident || !detail) return null;
  const action = lastAction(view);
  if (action?.means === "harm" && action.at > Math.max(recoveredAt(incident) ?? 0, incident.to ?? 0)) return null;
  return { title: outcomeText(view, incident, language) || MESSAGES[language.lang].recovered, detail };
}

/** For a few seconds after a recovery, the last repair or a lost lock, the incident replaces routine news. */
export function freshAftermath(facts: Facts): Headline | null {
  const { view, chain } = facts;
  const incident = chain === null ? incidentOf(view) : null;
  const at = incident && (recoveredAt(incident) ?? incident.to);
  const isFresh = at !== null && view.at - Math.max(at, incident?.to ?? 0, incident?.lock?.at ?? 0) < INCIDENT_PAUSE;
  return isFresh ? aftermath(facts) : null;
}

/** The faults of a cluster that still commits, and how close it is to a stall. Empty if it has none. */
export function riskText({ view, language }: Facts): string {
  const faults = view.etcd === null || view.status.leader === null || isStalled(view) ? "" : faultsText(view, language);
  return faults && inOneLine([faults, MESSAGES[language.lang][riskOf(view)]], language);
}

function riskOf(view: Mirror): "lastVoters" | "fragile" | "tooSlow" | "goOn" {
  const { turnout, slow, timing, network, status } = view;
  if (turnout !== null && turnout.answering.length <= turnout.needs) {
    // A voter that the leader cannot reach may yet form a quorum with the others.
    const running = confOf(view).voters.filter((id) => view.members.get(id)?.liveness === "running");
    return running.length === turnout.needs ? "lastVoters" : "fragile";
  }
  const ofLeader = [
    ...slow.disks.filter(({ id }) => id === status.leader),
    ...slow.links.filter(
      ({ from, to }) =>
        (from === status.leader || to === status.leader) && view.members.has(from) && view.members.has(to),
    ),
  ];
  const slowest = Math.max(network.latencyMax, ...ofLeader.map(({ takes }) => takes));
  return slowest > timing.tick * timing.electionTicks ? "tooSlow" : "goOn";
}

export function standingFault(facts: Facts): Headline | null {
  const { view, language } = facts;
  const title = riskText(facts);
  if (title === "") return null;
  // A slow disk that has not been used yet is no part of the last incident.
  const cost = (incidentOf(view)?.to === null && costText(view, language)) || "";
  const faults = faultsText(view, language);
  if (faults.length <= FAULTS_IN_TITLE_MAX) return { title, detail: cost };
  return { title: faults, detail: cost || MESSAGES[language.lang][riskOf(view)] };
}
