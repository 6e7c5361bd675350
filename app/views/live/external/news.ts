/** What the headline says about external clients. */
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { leaderId } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { type ClaimStatus, type ExternalClient, externalClientsOf } from "./clients.ts";
import { useGateway } from "./gateway-status.ts";
import { type ExternalStrings, useExternalStrings } from "./messages.ts";

interface ExternalNews {
  readonly title: string;
  readonly tone: "notice" | "danger" | undefined;
  /** Empty unless the run's record is full. */
  readonly warning: string;
}

export function useExternalNews(view: Mirror): ExternalNews {
  const strings = useExternalStrings();
  const language = useLanguage();
  const gateway = useGateway();
  const recordEndsAt = useRunState((state) => state.recordEndsAt);
  const externalClients = externalClientsOf(view);
  const isClosed = gateway !== null && gateway !== "open";
  const hasLostLock = externalClients.some(({ claims }) => claims[0]?.state === "lost");
  const nobody = gateway === null ? strings.nobodyYet : strings.waiting;
  const title = isClosed
    ? strings.gatewayStatus[gateway]
    : externalClients.length === 0
      ? nobody
      : headlineFor(strings, language.list, externalClients, leaderId(view) !== null);
  const tone = isClosed ? "notice" : hasLostLock ? "danger" : undefined;
  return {
    title,
    tone,
    warning: recordEndsAt === undefined ? "" : strings.recordFull(language.seconds(recordEndsAt, 1)),
  };
}

function headlineFor(
  strings: ExternalStrings,
  list: Language["list"],
  externalClients: readonly ExternalClient[],
  hasLeader: boolean,
): string {
  const claims = externalClients.flatMap((externalClient) =>
    externalClient.claims.map(({ status, lock, isStuck }) => ({ ...externalClient, status, lock, isStuck })),
  );
  const first = (status: ClaimStatus, lock?: string) =>
    claims.find((one) => one.status === status && one.lock === (lock ?? one.lock));
  const [lost, dropped] = [first("lost"), first("dropped")];
  const holder = first("holds", lost?.lock);
  if (lost !== undefined)
    return holder === undefined ? strings.lost(lost.name) : strings.lostTo(lost.name, holder.name);
  if (holder?.isStuck === true) return strings.holdsStuck(holder.name, holder.lock);
  if (holder !== undefined && !hasLeader) return strings.holdsOn(holder.name);
  if (holder !== undefined)
    return holder.isCut ? strings.holdsCut(holder.name) : strings.holds(holder.name, holder.lock);
  if (dropped !== undefined) return strings.dropped(dropped.name);
  const names = externalClients.flatMap(({ name, connections }) => (connections > 0 ? [name] : []));
  return names.length === 0 ? strings.allLeft : strings.connected(list(names), names.length);
}
