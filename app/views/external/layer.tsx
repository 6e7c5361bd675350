/** The external clients' area of the stage, and their connections to the cluster. */
import { useMemo } from "react";
import { isDown } from "../../../engine/index.ts";
import { useView, useRunState } from "../../playback/live/use.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { leaderId } from "../../playback/store/selectors.ts";
import { useThrottledView } from "../panels/use-throttled-view.ts";
import { lane, type StageBox, type StageLayout } from "../cluster/geometry.ts";
import type { StageExtensionProps } from "../cluster/extension.ts";
import { Card, ExternalIcon } from "./card.tsx";
import { useGateway } from "./gateway-status.ts";
import { type ClaimStatus, type ExternalClient, externalClientsOf } from "./clients.ts";
import { areaOf, cardOf, isNarrow, layoutWithExternalClients } from "./layout.ts";
import css from "./outside.module.css";
import { type ExternalStrings, useExternalStrings } from "./messages.ts";

const styleOf = ({ x, y, width, height }: StageBox) => ({ left: x, top: y, width, height });

export function ExternalClientsLayer({ layout }: { readonly layout: StageLayout }) {
  const strings = useExternalStrings();
  const view = useThrottledView();
  const gateway = useGateway();
  const clock = useRunState(({ playing, speed }) => (playing ? (speed === 1 ? "real" : "other") : "still"));
  const externalClients = externalClientsOf(view);
  const narrow = isNarrow(layout);
  const area = areaOf(layout);
  return (
    // A stage gesture that started here would capture the pointer from the buttons.
    <div
      className={css["wing"]}
      data-narrow={narrow ? "" : undefined}
      onPointerDown={(event) => event.stopPropagation()}
    >
      <div className={css["ground"]} style={styleOf(area)}>
        <h2>
          <ExternalIcon /> {gateway === null ? strings.recorded : strings.yourMachine}
          {gateway === "open" ? <small>{strings.clock[clock]}</small> : null}
        </h2>
        {externalClients.length === 0 && gateway === "open" ? <ConnectHint /> : null}
      </div>
      <svg className={css["lines"]} width={layout.width} height={layout.height} aria-hidden>
        {externalClients.map(({ id, member, connections, isCut }) => {
          const [from, to] = [layout.places.get(id), layout.places.get(member)];
          if (from === undefined || to === undefined || connections === 0) return null;
          const { a, b } = lane(from, to, 0);
          const state = isCut ? "cut" : isDown(view.members.get(member)?.liveness) ? "dead" : "open";
          return (
            <path
              key={id}
              data-line={state}
              d={`M${narrow ? a.x : area.x + area.width / 2} ${a.y}H${a.x}L${b.x} ${b.y}`}
            />
          );
        })}
      </svg>
      {externalClients.map((externalClient, i) => (
        <Card
          key={externalClient.id}
          externalClient={externalClient}
          view={view}
          style={styleOf(cardOf(layout, i, externalClients.length))}
        />
      ))}
    </div>
  );
}

function ConnectHint() {
  const strings = useExternalStrings();
  const ports = useRunState(({ spec }) => spec.config.etcd?.outside?.ports) ?? [];
  const endpoints = ports.map((port) => `127.0.0.1:${port}`);
  return (
    <>
      <p>
        {strings.point}
        <code>
          {endpoints.map((endpoint, i) => (
            <span key={endpoint}>{i < endpoints.length - 1 ? `${endpoint},` : endpoint}</span>
          ))}
        </code>
      </p>
      <p className={css["optional"]}>
        {strings.orTry}
        <code>
          curl {endpoints[0]}/v3/kv/put <span>{`-d '{"key":"aGk="}'`}</span>
        </code>
      </p>
    </>
  );
}

/** The stage extension for a run with external clients. Undefined for any other run. */
export function useExternalExtension(): StageExtensionProps | undefined {
  const ids = useView(
    (view) =>
      view.etcd?.programs &&
      externalClientsOf(view)
        .map(({ id }) => id)
        .join(" "),
  );
  return useMemo(() => {
    const externalClients = ids?.split(" ").filter(Boolean);
    return (
      externalClients && {
        arrange: (members, size) => layoutWithExternalClients(members, externalClients, size),
        Layer: ExternalClientsLayer,
        Headline,
      }
    );
  }, [ids]);
}

/** The headline about external clients, which is shown above the cluster's own. */
function Headline() {
  const strings = useExternalStrings();
  const { list, seconds } = useLanguage();
  const view = useThrottledView();
  const gateway = useGateway();
  const recordEndsAt = useRunState((state) => state.recordEndsAt);
  const externalClients = externalClientsOf(view);
  const isClosed = gateway !== null && gateway !== "open";
  const hasLostLock = externalClients.some(({ claims }) => claims[0]?.state === "lost");
  const nobody = gateway === null ? strings.nobodyYet : strings.waiting;
  return (
    <div role="status" className={css["headline"]} data-tone={isClosed ? "notice" : hasLostLock ? "danger" : undefined}>
      <h2>
        {isClosed
          ? strings.gatewayStatus[gateway]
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
