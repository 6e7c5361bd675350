/** The card at the end of a row. A lease's card drains with its remaining time. */
import "../../../shared/ui/css.ts";
import css from "./cards.module.css";
import type { CardModel, StoreActions } from "./model.ts";

export function SideCard({ card, onCard }: { readonly card: CardModel; readonly onCard: StoreActions["onCard"] }) {
  const { name, aside, fault, tooltip, state, status, remark, warning, level = 0 } = card;
  const props = { className: css["card"], "data-state": state, title: tooltip, style: { "--level": level } };
  const content = (
    <>
      <span className={css["title"]}>
        <b title={name}>{name}</b> {fault === null ? <small>{aside}</small> : <em>{fault}</em>}
      </span>{" "}
      <span className={css["status"]}>
        <span title={tooltip ?? status}>{status}</span>
        {remark === undefined ? null : <small> · {remark}</small>}
      </span>{" "}
      {warning === undefined ? null : <span className={css["warning"]}>{warning}</span>}
    </>
  );
  if (onCard === undefined) return <div {...props}>{content}</div>;
  return (
    <button
      {...props}
      type="button"
      aria-haspopup="menu"
      onClick={({ currentTarget, detail }) => onCard(card, currentTarget, detail === 0)}
    >
      {content}
    </button>
  );
}
