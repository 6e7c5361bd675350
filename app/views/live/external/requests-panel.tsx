/** Lists each external client's requests, the newest first. */
import { Fragment } from "react";
import { SECOND } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { externalClientsOf } from "./clients.ts";
import { ExternalIcon } from "./card.tsx";
import css from "./external.module.css";
import { useExternalStrings } from "./messages.ts";

export function ExternalRequestsPanel() {
  const strings = useExternalStrings();
  const { list, number, seconds } = useLanguage();
  const recordEndsAt = useRunState((state) => state.recordEndsAt);
  const externalClients = externalClientsOf(useThrottledView()).filter(({ asked }) => asked.length > 0);
  return externalClients.length === 0 ? null : (
    <div className={css["asked"]}>
      {externalClients.map(({ id, name, asked }) => (
        <Fragment key={id}>
          <h2>
            <ExternalIcon /> {strings.asked(name)}
          </h2>
          <ol>
            {asked.toReversed().map(({ n, at, method, about }, i, all) => {
              const between = n - 1 - (all[i + 1]?.n ?? 0);
              return (
                <Fragment key={n}>
                  <li>
                    <span>{number(at / SECOND, 3)}</span> <b>{method}</b> {about}
                  </li>
                  {between > 0 ? (
                    <li>
                      <span>…</span> {strings.more(between)}
                    </li>
                  ) : null}
                </Fragment>
              );
            })}
          </ol>
        </Fragment>
      ))}
      <p>
        {recordEndsAt === undefined
          ? strings.onRecord(list(externalClients.map(({ name }) => name)))
          : strings.partlyOnRecord(seconds(recordEndsAt, 1))}
      </p>
    </div>
  );
}
