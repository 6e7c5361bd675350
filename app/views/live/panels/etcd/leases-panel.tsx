/** The Leases panel: each lease's full id, TTL, client and keys, and the cause of its last renewal. */
import { memo } from "react";
import { isTerminal, type LeaseView, nameOf } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useView } from "../../../../playback/live/use.ts";
import { ETCD_MESSAGES } from "./messages.ts";
import { TryCommands } from "./try-commands.tsx";
import css from "./etcd.module.css";

const KEYS_LISTED_MAX = 8;

export default function LeasesPanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const leases = useView((view) => view.etcd?.leases ?? null);
  if (leases === null) return null;
  const listed = [...leases.values()];
  const alive = listed.filter(({ endedAt }) => endedAt === null);
  const ended = listed.filter(({ endedAt }) => endedAt !== null).toReversed();
  return (
    <div className={css["pad"]}>
      {listed.length === 0 ? <p className={css["quiet"]}>{messages.leasesNone}</p> : null}
      <ol className={css["cards"]}>
        {[...alive, ...ended].map((lease) => (
          <Lease key={lease.id} lease={lease} />
        ))}
      </ol>
    </div>
  );
}

const Lease = memo(function Lease({ lease }: { readonly lease: LeaseView }) {
  const { text, seconds } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const isOwn = useView(({ etcd }) => etcd !== null && isTerminal(etcd, lease.grantedTo));
  const client = useView((view) => lease.grantedTo && nameOf(view, lease.grantedTo));
  const { id, ttl, renewedAt, by, renewals, keys, state, endedAt } = lease;
  return (
    <li className={css["card"]} data-state={state}>
      <p className={css["headline"]}>
        <b>
          {messages.leasesLease} <code>{id}</code>
        </b>
        <span>{text(`leases.state.${state}`)}</span>
      </p>
      <p className={css["line"]}>
        {messages.leasesTtl(ttl)}
        {client === null ? null : ` · ${messages.leasesGrantedTo(client)}`}
        {` · ${messages.leasesRenewals(renewals)}`}
      </p>
      <p className={css["line"]}>
        {endedAt === null
          ? text(`leases.by.${by}`, { at: seconds(renewedAt, 1) })
          : messages.leasesEnded(seconds(endedAt, 1))}
      </p>
      {keys.length === 0 ? null : (
        <p className={css["chips"]}>
          {keys.slice(0, KEYS_LISTED_MAX).map((key) => (
            <code key={key}>{key}</code>
          ))}
          {keys.length > KEYS_LISTED_MAX ? <span>{messages.leasesMore(keys.length - KEYS_LISTED_MAX)}</span> : null}
        </p>
      )}
      {endedAt === null && isOwn ? (
        <TryCommands commands={[`lease keep-alive ${id}`, `put session on --lease=${id}`, `lease revoke ${id}`]} />
      ) : null}
    </li>
  );
});
