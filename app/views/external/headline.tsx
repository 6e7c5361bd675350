/** The headline about external clients, which is shown above the cluster's own. */
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useThrottledView } from "../panels/use-paced-view.ts";
import { leaderId } from "../../playback/store/selectors.ts";
import { useWorld } from "../../playback/store/use.ts";
import { useGateway } from "./gateway-status.ts";
import { type ExternalClient, externalClientsOf, type ClaimStatus } from "./clients.ts";
import css from "./outside.module.css";
import { useExternalStrings, type ExternalStrings } from "./words.ts";

export function Headline() {
  const strings = useExternalStrings();
  const { list, seconds } = useLanguage();
  const view = useThrottledView();
  const gateway = useGateway();
  const recordEndsAt = useWorld((world) => world.recordEndsAt);
  const externalClients = externalClientsOf(view);
  const isClosed = gateway !== null && gateway !== "open";
  const hasLostLock = externalClients.some(({ claims }) => claims[0]?.state === "lost");
  const nobody = gateway === null ? strings.nobodyYet : strings.waiting;
  return (
    <div role="status" className={css["headline"]} data-tone={isClosed ? "notice" : hasLostLock ? "harm" : undefined}>
      <h2>
        {isClosed
          ? strings.door[gateway]
          : externalClients.length === 0
            ? nobody
            : headlineFor(strings, list, externalClients, leaderId(view) !== null)}
      </h2>
      {recordEndsAt === undefined ? null : <p>{strings.recordFull(seconds(recordEndsAt, 1))}</p>}
    </div>
  );
}

function headlineFor(
  strings: ExternalStrings,
  list: Language["list"],
  externalClients: readonly ExternalClient[],
  hasLeader: boolean,
): string {
  const claims = externalClients.flatMap((externalClient) =>
    externalClient.claims.map(({ status, lock, isStuck }) => ({ ...externalClient, standing: status, lock, isStuck })),
  );
  const first = (status: ClaimStatus, lock?: string) =>
    claims.find((one) => one.standing === status && one.lock === (lock ?? one.lock));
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
