/** The external clients' area of the stage, and their connections to the cluster. */
import { isDown } from "../../../engine/index.ts";
import { useThrottledView } from "../panels/use-paced-view.ts";
import { type StageBox, lane, type StageLayout } from "../cluster/geometry.ts";
import { useWorld } from "../../playback/store/use.ts";
import { Card } from "./card.tsx";
import { useGateway } from "./gateway-status.ts";
import { externalClientsOf } from "./clients.ts";
import { cardOf, areaOf, isNarrow } from "./layout.ts";
import { ExternalIcon } from "./mark.tsx";
import css from "./outside.module.css";
import { useExternalStrings } from "./words.ts";

const styleOf = ({ x, y, width, height }: StageBox) => ({ left: x, top: y, width, height });

export function ExternalClientsLayer({ layout }: { readonly layout: StageLayout }) {
  const strings = useExternalStrings();
  const view = useThrottledView();
  const gateway = useGateway();
  const clock = useWorld(({ playing, speed }) => (playing ? (speed === 1 ? "real" : "other") : "still"));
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
  const ports = useWorld(({ spec }) => spec.config.etcd?.outside?.ports) ?? [];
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
