/** The revision axis: its numbers and paging buttons, and the grid lines behind the rows. */
import type { EtcdView } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { type RevisionAxis, revisionsOn } from "./axis.ts";
import { STORE_MESSAGES } from "./messages.ts";
import css from "./store.module.css";

/** A column fits this many digits. Longer numbers label every other column. */
const DIGITS_MAX = 4;

interface Props {
  readonly axis: RevisionAxis;
  readonly etcd: EtcdView;
}

interface HeaderProps extends Props {
  readonly query: string;
  readonly onQuery: (query: string) => void;
  /** Ends the axis at this revision. Null follows the current one. */
  readonly onPin: (revision: number | null) => void;
}

export function AxisHeader({ axis, etcd, query, onQuery, onPin }: HeaderProps) {
  const messages = useMessages(STORE_MESSAGES);
  const { first, last, hasEarlier, xOf } = axis;
  const later = last + (last - first + 1);
  const labelled = revisionsOn(axis).filter((one) => String(last).length <= DIGITS_MAX || (last - one) % 2 === 0);
  return (
    <div className={css["header"]}>
      <input
        type="search"
        value={query}
        aria-label={messages.find}
        placeholder={messages.find}
        autoCapitalize="off"
        spellCheck={false}
        onChange={(event) => onQuery(event.target.value)}
      />
      <div className={css["numbers"]} aria-hidden>
        {labelled.map((revision) => (
          <span
            key={revision}
            style={{ left: xOf(revision) }}
            data-compacted={revision < etcd.compactRevision ? "" : undefined}
          >
            {revision}
            {revision === last && !axis.isNarrow ? <small>{messages.revisionAxis}</small> : null}
          </span>
        ))}
      </div>
      <span className={css["nextLabel"]} aria-hidden>
        {messages.next}
      </span>
      <b aria-hidden>{messages.leases}</b>
      {hasEarlier || last < etcd.revision ? (
        <div className={css["pager"]}>
          <Button
            look="quiet"
            square
            aria-label={messages.earlier}
            disabled={!hasEarlier}
            onClick={() => onPin(first - 1)}
          >
            ‹
          </Button>
          <Button
            look="quiet"
            square
            aria-label={messages.later}
            disabled={last === etcd.revision}
            onClick={() => onPin(later < etcd.revision ? later : null)}
          >
            ›
          </Button>
          {later < etcd.revision ? (
            <Button look="quiet" square aria-label={messages.latest} onClick={() => onPin(null)}>
              »
            </Button>
          ) : null}
        </div>
      ) : null}
    </div>
  );
}

export function AxisBackground({
  axis,
  etcd: { revision, compactRevision },
  hasNext,
}: Props & { readonly hasNext: boolean }) {
  return (
    <div className={css["background"]} aria-hidden>
      {compactRevision > axis.first ? (
        <div className={css["compacted"]} style={{ width: axis.xOf(compactRevision) }} />
      ) : null}
      {axis.last === revision ? <div className={css["now"]} style={{ left: axis.xOf(revision) }} /> : null}
      {hasNext ? <div className={css["next"]} /> : null}
      {revisionsOn(axis).map((one) => (
        <i key={one} style={{ left: axis.xOf(one) }} />
      ))}
    </div>
  );
}
