/** What the run means for the programs; the cluster's own line stands under it. */
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePacedView } from "../panels/use-paced-view.ts";
import { leaderId } from "../../playback/store/selectors.ts";
import { useWorld } from "../../playback/store/use.ts";
import { useGateway } from "./gateway-status.ts";
import { type ExternalClient, externalClientsOf, type Standing } from "./clients.ts";
import css from "./outside.module.css";
import { useWords, type Words } from "./words.ts";

export function Headline() {
  const words = useWords();
  const { list, seconds } = useLanguage();
  const view = usePacedView();
  const door = useGateway();
  const recordEndsAt = useWorld((world) => world.recordEndsAt);
  const externalClients = externalClientsOf(view);
  const isShut = door !== null && door !== "open";
  const isHarmed = externalClients.some(({ claims }) => claims[0]?.state === "lost");
  const nobody = door === null ? words.nobodyYet : words.waiting;
  return (
    <div role="status" className={css["headline"]} data-tone={isShut ? "notice" : isHarmed ? "harm" : undefined}>
      <h2>
        {isShut
          ? words.door[door]
          : externalClients.length === 0
            ? nobody
            : newsOf(words, list, externalClients, leaderId(view) !== null)}
      </h2>
      {recordEndsAt === undefined ? null : <p>{words.recordFull(seconds(recordEndsAt, 1))}</p>}
    </div>
  );
}

function newsOf(
  words: Words,
  list: Language["list"],
  externalClients: readonly ExternalClient[],
  hasLeader: boolean,
): string {
  const claims = externalClients.flatMap((externalClient) =>
    externalClient.claims.map(({ standing, lock, isStuck }) => ({ ...externalClient, standing, lock, isStuck })),
  );
  const first = (standing: Standing, lock?: string) =>
    claims.find((one) => one.standing === standing && one.lock === (lock ?? one.lock));
  const [lost, dropped] = [first("lost"), first("dropped")];
  const holder = first("holds", lost?.lock);
  if (lost !== undefined) return holder === undefined ? words.lost(lost.name) : words.lostTo(lost.name, holder.name);
  if (holder?.isStuck === true) return words.holdsStuck(holder.name, holder.lock);
  if (holder !== undefined && !hasLeader) return words.holdsOn(holder.name);
  if (holder !== undefined) return holder.isCut ? words.holdsCut(holder.name) : words.holds(holder.name, holder.lock);
  if (dropped !== undefined) return words.dropped(dropped.name);
  const names = externalClients.flatMap(({ name, connections }) => (connections > 0 ? [name] : []));
  return names.length === 0 ? words.allLeft : words.connected(list(names), names.length);
}
