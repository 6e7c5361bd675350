import type { ComponentProps, Ref } from "react";
import css from "./member.module.css";
import type { MemberModel } from "./model.ts";

interface Props extends ComponentProps<"button"> {
  readonly member: MemberModel;
  /** The remaining fraction of the election timer. A live run sets it through `timerRef` instead, without rendering. */
  readonly timer?: number;
  readonly timerRef?: Ref<SVGCircleElement>;
  /** Shows only the member's name. */
  readonly small?: boolean;
}

/** One member as a circle, whose outer ring is its election timer. With `left` and `top`, they are its centre. */
export function MemberButton({ member, timer = 0, timerRef, small, ...button }: Props) {
  const { id, look, role, term, note, label } = member;
  return (
    <button
      type="button"
      className={css["member"]}
      data-member={id}
      data-look={look}
      data-small={small}
      data-term-number={term?.replace(/\D+/, "")}
      aria-label={label}
      {...button}
    >
      <svg viewBox="-50 -50 100 100" aria-hidden>
        <circle className={css["track"]} r="47" />
        <circle ref={timerRef} className={css["timer"]} r="47" pathLength="1" strokeDasharray={`${timer} 1`} />
        <circle className={css["body"]} r="40" />
      </svg>
      <b>{id}</b> <span>{role}</span> {term && <small>{term}</small>}
      {note && <em>{note}</em>}
    </button>
  );
}
