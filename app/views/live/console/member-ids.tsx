import type { ReactNode } from "react";
import { givenName } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import css from "../panels/etcd/console.module.css";
import { ETCD_MESSAGES } from "../panels/etcd/messages.ts";

/** Commands and their output know a member only by its id, so this line says which id is whose. */
export function MemberIds(): ReactNode {
  const { consoleIds } = useMessages(ETCD_MESSAGES);
  const topology = useView((view) => view.topology);
  const named = useView(memberIds).flatMap((id) => {
    const name = givenName(topology, id);
    return name === undefined ? [] : { id, ...name };
  });
  return named.length === 0 ? null : (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard scrolling needs the focus
    <ul className={css["ids"]} aria-label={consoleIds} tabIndex={0}>
      {named.map(({ id, full, short }) => (
        <li key={id} title={full}>
          <code>{id}</code> <bdi aria-hidden>{short}</bdi>
          <span className="sr-only">{full}</span>
        </li>
      ))}
    </ul>
  );
}
