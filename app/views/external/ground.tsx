/** The programs' side of the stage, and their lines into the cluster. */
import { isDown } from "../../../engine/index.ts";
import { usePacedView } from "../panels/use-paced-view.ts";
import { type Box, lane, type StageLayout } from "../cluster/geometry.ts";
import { useWorld } from "../../playback/store/use.ts";
import { Card } from "./card.tsx";
import { useGateway } from "./gateway-status.ts";
import { externalClientsOf } from "./clients.ts";
import { cardOf, groundOf, isNarrow } from "./layout.ts";
import { OutsideMark } from "./mark.tsx";
import css from "./outside.module.css";
import { useWords } from "./words.ts";

const styleOf = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

export function Ground({ layout }: { readonly layout: StageLayout }) {
  const words = useWords();
  const view = usePacedView();
  const door = useGateway();
  const clock = useWorld(({ playing, speed }) => (playing ? (speed === 1 ? "real" : "other") : "still"));
  const externalClients = externalClientsOf(view);
  const narrow = isNarrow(layout);
  const ground = groundOf(layout);
  return (
    // A stroke that begins here would take the pointer from the buttons.
    <div
      className={css["wing"]}
      data-narrow={narrow ? "" : undefined}
      onPointerDown={(event) => event.stopPropagation()}
    >
      <div className={css["ground"]} style={styleOf(ground)}>
        <h2>
          <OutsideMark /> {door === null ? words.recorded : words.yourMachine}
          {door === "open" ? <small>{words.clock[clock]}</small> : null}
        </h2>
        {externalClients.length === 0 && door === "open" ? <Invitation /> : null}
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
              d={`M${narrow ? a.x : ground.x + ground.width / 2} ${a.y}H${a.x}L${b.x} ${b.y}`}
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

function Invitation() {
  const words = useWords();
  const ports = useWorld(({ spec }) => spec.config.etcd?.outside?.ports) ?? [];
  const endpoints = ports.map((port) => `127.0.0.1:${port}`);
  return (
    <>
      <p>
        {words.point}
        <code>
          {endpoints.map((endpoint, i) => (
            <span key={endpoint}>{i < endpoints.length - 1 ? `${endpoint},` : endpoint}</span>
          ))}
        </code>
      </p>
      <p className={css["optional"]}>
        {words.orTry}
        <code>
          curl {endpoints[0]}/v3/kv/put <span>{`-d '{"key":"aGk="}'`}</span>
        </code>
      </p>
    </>
  );
}
