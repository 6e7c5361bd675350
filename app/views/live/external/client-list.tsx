/** The external clients' cards above the store, or the connect hint while there are none. */
import { useRunState } from "../../../playback/live/use.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { Card, ExternalIcon } from "./card.tsx";
import { externalClientsOf } from "./clients.ts";
import css from "./external.module.css";
import { useGateway } from "./gateway-status.ts";
import { useExternalStrings } from "./messages.ts";

export function ExternalClientList() {
  const strings = useExternalStrings();
  const view = useThrottledView();
  const gateway = useGateway();
  const clock = useRunState(({ playing, speed }) => (playing ? (speed === 1 ? "real" : "other") : "still"));
  const externalClients = externalClientsOf(view);
  return (
    <div className={css["clients"]}>
      <h3>
        <ExternalIcon /> {gateway === null ? strings.recorded : strings.yourMachine}
        {gateway === "open" ? <small>{strings.clock[clock]}</small> : null}
      </h3>
      {externalClients.length === 0 && gateway === "open" ? <ConnectHint /> : null}
      <div className={css["cards"]}>
        {externalClients.map((externalClient) => (
          <Card key={externalClient.id} externalClient={externalClient} view={view} />
        ))}
      </div>
    </div>
  );
}

export function ConnectHint() {
  const strings = useExternalStrings();
  const ports = useRunState(({ spec }) => spec.config.etcd?.outside?.ports) ?? [];
  const endpoints = ports.map((port) => `127.0.0.1:${port}`);
  return (
    <>
      <p>
        {strings.point} <code>{endpoints.join(",")}</code>
      </p>
      <p>
        {strings.orTry} <code>{`curl ${endpoints[0]}/v3/kv/put -d '{"key":"aGk="}'`}</code>
      </p>
    </>
  );
}
