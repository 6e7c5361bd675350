/** One member's store. The keys slide towards a fixed bay, and the key in the bay holds the lock. */
import type { AnimationEventHandler } from "react";
import { clientName } from "../../../../../engine/index.ts";
import { STACK_MESSAGES } from "../messages.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import { type Box, pathData } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import { KeyCard } from "./key-card.tsx";
import { PICTURE_MESSAGES } from "./messages.ts";
import { useLeaving } from "./motion.ts";
import shared from "./picture.module.css";
import { applyOf, boxAt } from "./routes.ts";
import type { Scene } from "./scene.ts";
import { Sheet } from "./sheet.tsx";
import type { KeyFace } from "./store-face.ts";
import css from "./store.module.css";
import { boxStyle, flag, pointStyle, rem } from "./style.ts";
import { fit, sized, widthOf } from "./text-fit.ts";

/** A key that leaves is drawn as it was when the queue last changed, and its lease of that time is out of date. */
const NO_LEASE = { lease: null, left: [""], draining: null };

export function Store(props: PictureProps) {
  const { scene, controls } = props;
  const { layout, language, store, keys } = scene;
  const messages = PICTURE_MESSAGES[language.lang];
  // A key that is deleted leaves from the place that it had.
  const placed = keys.map((key, place) => ({ id: key.id, key, place }));
  const [deleted, forget] = useLeaving(placed, ({ id }) => store.keys.every((key) => key.id !== id));
  const hidden = store.keys.length - keys.length;
  const hasQueue = store.form !== "single" || keys.length > 1;
  const rest = boxAt(layout.keys, 1);
  return (
    <section className={css["store"]} aria-label={STACK_MESSAGES[language.lang].store} data-panel="keys">
      <Head {...props} />
      <Origins scene={scene} />
      {layout.keys.map(
        (box, place) =>
          (hasQueue || place === 0) &&
          place >= keys.length + Math.sign(hidden) && <i key={box.x} className={css["empty"]} style={boxStyle(box)} />,
      )}
      {!hasQueue && store.comparison && <Comparison scene={scene} box={{ ...rest, width: layout.width - rest.x }} />}
      {!hasQueue && !store.comparison && (
        <p className={css["empty"]} style={boxStyle({ ...rest, width: layout.width - rest.x })}>
          {store.watchers}
        </p>
      )}
      <ol>
        {placed.map(({ id, key, place }) => (
          <Key key={id} {...props} face={key} place={place} />
        ))}
        {deleted.map((one) => (
          <Key
            key={one.id}
            {...props}
            face={{ ...one.key, ...NO_LEASE }}
            place={one.place}
            onLeft={() => forget(one)}
          />
        ))}
      </ol>
      {keys.map(({ id, watches }, place) => {
        const { x, y, height } = boxAt(layout.keys, place);
        const point = { x: x - layout.keyGap / 2 + (place === 1 ? 2 : 0), y: y + height / 2 };
        return (
          place > 0 &&
          watches === keys[place - 1]?.id && (
            <i key={id} className={css["watch"]} style={pointStyle(point)}>
              <Glyph name="left" />
            </i>
          )
        );
      })}
      {hidden > 0 && (
        <button
          type="button"
          className={css["more"]}
          style={boxStyle(boxAt(layout.keys, keys.length))}
          title={messages.moreKeys(hidden)}
          aria-haspopup="menu"
          disabled={controls === undefined}
          onClick={(event) => controls?.open("keys", openingOf(event))}
        >
          <b>+{hidden}</b> {messages.more}
        </button>
      )}
    </section>
  );
}

/** The heading, the bay with its tab, and what the row's order means. */
function Head({ scene, controls }: PictureProps) {
  const { layout, language, store, keys, model, view } = scene;
  const messages = PICTURE_MESSAGES[language.lang];
  const stack = STACK_MESSAGES[language.lang];
  const head = layout.heads.store;
  const bay = boxAt(layout.keys, 0);
  const title = messages.storeOf(model.store.member ?? "");
  const titleWidth = widthOf(title, { size: layout.isPhone ? 14 : 15, isBold: true });
  const isRoomy = bay.width >= 170;
  const rim = isRoomy ? 5 : 3.5;
  const tabRoom = bay.width + rim - titleWidth - 4;
  const tab = fit(store.holder, { size: 13, isBold: true }, tabRoom - 32);
  const isHeld = keys[0]?.holds === true;
  const { revision } = model.store.etcd;
  const behind = (view.etcd?.revision ?? revision) - revision;
  const aboutX = Math.max(boxAt(layout.keys, 1).x, head.x + titleWidth + 8);
  const room = layout.width - aboutX - 18;
  const marked = keys.findIndex(({ id }) => model.marks.key.has(id));
  const { rank = "", entry } = keys[marked] ?? {};
  const about = entry === undefined ? store.about : [...messages.origin(rank || (keys[marked]?.name ?? ""), entry), ""];
  const aboutMin = widthOf(about.at(-2) ?? "", { size: 14 }) + 14;
  const remark = behind > 0 ? stack.behind(behind) : messages.everyServer;
  const wordings = [stack.revision(revision), messages.shortRevision(revision)];
  const status = fit([...wordings.map((one) => `${one} · ${remark}`), ...wordings], { size: 14 }, room - aboutMin);
  const aboutRoom = room - widthOf(status, { size: 14 }) - 14;
  return (
    <>
      {store.form !== "plain" && (
        <div
          className={css["bay"]}
          style={{ ...boxStyle(bay), "--rim": rem(rim) }}
          data-held={flag(isHeld)}
          data-bay=""
        >
          {isHeld && tabRoom >= 18 && (
            <b
              data-bare={flag(tab === "")}
              style={{ fontSize: rem(sized(tab, { size: isRoomy ? 15 : 13, isBold: true }, tabRoom - 38)) }}
            >
              <Glyph name="lock" /> {tab}
            </b>
          )}
        </div>
      )}
      <div className={shared["head"]} style={boxStyle(head)}>
        <b>{title}</b>{" "}
        <span className={css["about"]} style={{ left: rem(aboutX - head.x) }} data-marked={flag(entry !== undefined)}>
          {fit(about, { size: 14, isBold: entry !== undefined }, aboutRoom)}
        </span>
        <span className={css["status"]} data-behind={flag(behind > 0)}>
          {controls ? controls.storeHead(status) : status}
        </span>
      </div>
    </>
  );
}

function Comparison({ scene: { store, language }, box }: { readonly scene: Scene; readonly box: Box }) {
  if (store.comparison === null) return null;
  const { client, request, text, actual } = store.comparison;
  const messages = PICTURE_MESSAGES[language.lang];
  const condition = messages.condition(text);
  const skipped = messages.skipped(request.txn?.success.join(", ") ?? "");
  return (
    <div className={css["comparison"]} style={boxStyle(box)} data-comparison="">
      <p>
        <b>{messages.transactionOf(clientName(client))}</b> <em>{messages.actual(actual)}</em>
      </p>
      <code title={condition} style={{ fontSize: rem(sized(condition, { size: 15 }, (box.width - 24) * 0.85)) }}>
        {condition}
      </code>
      {box.height >= 88 && <span title={skipped}>{skipped}</span>}
    </div>
  );
}

/** Joins each followed key to the entry that made it. */
function Origins({ scene: { keys, model, layout, first, view } }: { readonly scene: Scene }) {
  const lane = view.memberIds.findIndex((id) => id === model.store.member);
  const paths = keys.flatMap(({ id, entry = 0 }, place) => {
    const isShown = model.marks.key.has(id) && lane >= 0 && entry >= first && entry < first + layout.log.columns;
    return isShown ? pathData(applyOf(layout, lane, entry - first, place)) : [];
  });
  if (paths.length === 0) return null;
  return (
    <div className={css["origins"]}>
      <Sheet room={layout}>
        <path d={paths.join("")} />
      </Sheet>
    </div>
  );
}

interface KeyProps extends PictureProps {
  readonly face: KeyFace;
  readonly place: number;
  readonly onLeft?: AnimationEventHandler;
}

function Key({ scene: { layout, language, model, view }, controls, face, place, onLeft }: KeyProps) {
  return (
    <KeyCard
      {...{ face, onLeft }}
      box={boxAt(layout.keys, place)}
      at={view.at}
      lang={language.lang}
      isMarked={model.marks.key.has(face.id)}
      onFollow={controls && (() => controls.following.toggle("key", face.id))}
    />
  );
}
