import { memo } from "react";
import { type ResourceView, type ResourceWrite, SECOND } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePauseAt, useRunState } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { Badge } from "./badge.tsx";
import css from "./lock.module.css";

const SHOWN = 20;

/** The latest writes to the resource. Each one's time seeks to it. */
export const Writes = memo(function Writes({ resource }: { readonly resource: ResourceView }) {
  const { text } = useLanguage();
  return (
    <section role="group" aria-label={text("lock.resource")}>
      {resource.lostUpdates === 0 ? null : (
        <p className={css["danger"]}>{text("lock.lost-updates", { count: resource.lostUpdates })}</p>
      )}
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
  const origin = useRunState(originOf);
  const pauseAt = usePauseAt();
  const { client, token, at, fate, greatest } = write;
  const outcome =
    fate === "refused" ? text("lock.write.refused", { greatest: greatest ?? "?" }) : text(`lock.write.${fate}`);
  return (
    <li data-outcome={fate}>
      <button type="button" aria-label={text("events.go", { time: seconds(at - origin) })} onClick={() => pauseAt(at)}>
        {number((at - origin) / SECOND, 2)}
      </button>
      <Badge id={client} small />
      <span>{token === null ? "" : text("lock.token", { token })}</span>
      <small>{outcome}</small>
    </li>
  );
});
