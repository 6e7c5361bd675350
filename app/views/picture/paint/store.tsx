/** One member's store. The keys slide towards a bay, and the key in the bay holds the lock. */
import { STACK_MESSAGES } from "../model/messages.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import { keyFace } from "../faces/key.ts";
import type { StoreFace } from "../faces/store.ts";
import { KeyCard } from "./key-card.tsx";
import { asDeleted } from "../scene/key-content.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { useLeaving } from "./motion.ts";
import { Marks } from "./paint.tsx";
import { StoreHeading } from "./store-heading.tsx";
import css from "./store.module.css";
import { boxStyle, flag, slidingStyle } from "./style.ts";

export function Store({ face, ...props }: PictureProps & { readonly face: StoreFace }) {
  const { scene, controls } = props;
  const { lang } = scene.language;
  const { bay, between, keys, more } = face;
  // A deleted key leaves from the place that it had, once its trail has ended.
  const [deleted, forget] = useLeaving(
    keys,
    ({ id, key }) => key.is !== "lease" && scene.store.keys.every((one) => one.id !== id),
  );
  return (
    <section aria-label={STACK_MESSAGES[lang].store} data-panel="keys">
      {bay && (
        <div
          className={css["bay"]}
          style={slidingStyle(bay.box)}
          data-bay=""
          data-at-once={flag(keys[0]?.key.is === "deleted")}
        >
          <Marks of={bay.marks} within={bay.box} />
        </div>
      )}
      <StoreHeading {...props} marks={face.marks} status={face.status} menus={scene.layout.heads.store} />
      <div className={css["between"]}>
        <Marks of={between.marks} />
      </div>
      <ol>
        {keys.map((key) => (
          <KeyCard
            key={key.id}
            face={key}
            lang={lang}
            onFollow={controls && (() => controls.following.toggle(key.key.is === "lease" ? "lease" : "key", key.id))}
          />
        ))}
        {deleted.map((one) => (
          <KeyCard
            key={one.id}
            face={keyFace(scene, asDeleted(one.key, lang), one.box)}
            lang={lang}
            onLeft={() => forget(one)}
          />
        ))}
      </ol>
      {more && (
        <button
          type="button"
          className={css["more"]}
          style={boxStyle(more.box)}
          title={PICTURE_MESSAGES[lang].moreKeys(more.count)}
          aria-haspopup="menu"
          disabled={controls === undefined}
          onClick={(event) => controls?.open("keys", openingOf(event))}
        >
          <Marks of={more.marks} within={more.box} />
        </button>
      )}
    </section>
  );
}
