/** A key with its revision, and its lease or its value. */
import type { AnimationEventHandler } from "react";
import type { Micros } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { STACK_MESSAGES } from "../messages.ts";
import type { Box } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import { LeaseBar } from "./lease-bar.tsx";
import { PICTURE_MESSAGES } from "./messages.ts";
import { type Flourish, useFlourish } from "./motion.ts";
import type { KeyFace } from "./store-face.ts";
import css from "./store.module.css";
import { flag, rem, slidingStyle } from "./style.ts";
import { fit, widthOf } from "./text-fit.ts";

const GROW: Flourish = {
  keyframes: [
    { transform: "scale(0.4)", opacity: 0 },
    { transform: "none", opacity: 1 },
  ],
  options: { duration: 400, easing: "ease-out" },
  isEntrance: true,
};

interface Props {
  readonly face: KeyFace;
  readonly box: Box;
  readonly at: Micros;
  readonly lang: Lang;
  readonly isMarked?: boolean;
  readonly onFollow?: (() => void) | undefined;
  /** Set for a key that has been deleted. */
  readonly onLeft?: AnimationEventHandler | undefined;
}

export function KeyCard({ face, box, at, lang, isMarked = false, onFollow, onLeft }: Props) {
  const { id, name, letter, ownName, value, revision, holds, lease, label } = face;
  const messages = PICTURE_MESSAGES[lang];
  const stack = STACK_MESSAGES[lang];
  const body = useFlourish<HTMLDivElement>(null, { ...GROW, isEntrance: onLeft === undefined });
  const isFull = box.width >= 170 && box.height >= 88;
  const inner = box.width - (isFull ? 30 : 18);
  const size = isFull ? 15 : 13;
  const letterType = { size: isFull ? 26 : 20, isBold: true };
  const nameWidth = letterType.size + 6 + widthOf(letter, letterType) + widthOf(ownName, { size: 14 });
  const revisions = [stack.revision(revision), messages.shortRevision(revision), ""];
  const leftType = { size: isFull ? 18 : 14, isBold: true };
  const left = fit(face.left, { size: 13 }, inner);
  const isTimed = face.draining !== null;
  const leftWidth = widthOf(left, isTimed ? leftType : { size });
  const hasValue = value !== null && lease === null;
  return (
    <li
      className={css["key"]}
      style={slidingStyle(box)}
      aria-label={label}
      aria-hidden={onLeft && true}
      data-key={letter || name}
      data-full={flag(isFull)}
      data-holds={flag(holds)}
      data-marked={flag(isMarked)}
      data-leaving={flag(onLeft !== undefined)}
      onAnimationEnd={onLeft}
    >
      <div ref={body}>
        <p>
          <button
            type="button"
            style={{ fontSize: rem(letterType.size) }}
            title={value === null ? id : `${id} = ${value}`}
            disabled={onFollow === undefined || onLeft !== undefined}
            aria-label={onFollow && stack.follow(name)}
            aria-pressed={onFollow && isMarked}
            onClick={onFollow}
          >
            <Glyph name="key" /> {ownName && <small title={id}>{ownName}</small>} {letter}
          </button>{" "}
          <span>{fit(revisions, { size }, inner - nameWidth - 6)}</span>
        </p>
        {hasValue ? (
          <samp title={value}>{value}</samp>
        ) : (
          <>
            <p>
              {lease !== null && leftWidth + widthOf(stack.lease, { size }) + (isFull ? 26 : 6) <= inner && (
                <span className={css["label"]}>
                  {isFull && <Glyph name="lease" />} {stack.lease}
                </span>
              )}{" "}
              {isTimed ? <b style={{ fontSize: rem(leftType.size) }}>{left}</b> : <span>{left}</span>}
            </p>
            <LeaseBar face={face} at={at} />
          </>
        )}
      </div>
    </li>
  );
}
