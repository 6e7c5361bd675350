/** The clients. Each card has what its client believes, and keeps its place. */
import { moveFocus } from "../../../../shared/ui/focus.ts";
import { STACK_MESSAGES } from "../messages.ts";
import { bracketOf } from "./bracket.ts";
import type { CardFace } from "./card-faces.ts";
import css from "./cards.module.css";
import { openingOf, type PictureProps } from "./controls.ts";
import { type Box, centreOf, pathData } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import { PICTURE_MESSAGES } from "./messages.ts";
import { type Flourish, useFlourish } from "./motion.ts";
import shared from "./picture.module.css";
import { protectedResource, resourceFace } from "./resource.ts";
import { boxAt } from "./routes.ts";
import { Sheet } from "./sheet.tsx";
import { boxStyle, flag, pointStyle, rem } from "./style.ts";
import { fit, sized, widthOf } from "./text-fit.ts";

const TILE = 28;

/** The padlock never travels, because nobody hands a lock over. */
const APPEAR: Flourish = {
  keyframes: [{ transform: "scale(0)" }, { transform: "scale(1.35)" }, { transform: "scale(1)" }],
  options: { duration: 350 },
  isEntrance: true,
};

export function Cards(props: PictureProps) {
  const { scene, controls } = props;
  const { layout, language, cards, tiles } = scene;
  const { clients } = PICTURE_MESSAGES[language.lang];
  const head = layout.heads.clients;
  const room = head.width - widthOf(clients, { size: 15, isBold: true }) - 9;
  return (
    <section className={css["clients"]} aria-label={clients} data-panel="lock">
      <div className={shared["head"]} style={boxStyle(head)}>
        <b>{clients}</b> {controls ? controls.clientsHead(room) : <PlainHead scene={scene} room={room} />}
      </div>
      <Bracket {...props} />
      {cards.map((card, place) => (
        <Card key={card.id} {...props} card={card} box={boxAt(layout.cards, place)} />
      ))}
      {tiles.length > 0 && <Tiles {...props} box={boxAt(layout.cards, cards.length)} />}
    </section>
  );
}

function PlainHead({ scene: { view, language }, room }: PictureProps & { readonly room: number }) {
  const resource = protectedResource(view);
  const { name = "", news, fencing, isDamaged } = resource === null ? {} : resourceFace(resource, language.lang);
  const chipWidth = widthOf(`${name} ${news ?? fencing}`, { size: 14, isBold: true }) + 20;
  return (
    <>
      <span>{fit([PICTURE_MESSAGES[language.lang].anyServer, ""], { size: 14 }, room - chipWidth)}</span>{" "}
      {resource && (
        <span className={css["resource"]} data-damaged={flag(isDamaged)}>
          <b>{name}</b> {news ?? fencing}
        </span>
      )}
    </>
  );
}

interface CardProps extends PictureProps {
  readonly card: CardFace;
  readonly box: Box;
}

function Card({ scene: { layout, language, model }, controls, card, box }: CardProps) {
  const { id, name, label, hasPadlock, token, fault, stamp, isIdle, isPaused, description } = card;
  const { isTrue, isDown } = card.card;
  const body = box.height - layout.footer;
  const isRoomy = box.width >= 170 && body >= 88;
  const inset = isRoomy ? 15 : 9;
  const badge = isRoomy ? (body >= 104 ? 44 : 36) : 30;
  const type = { size: isRoomy ? 19 : box.width >= 124 ? 15 : 13, isBold: hasPadlock };
  const inner = box.width - 2 * inset;
  const says = fit(card.says, { ...type, size: Math.max(13, type.size - 3) }, inner);
  const factsRoom = inner - badge - (hasPadlock ? (isRoomy ? 34 : 22) : 6) - (controls ? 17 : 0);
  // Without a token, the fault has two lines.
  const faultRoom = factsRoom * (isRoomy && token === null ? 1.6 : 1);
  const shownFault = fault && fit([...fault, ""], { size: 13, isBold: true }, faultRoom);
  const hasTwoFacts = isRoomy || !shownFault;
  const shownToken = token !== null && hasTwoFacts ? fit([token, ""], { size: 13, isBold: true }, factsRoom) : "";
  const factSize = (text: string): string => rem(sized(text, { size: isRoomy ? 15 : 13, isBold: true }, factsRoom));
  // A fault that has no room beside the letter takes the stamp's place.
  const shownStamp = stamp ?? (fault && !shownFault && !isPaused ? { isTrue: false, wordings: fault } : null);
  const stampText = shownStamp && fit(shownStamp.wordings, { size: 13, isBold: true }, box.width - 34);
  return (
    <div
      role="group"
      className={css["card"]}
      style={{ ...boxStyle(box), "--inset": rem(inset), "--badge": rem(badge), "--footer": rem(layout.footer) }}
      aria-label={label}
      aria-description={description}
      data-card={name}
      data-belief={hasPadlock || isTrue === false ? isTrue : undefined}
      data-down={flag(isDown)}
      data-roomy={flag(isRoomy)}
      data-marked={flag(model.marks.client.has(id))}
    >
      <div className={css["top"]}>
        <button
          type="button"
          className={css["letter"]}
          style={{ fontSize: rem(sized(name, { size: badge * 0.6, isBold: true }, badge - 4)) }}
          disabled={controls === undefined}
          aria-label={controls && STACK_MESSAGES[language.lang].follow(name)}
          aria-pressed={controls && model.marks.client.has(id)}
          onClick={() => controls?.following.toggle("client", id)}
        >
          {name}
        </button>
        {hasPadlock && <Padlock />}
        <p className={css["facts"]}>
          {shownToken && <b style={{ fontSize: factSize(shownToken) }}>{shownToken}</b>}{" "}
          {shownFault && <em style={{ fontSize: factSize(shownFault), maxWidth: rem(factsRoom) }}>{shownFault}</em>}
          {isPaused && !shownFault && <Glyph name="pause" />}
        </p>
        {controls && (
          <button
            type="button"
            className={css["menu"]}
            data-client={id}
            aria-label={`${name}: ${card.tile.description}`}
            title={controls.menuLabel(name)}
            aria-haspopup="menu"
            onClick={(event) => controls.open(id, openingOf(event))}
          >
            <Glyph name="more" />
          </button>
        )}
      </div>
      <p
        className={css["says"]}
        style={{ fontSize: rem(sized(says, type, inner)) }}
        title={card.says[0]}
        data-idle={flag(isIdle || isDown)}
      >
        {says}
      </p>
      {controls?.footerOf?.(id)}
      {shownStamp && (
        <p
          className={css["stamp"]}
          style={{ fontSize: rem(sized(stampText ?? "", { size: isRoomy ? 15 : 13, isBold: true }, box.width - 40)) }}
          data-true={shownStamp.isTrue}
          data-stamp=""
        >
          <Glyph name={shownStamp.isTrue ? "tick" : "cross"} /> {stampText}
        </p>
      )}
    </div>
  );
}

function Padlock() {
  return (
    <i ref={useFlourish<HTMLElement>(null, APPEAR)} className={css["padlock"]}>
      <Glyph name="lock" />
    </i>
  );
}

function Bracket({ scene }: PictureProps) {
  const bracket = bracketOf(scene);
  if (bracket === null) return null;
  return (
    <div className={css["bracket"]} data-roomy={flag(bracket.isRoomy)}>
      <Sheet room={scene.layout}>
        <path d={bracket.arms.map((arm) => pathData(arm)).join("")} />
      </Sheet>
      <p style={pointStyle(centreOf(bracket.label))}>
        <Glyph name="lock" /> {PICTURE_MESSAGES[scene.language.lang].oneLock}
      </p>
    </div>
  );
}

function Tiles({ scene: { tiles, language }, controls, box }: PictureProps & { readonly box: Box }) {
  const columns = Math.floor((box.width - 6) / TILE);
  const rows = Math.floor((box.height - 6) / TILE);
  const shown = tiles.length > rows * columns ? tiles.slice(0, rows * columns - 2) : tiles;
  const hidden = tiles.length - shown.length;
  return (
    <ul className={css["tiles"]} style={{ ...boxStyle(box), "--columns": columns, "--rows": rows }}>
      {shown.map(({ id, name, tile }) => (
        <li key={id} data-stand={tile.state}>
          <button
            type="button"
            title={`${name}: ${tile.description}`}
            aria-label={`${name}: ${tile.description}`}
            disabled={controls === undefined}
            tabIndex={id === shown[0]?.id ? 0 : -1}
            onClick={() => controls?.following.toggle("client", id)}
            onKeyDown={(event) => moveFocus(event, event.currentTarget.closest("ul"))}
          >
            {name}
          </button>
        </li>
      ))}
      {hidden > 0 && (
        <li data-rest="">
          <button
            type="button"
            aria-label={`+${hidden}: ${PICTURE_MESSAGES[language.lang].moreClients(hidden)}`}
            aria-haspopup="menu"
            disabled={controls === undefined}
            onClick={(event) => controls?.open("clients", openingOf(event))}
          >
            +{hidden}
          </button>
        </li>
      )}
    </ul>
  );
}
