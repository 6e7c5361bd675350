import { memo } from "react";
import { type ResourceView, type ResourceWrite, SECOND, updatesLost } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePauseAt, useRunState } from "../../../../playback/live/use.ts";
import { originOf } from "../../../../playback/store/selectors.ts";
import { LAB_MESSAGES } from "../lab/messages.ts";
import { STATUS_MESSAGES } from "../../../picture/headline/status-messages.ts";
import { LOCK_MESSAGES } from "../../../stage/lock/messages.ts";
import { Badge } from "./badge.tsx";
import css from "./lock.module.css";

const SHOWN = 20;

/** The latest writes to the resource. Each one's time seeks to it. */
export const Writes = memo(function Writes({ resource }: { readonly resource: ResourceView }) {
  const messages = useMessages(LAB_MESSAGES);
  const { lostUpdates } = useMessages(LOCK_MESSAGES);
  return (
    <section role="group" aria-label={messages.resourceHeading}>
      {resource.lostUpdates === 0 ? null : <p className={css["danger"]}>{lostUpdates(updatesLost(resource))}</p>}
      <ol className={css["writes"]}>
        {resource.writes
          .slice(-SHOWN)
          .reverse()
          .map((write) => (
            <Write key={write.event} write={write} />
          ))}
      </ol>
    </section>
  );
});

const Write = memo(function Write({ write }: { readonly write: ResourceWrite }) {
  const { text, number, seconds } = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const labMessages = useMessages(LAB_MESSAGES);
  const origin = useRunState(originOf);
  const pauseAt = usePauseAt();
  const { client, token, at, fate, greatest } = write;
  const outcome = text(`lock.write.${fate}`, { greatest: greatest ?? "?" });
  return (
    <li data-outcome={fate}>
      <button type="button" aria-label={messages.goTo(seconds(at - origin))} onClick={() => pauseAt(at)}>
        {number((at - origin) / SECOND, 2)}
      </button>
      <Badge id={client} small />
      <span>{token === null ? "" : labMessages.token(token)}</span>
      <small>{outcome}</small>
    </li>
  );
});
