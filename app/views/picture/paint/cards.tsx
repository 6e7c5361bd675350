/** The clients. Each card has what its client believes, and keeps its place. */
import { moveFocus } from "../../../shared/ui/focus.ts";
import { STACK_MESSAGES } from "../model/messages.ts";
import css from "./cards.module.css";
import { openingOf, type PictureProps } from "./controls.ts";
import type { CardFace } from "../faces/card.ts";
import type { ClientsFace } from "../faces/clients.ts";
import type { TilesFace } from "../faces/tiles.ts";
import type { Point } from "../marks/geometry.ts";
import type { Figure } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { type Flourish, useFlourish } from "./motion.ts";
import { Marks, nameWithText, Reach } from "./paint.tsx";
import shared from "./picture.module.css";
import { boxStyle, flag, rem } from "./style.ts";

/** The padlock never travels, because nobody hands a lock over. */
const APPEAR: Flourish = {
  keyframes: [{ transform: "scale(0)" }, { transform: "scale(1.35)" }, { transform: "scale(1)" }],
  options: { duration: 350 },
  isEntrance: true,
};

export function Cards({ face, ...props }: PictureProps & { readonly face: ClientsFace }) {
  const { scene, controls } = props;
  const { marks, menus, bracket, cards, tiles } = face;
  return (
    <section aria-label={PICTURE_MESSAGES[scene.language.lang].clients} data-panel="lock">
      <div className={shared["heading"]}>
        <Marks of={marks} />
      </div>
      {controls && (
        <div className={shared["menus"]} style={boxStyle(menus)}>
          {controls.clientsHead(scene)}
        </div>
      )}
      {bracket && (
        <div className={css["bracket"]}>
          <Marks of={bracket.marks} />
          <p>
            <Marks of={bracket.label.marks} />
          </p>
        </div>
      )}
      {cards.map((card) => (
        <Card key={card.client.id} {...props} face={card} />
      ))}
      {tiles && <Tiles {...props} face={tiles} />}
    </section>
  );
}

function Card({ scene: { layout, language }, controls, face }: PictureProps & { readonly face: CardFace }) {
  const { box, letter, padlock, menu, isMarked } = face;
  const { id, name, label, description, tile, card } = face.client;
  return (
    <div
      role="group"
      className={css["card"]}
      style={{ ...boxStyle(box), "--footer": rem(layout.footer) }}
      aria-label={label}
      aria-description={description}
      data-card={name}
      data-belief={face.belief}
      data-down={flag(card.isDown)}
      data-marked={flag(isMarked)}
    >
      <Marks of={face.marks} within={box} />
      <button
        type="button"
        className={css["letter"]}
        style={boxStyle(letter.box, box)}
        disabled={controls === undefined}
        aria-label={controls && nameWithText(STACK_MESSAGES[language.lang].follow(name), letter.marks)}
        aria-pressed={controls && isMarked}
        onClick={() => controls?.following.toggle("client", id)}
      >
        <Marks of={letter.marks} within={letter.box} />
        <Reach box={face.body} within={letter.box} />
      </button>
      {padlock && <Padlock face={padlock} within={box} />}
      <Marks of={face.facts.marks} within={box} />
      {controls && menu && (
        <button
          type="button"
          className={css["menu"]}
          style={boxStyle(menu.box, box)}
          data-client={id}
          aria-label={`${name}: ${tile.description}`}
          title={controls.menuLabel(name)}
          aria-haspopup="menu"
          onClick={(event) => controls.open(id, openingOf(event))}
        >
          <Marks of={menu.marks} within={menu.box} />
        </button>
      )}
      <Marks of={face.says.marks} within={box} />
      <Marks of={face.footer.marks} within={box} />
      {controls?.footerOf?.(id)}
      <div className={css["stamp"]}>
        <Marks of={face.stamp.marks} within={box} />
      </div>
    </div>
  );
}

function Padlock({ face: { box, marks }, within }: { readonly face: Figure; readonly within: Point }) {
  return (
    <i ref={useFlourish<HTMLElement>(null, APPEAR)} className={css["padlock"]} style={boxStyle(box, within)}>
      <Marks of={marks} within={box} />
    </i>
  );
}

function Tiles({ scene, controls, face: { box, marks, tiles, rest } }: PictureProps & { readonly face: TilesFace }) {
  return (
    <div className={css["tiles"]} style={boxStyle(box)}>
      <Marks of={marks} within={box} />
      <ul>
        {tiles.map(({ client: { id, name, tile }, ...own }, i) => (
          <li key={id} style={boxStyle(own.box, box)} data-stand={tile.state}>
            <button
              type="button"
              title={`${name}: ${tile.description}`}
              aria-label={`${name}: ${tile.description}`}
              disabled={controls === undefined}
              tabIndex={i === 0 ? 0 : -1}
              onClick={() => controls?.following.toggle("client", id)}
              onKeyDown={(event) => moveFocus(event, event.currentTarget.closest("ul"))}
            >
              <Marks of={own.marks} within={own.box} />
            </button>
          </li>
        ))}
        {rest && (
          <li style={boxStyle(rest.box, box)}>
            <button
              type="button"
              aria-label={`+${rest.count}: ${PICTURE_MESSAGES[scene.language.lang].moreClients(rest.count)}`}
              aria-haspopup="menu"
              disabled={controls === undefined}
              onClick={(event) => controls?.open("clients", openingOf(event))}
            >
              <Marks of={rest.marks} within={rest.box} />
            </button>
          </li>
        )}
      </ul>
    </div>
  );
}
