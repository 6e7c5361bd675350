import type { EtcdView } from "../../../engine/index.ts";
import { useLang } from "../../i18n/store.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import type { Following } from "../stage/stack/follow.tsx";
import { KeyCards } from "../stage/stack/key-cards.tsx";
import { cardsIn, isNarrow } from "../stage/stack/layout.ts";
import { useRoom } from "../stage/stack/use-room.ts";
import css from "./controls.module.css";
import { queueCards, queueName, queuesOf } from "../stage/stack/queues.ts";

interface Props {
  readonly view: Mirror;
  /** One member's store. */
  readonly etcd: EtcdView;
  readonly following?: Following;
}

/** The keys of each lock and election that a terminal has joined, in their order. */
export default function QueueCards({ view, etcd, following }: Props) {
  const lang = useLang();
  const [measure, { width }] = useRoom();
  const queues = queuesOf(etcd);
  return (
    <div ref={measure} className={css["queues"]}>
      {queues.map((queue) => (
        <div key={queue.lock} role="group" aria-label={queueName(queue, lang)}>
          {queues.length > 1 && <code>{queue.lock}</code>}
          <KeyCards
            keys={queueCards(queue, view, etcd, lang)}
            at={view.at}
            columns={isNarrow(width) ? 2 : cardsIn(width - 2, queue.claims.length)}
            following={following}
          />
        </div>
      ))}
    </div>
  );
}
