import type { ComponentProps, Ref } from "react";
import { termHue } from "../../../shared/draw/term-hue.ts";
import "../../../shared/ui/css.ts";
import { CROWN } from "./crown.ts";
import css from "./member.module.css";
import { hasCrown, type MemberModel } from "./model.ts";

interface Props extends ComponentProps<"button"> {
  readonly member: MemberModel;
  /** The remaining fraction of the election timer. A live run sets it through `timerRef` instead, without rendering. */
  readonly timer?: number;
  readonly timerRef?: Ref<SVGCircleElement>;
  /** Leaves out the role and the note. */
  readonly small?: boolean;
}

/** One member as a circle, whose outer ring is its election timer. With `left` and `top`, they are its centre. */
export function MemberButton({ member, timer = 0, timerRef, small, ...button }: Props) {
  const { id, disc, look, role, term, termNumber, note, label } = member;
  return (
    <button
      type="button"
      className={css["member"]}
      data-member={id}
      data-look={look}
      data-small={small}
      aria-label={label}
      {...button}
    >
      <svg className={css["disc"]} viewBox="-50 -50 100 100" aria-hidden>
        <circle className={css["track"]} r="47" />
        <circle ref={timerRef} className={css["timer"]} r="47" pathLength="1" strokeDasharray={`${timer} 1`} />
        <circle className={css["body"]} r={hasCrown(look) ? 48 : 40} />
      </svg>
      {hasCrown(look) && <Crown />}
      <b>{disc}</b> <span>{role}</span>{" "}
      {term && (
        <small data-term={termNumber} style={{ "--term-hue": termHue(termNumber) }}>
          <i>{term}</i>
        </small>
      )}
      {note && <em>{note}</em>}
    </button>
  );
}

/** It sits on the top left corner of its positioned parent. */
export function Crown() {
  return (
    <svg className={css["crown"]} viewBox="-17 -17 34 34" data-glyph="crown" aria-hidden>
      <circle r="16" />
      <path d={CROWN} />
    </svg>
  );
}
