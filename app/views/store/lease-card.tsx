/** A lease, whose fill drains with its remaining time. */
import { type LeaseView, type Micros, SECOND } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { type CardContext, ClientCard } from "./client-card.tsx";
import { isUnrenewed, timeLeft, wholeSeconds } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";

const ID_DIGITS = 4;

interface Props extends CardContext {
  readonly lease: LeaseView;
  /** There is room for a third line. */
  readonly isTall: boolean;
}

export function LeaseCard({ lease, isTall, ...context }: Props) {
  const { lease: messages } = useMessages(STORE_MESSAGES);
  const { seconds } = useLanguage();
  const { view } = context;
  const { id, ttl, grantedTo, renewedAt, by, state, endedAt } = lease;
  const left = timeLeft(lease, view.at);
  const isAtRisk = isUnrenewed(lease, view);
  const since = (at: Micros): string => seconds(Math.floor((view.at - at) / SECOND) * SECOND, 0);
  const countdown =
    left === null ? messages.uncounted : left === 0 ? messages.expiring : messages.left(seconds(wholeSeconds(left), 0));
  return (
    <ClientCard
      {...context}
      client={grantedTo}
      lease={id}
      state={endedAt !== null ? "ended" : isAtRisk ? "unrenewed" : "alive"}
      aside={`…${id.slice(-ID_DIGITS)}`}
      title={`${id} · TTL ${ttl} s`}
      style={{ "--level": Math.min(1, (left ?? Number.POSITIVE_INFINITY) / (ttl * SECOND)) }}
    >
      {endedAt === null ? (
        <span>
          <strong>{countdown}</strong>
          {by === "keep-alive" && left !== null && !isAtRisk ? <small> · {messages.renewed}</small> : null}
        </span>
      ) : (
        <span>
          {messages[state === "expired" ? "expired" : "revoked"](view.at - endedAt < SECOND ? null : since(endedAt))}
        </span>
      )}{" "}
      {isAtRisk && isTall ? <span>{messages.silent(since(renewedAt))}</span> : null}
    </ClientCard>
  );
}
