/** The Watches panel: each watch's client, range and start revision, and the events delivered to it. */
import { memo } from "react";
import { nameOf, type WatchView } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useView } from "../../../../playback/live/use.ts";
import css from "./etcd.module.css";
import { ETCD_MESSAGES } from "./messages.ts";

export default function WatchesPanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const watches = useView((view) => view.etcd?.watches ?? null);
  if (watches === null) return null;
  const listed = [...watches.values()].toSorted(
    (a, b) => Number(a.state === "cancelled") - Number(b.state === "cancelled"),
  );
  return (
    <div className={css["pad"]}>
      {listed.length === 0 ? <p className={css["quiet"]}>{messages.watchesNone}</p> : null}
      <ol className={css["cards"]}>
        {listed.map((watch) => (
          <Watch key={watch.id} watch={watch} />
        ))}
      </ol>
    </div>
  );
}

const Watch = memo(function Watch({ watch }: { readonly watch: WatchView }) {
  const { text } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const client = useView((view) => nameOf(view, watch.client));
  const member = useView((view) => nameOf(view, watch.member, "title"));
  const { target, startRevision, state, why, delivered, deliveredCount } = watch;
  const isAhead = useView(({ etcd }) => state === "synced" && startRevision > (etcd?.revision ?? 0) + 1);
  return (
    <li className={css["card"]} data-state={state}>
      <p className={css["headline"]}>
        <b>
          <code>{target}</code>
        </b>
        <span>{isAhead ? messages.watchesAhead(startRevision) : text(`watches.state.${state}`)}</span>
      </p>
      <p className={css["line"]}>
        {messages.watchesBy(client, member)} ·{" "}
        {startRevision === 0 ? messages.watchesFromNow : messages.watchesFrom(startRevision)} ·{" "}
        {messages.watchesDelivered(deliveredCount)}
      </p>
      {why === null ? null : <p className={css["line"]}>{why}</p>}
      {delivered.length === 0 ? null : (
        <ol className={css["events"]} aria-label={messages.watchesEvents}>
          {delivered.toReversed().map(({ type, key, revision }, i) => (
            <li key={`${revision}/${key}/${delivered.length - i}`} data-type={type}>
              <span>{revision}</span>
              <b>{type === "put" ? "PUT" : "DELETE"}</b>
              <code>{key}</code>
            </li>
          ))}
        </ol>
      )}
    </li>
  );
});
