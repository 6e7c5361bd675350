/** One member's store. The keys slide towards a fixed bay, and the key in the bay holds the lock. */
import { STACK_MESSAGES } from "../messages.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import { keyFace } from "./faces/key.ts";
import type { StoreFace } from "./faces/store.ts";
import { KeyCard } from "./key-card.tsx";
import { PICTURE_MESSAGES } from "./messages.ts";
import { useLeaving } from "./motion.ts";
import { Marks } from "./paint.tsx";
import { StoreHeading } from "./store-heading.tsx";
import css from "./store.module.css";
import { boxStyle } from "./style.ts";

export function Store({ face, ...props }: PictureProps & { readonly face: StoreFace }) {
  const { scene, controls } = props;
  const { lang } = scene.language;
  const { bay, between, keys, more } = face;
  // A key that is deleted leaves from the place that it had.
  const [deleted, forget] = useLeaving(keys, ({ id }) => scene.store.keys.every((key) => key.id !== id));
  return (
    <section aria-label={STACK_MESSAGES[lang].store} data-panel="keys">
      {bay && (
        <div className={css["bay"]} style={boxStyle(bay.box)} data-bay="">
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
            onFollow={controls && (() => controls.following.toggle("key", key.id))}
          />
        ))}
        {deleted.map((one) => (
          <KeyCard
            key={one.id}
            face={keyFace(scene, one.key, one.box, "deleted")}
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
