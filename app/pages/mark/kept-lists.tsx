/** The lists that this browser keeps for the challenge. */
import { useStore } from "zustand";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import type { Desk } from "./desk.ts";
import css from "./mark.module.css";
import { MARK_MESSAGES } from "./messages.ts";

export function KeptLists({ desk }: { readonly desk: Desk }) {
  const messages = useMessages(MARK_MESSAGES);
  const lang = useLang();
  const { kept, pasted, marked } = useStore(desk.store);
  if (kept.length === 0) return null;
  const dates = new Intl.DateTimeFormat(lang, { dateStyle: "medium", timeStyle: "short" });
  return (
    <section className={css["choices"]} aria-label={messages.kept}>
      <b>{messages.kept}</b>
      {kept.map((list) => (
        <p key={list.key} className={css["kept"]}>
          <span>{list.title}</span>
          <small>{list.isMarked ? dates.format(list.savedAt) : messages.outcomes.waiting}</small>
          {list.key !== (list.isMarked ? marked : pasted)?.key && (
            <Button aria-label={`${messages.show}: ${list.title}`} onClick={() => desk.open(list)}>
              {messages.show}
            </Button>
          )}
          <Button aria-label={`${messages.delete}: ${list.title}`} onClick={() => desk.delete(list)}>
            {messages.delete}
          </Button>
        </p>
      ))}
    </section>
  );
}
