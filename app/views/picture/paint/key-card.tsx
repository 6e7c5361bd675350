/** A key with its revision, and its lease or its value. */
import type { AnimationEventHandler } from "react";
import type { Lang } from "../../../i18n/lang.ts";
import { STACK_MESSAGES } from "../model/messages.ts";
import type { KeyFace } from "../faces/key.ts";
import { type Flourish, useFlourish } from "./motion.ts";
import { Marks, nameWithText, Reach } from "./paint.tsx";
import css from "./store.module.css";
import { boxStyle, flag, slidingStyle } from "./style.ts";

const GROW: Flourish = {
  keyframes: [
    { transform: "scale(0.4)", opacity: 0 },
    { transform: "none", opacity: 1 },
  ],
  options: { duration: 400, easing: "ease-out" },
};

interface Props {
  readonly face: KeyFace;
  readonly lang: Lang;
  readonly onFollow?: (() => void) | undefined;
  /** Set for a key that is leaving the picture. */
  readonly onLeft?: AnimationEventHandler | undefined;
}

export function KeyCard({ face: { key, isMarked, box, marks, name, facts }, lang, onFollow, onLeft }: Props) {
  const { is, id, letter, value, holds, label } = key;
  const body = useFlourish<HTMLDivElement>(null, { ...GROW, isEntrance: onLeft === undefined });
  return (
    <li
      className={css["key"]}
      style={slidingStyle(box)}
      aria-label={label}
      aria-hidden={onLeft && true}
      {...{ [`data-${is}`]: letter || key.name }}
      data-holds={flag(holds)}
      data-marked={flag(isMarked)}
      data-leaving={flag(onLeft !== undefined)}
      onAnimationEnd={onLeft}
    >
      <div ref={body}>
        <Marks of={marks} within={box} />
        <button
          type="button"
          style={boxStyle(name.box, box)}
          title={value === null ? id : `${id} = ${value}`}
          disabled={onFollow === undefined || onLeft !== undefined}
          aria-label={onFollow && nameWithText(STACK_MESSAGES[lang].follow(key.name), name.marks)}
          aria-pressed={onFollow && isMarked}
          onClick={onFollow}
        >
          <Marks of={name.marks} within={name.box} />
          <Reach box={box} within={name.box} />
        </button>
        <Marks of={facts.marks} within={box} />
      </div>
    </li>
  );
}
