/** A lock's queue as one member stores it. Each key names its lease, and the entry that wrote it. */
import type { ReactNode } from "react";
import type { Micros } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import css from "./cards.module.css";
import { Follow, type Following } from "./follow.tsx";
import { type KeyModel, type LeaseModel, leaseText, levelOf } from "./key-model.ts";
import { STACK_MESSAGES } from "./messages.ts";

interface Props {
  readonly keys: readonly KeyModel[];
  readonly at: Micros;
  readonly columns: number;
  readonly following?: Following | undefined;
}

export function KeyCards({ keys, at, columns, following }: Props) {
  const messages = useMessages(STACK_MESSAGES);
  // The followed key takes the last place, if it is further back in the queue.
  const marked = keys.findIndex(({ id }) => following?.marks.key.has(id));
  const shown = keys.filter((_, i) => i < columns - 1 || i === Math.max(marked, columns - 1));
  return (
    <ol className={css["keys"]} style={{ "--columns": columns }}>
      {shown.map(({ id, name, rank, value, holds, watches, revision, entry, lease }, i) => (
        <li
          key={id}
          className={css["key"]}
          data-holds={holds ? "" : undefined}
          data-expired={levelOf(lease, at) === 0 ? "" : undefined}
          data-arrow={watches === shown[i - 1]?.id ? "" : undefined}
          data-marked={following?.marks.key.has(id) ? "" : undefined}
        >
          <p>
            <Follow kind="key" {...{ id, name, following }}>
              <b>{name}</b>
            </Follow>{" "}
            {value === null ? <span className={css["rank"]}>{rank}</span> : <samp title={value}>{value}</samp>}
          </p>
          <p className={css["origin"]}>
            {messages.revision(revision)} <span>{entry && messages.fromEntry(entry)}</span>
          </p>
          <LeaseLine lease={lease} at={at} isShort={columns > 3}>
            <Follow
              kind="lease"
              id={lease?.id ?? ""}
              name={`${name}: ${messages.lease}`}
              following={lease?.id ? following : undefined}
            >
              {messages.lease}
            </Follow>
          </LeaseLine>
        </li>
      ))}
      {keys.length === 0 && <li className={css["empty"]}>{messages.empty}</li>}
      {keys.length > shown.length && <li className={css["more"]}>{messages.more(keys.length - shown.length)}</li>}
    </ol>
  );
}

/** A lease with less than this part left is drawn as a warning. */
const LOW_LEVEL = 0.45;

interface LeaseProps {
  readonly lease: LeaseModel | null;
  readonly at: Micros;
  readonly isShort: boolean;
  /** The line's label. */
  readonly children: ReactNode;
}

export function LeaseLine({ lease, at, isShort, children }: LeaseProps) {
  const [text, level] = leaseText(lease, at, useLang(), isShort);
  return (
    <p className={css["lease"]} data-status={level === null ? (lease?.status ?? "none") : undefined}>
      {children} <b>{text}</b>
      {level !== null && <i data-low={level < LOW_LEVEL ? "" : undefined} style={{ "--level": level.toFixed(2) }} />}
    </p>
  );
}
