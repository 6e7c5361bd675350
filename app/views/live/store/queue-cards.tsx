import { nameOf, type EtcdView } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { keyFace } from "../../picture/faces/key.ts";
import { KeyCard } from "../../picture/paint/key-card.tsx";
import { PICTURE_MESSAGES } from "../../picture/scene/messages.ts";
import picture from "../../picture/paint/picture.module.css";
import { keyContent } from "../../picture/systems/etcd/store-content.ts";
import { pointStyle, rem } from "../../picture/paint/style.ts";
import { useRuler } from "../../picture/paint/use-ruler.ts";
import { queueCards, queueName, queuesOf } from "../../picture/systems/etcd/queues.ts";
import { useRoom } from "../../picture/paint/use-room.ts";
import css from "./controls.module.css";

const CARD = { least: 110, most: 180, height: 72, gap: 10 };
/** Above each card stands its rank. */
const RANK_HEIGHT = 18;

/** The keys of each lock and election that a terminal has joined, in their order. */
export default function QueueCards({ view, etcd }: { readonly view: Mirror; readonly etcd: EtcdView }) {
  const language = useLanguage();
  const { lang } = language;
  const ruler = useRuler();
  const [measure, room] = useRoom();
  const space = room.width * 16 - 32;
  const places = Math.max(2, Math.floor(space / (CARD.least + CARD.gap)));
  return (
    <div ref={measure} className={css["queues"]}>
      {queuesOf(etcd).map((queue) => {
        const keys = queueCards(queue, view, etcd, lang);
        const shown = keys.slice(0, places);
        const pitch = Math.min(CARD.most, space / Math.max(2, shown.length));
        const boxAt = (place: number) => ({
          x: place * pitch,
          y: RANK_HEIGHT,
          width: pitch - CARD.gap,
          height: CARD.height,
        });
        return (
          <div key={queue.lock} role="group" aria-label={queueName(queue, lang)}>
            <code>{queue.lock}</code> {keys.length > places && PICTURE_MESSAGES[lang].moreKeys(keys.length - places)}
            <div className={picture["picture"]} style={{ height: rem(RANK_HEIGHT + CARD.height + 4) }}>
              {shown.map(({ id, rank, holds }, place) => (
                <b key={id} style={pointStyle({ x: place * pitch + 8, y: 0 })} data-holds={holds}>
                  {rank}
                </b>
              ))}
              <ol>
                {shown.map((key, place) => (
                  <KeyCard
                    key={key.id}
                    face={keyFace(
                      { view, language, ruler },
                      keyContent(key, view.at, lang, (id) => nameOf(view, id)),
                      boxAt(place),
                    )}
                    lang={lang}
                  />
                ))}
              </ol>
            </div>
          </div>
        );
      })}
    </div>
  );
}
