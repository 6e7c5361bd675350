/** etcd's store: a row for each key and each watch, on one revision axis. */
import type { ReactNode, Ref } from "react";
import { useMessages } from "../../../i18n/store.ts";
import "../../../shared/ui/css.ts";
import { extent, revisionsOn } from "./axis.ts";
import { KeyTable } from "./key-table.tsx";
import { GRID_MESSAGES } from "./messages.ts";
import type { StoreActions, StoreModel } from "./model.ts";
import css from "./store.module.css";
import { WatchTable } from "./watch-table.tsx";

/** A column fits this many digits. Longer numbers label every other column. */
const DIGITS_MAX = 4;

interface Props extends StoreActions {
  readonly model: StoreModel;
  /** A search field and paging buttons, for the two ends of the header. */
  readonly search?: ReactNode;
  readonly pager?: ReactNode;
  /** Notes on the rows that were left out. */
  readonly keysNote?: ReactNode;
  readonly watchesNote?: ReactNode;
  /** Receives the element in which the keys scroll. */
  readonly scroller?: Ref<HTMLDivElement>;
}

export function StoreGrid({ model, search, pager, keysNote, watchesNote, scroller, ...actions }: Props) {
  const messages = useMessages(GRID_MESSAGES);
  const { axis, revision, compactRevision, groups, watches } = model;
  const { first, last, widths, isNarrow = false } = axis;
  const labelled = revisionsOn(axis).filter((one) => String(last).length <= DIGITS_MAX || (last - one) % 2 === 0);
  const hasSearch = search !== undefined;
  const hasNext = groups.some(({ isNext }) => isNext === true);
  return (
    <div
      className={css["store"]}
      // With `:has()` in its place, every new row would restyle all the others.
      data-narrow={isNarrow ? "" : undefined}
      style={{ "--name": widths.name, "--next": widths.next, "--side": widths.side }}
    >
      <div className={css["header"]}>
        {search ?? <small aria-hidden>{messages.revision}</small>}
        <div className={css["numbers"]} aria-hidden>
          {labelled.map((one) => (
            <span
              key={one}
              style={{ left: extent(axis, one).left }}
              data-is={one < compactRevision ? "compacted" : one > revision ? "future" : undefined}
            >
              {one}
              {one === last && hasSearch && !isNarrow ? <small>{messages.revision}</small> : null}
            </span>
          ))}
        </div>
        <span className={css["nextLabel"]} aria-hidden>
          {hasNext ? messages.next : null}
        </span>
        <b aria-hidden>{hasSearch ? messages.leases : null}</b>
        {pager ? <div className={css["pager"]}>{pager}</div> : null}
      </div>
      <div className={css["plot"]}>
        <div className={css["background"]} aria-hidden>
          {revision >= first && revision <= last ? <div className={css["now"]} style={extent(axis, revision)} /> : null}
          {hasNext ? <div className={css["next"]} /> : null}
          {revisionsOn(axis).map((one) => (
            <i key={one} style={{ left: extent(axis, one).left }} />
          ))}
          {compactRevision > first ? (
            <div className={css["compacted"]} style={extent(axis, first, compactRevision)}>
              {hasSearch ? null : <span>{messages.compacted}</span>}
            </div>
          ) : null}
        </div>
        <div ref={scroller} className={css["keys"]}>
          {groups.length === 0 ? null : <KeyTable model={model} {...actions} />}
          {keysNote ? <p className={css["note"]}>{keysNote}</p> : null}
        </div>
        {watches.length === 0 ? null : (
          <div className={css["watches"]}>
            <WatchTable model={model} onCard={actions.onCard} />
            {watchesNote ? <p className={css["note"]}>{watchesNote}</p> : null}
          </div>
        )}
      </div>
    </div>
  );
}
