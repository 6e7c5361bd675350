/** The members: each heads a lane, with its role on its disc and its term beside it. */
import { type ComponentProps, type KeyboardEvent, type MouseEvent, useState } from "react";
import { nameOf } from "../../../../engine/index.ts";
import { isMenuKey } from "../../../shared/ui/menu-key.ts";
import { useLongPress } from "../../../shared/ui/use-long-press.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import type { MemberFace } from "../faces/member.ts";
import { Glyph } from "./glyph.tsx";
import { cssOf } from "../marks/marks.ts";
import css from "./members.module.css";
import { type Flourish, useFlourish } from "./motion.ts";
import { Marks } from "./paint.tsx";
import { hintBox } from "../scene/hint.ts";
import { boxStyle, rem, termStyle } from "./style.ts";

const RIPPLE: Flourish = {
  keyframes: [
    { transform: "scale(1)", opacity: 0.6 },
    { transform: "scale(1.6)", opacity: 0 },
  ],
  options: { duration: 500, easing: "ease-out" },
};
const SWELL: Flourish = {
  keyframes: [{ transform: "scale(1)" }, { transform: "scale(1.25)" }, { transform: "scale(1)" }],
  options: { duration: 450 },
};
const ROLL: Flourish = {
  keyframes: [
    { transform: "translateY(0.8em)", opacity: 0 },
    { transform: "none", opacity: 1 },
  ],
  options: { duration: 450, easing: "ease-out" },
};

export function Members(props: PictureProps) {
  const { scene } = props;
  return scene.faces.raft.members.map((member) => {
    // A member that has never started has no process to act on.
    const own = member.disc.look === "unstarted" ? { scene } : props;
    return (
      <div key={member.id} className={css["member"]} data-lane={member.id}>
        <Disc {...own} member={member} />
        <Term {...own} member={member} />
        <div className={css["note"]} aria-hidden>
          <Marks of={member.note.marks} />
        </div>
      </div>
    );
  });
}

interface MemberProps extends PictureProps {
  readonly member: MemberFace;
}

function Disc({ scene, controls, memberAction = controls?.memberAction, member: { id, disc } }: MemberProps) {
  const { box, marks, look, label } = disc;
  const ripple = useFlourish<HTMLElement>(look, RIPPLE);
  const longPress = useLongPress((element) => controls?.open(id, openingOf({ currentTarget: element, detail: 1 })));
  const action = memberAction?.(id);
  // Finding a place takes a search, which is spared for the discs that the user has never pointed at.
  const [wasPointed, setWasPointed] = useState(false);
  const hint = wasPointed && action && hintBox(scene, box, action.label);
  const point = (): void => {
    setWasPointed(true);
    controls?.onPoint(id);
  };
  const open = (event: MouseEvent | KeyboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    controls?.open(id, openingOf({ currentTarget: event.currentTarget, detail: Number(event.type !== "keydown") }));
  };
  return (
    <button
      type="button"
      className={css["disc"]}
      style={{
        ...boxStyle(box),
        ...(hint && { "--hint-left": rem(hint.x - box.x), "--hint-top": rem(hint.y - box.y) }),
      }}
      data-member={id}
      data-look={look}
      data-hint={action?.label}
      disabled={action === undefined}
      aria-label={label}
      aria-description={action?.description}
      aria-haspopup={controls && "menu"}
      aria-busy={action?.isBusy}
      {...longPress.handlers}
      onClick={() => longPress.hasFired() || action?.run()}
      onContextMenu={controls && open}
      onKeyDown={(event) => controls && isMenuKey(event) && open(event)}
      onPointerEnter={point}
      onPointerLeave={() => controls?.onPoint(null)}
      onFocus={point}
      onBlur={() => controls?.onPoint(null)}
    >
      <i ref={ripple} className={css["ripple"]} style={{ borderColor: cssOf(disc.ripple) }} />
      <Marks of={marks} within={box} />
    </button>
  );
}

function Term({ scene, controls, member: { id, badge } }: MemberProps) {
  const { box, marks, term, label, digits } = badge;
  const swelling = useFlourish<HTMLSpanElement>(term, SWELL);
  const rolling = useFlourish<HTMLSpanElement>(term, ROLL);
  if (marks.length === 0) return null;
  const place = { className: css["term"], style: { ...boxStyle(box), ...termStyle(term) }, "data-term": term };
  const face = (
    <span ref={swelling}>
      <Marks of={marks} within={box} />
      <span ref={rolling}>
        <Marks of={digits.marks} within={box} />
      </span>
    </span>
  );
  const opener: ComponentProps<"button"> = {
    disabled: controls === undefined,
    tabIndex: -1,
    "aria-label": controls && [label, controls.menuLabel(nameOf(scene.view, id))].filter(Boolean).join(". "),
    "aria-haspopup": "menu",
    onClick: (event) => controls?.open(id, openingOf(event)),
  };
  if (scene.layout.lines === undefined)
    return (
      <button type="button" {...place} {...opener}>
        {face}
      </button>
    );
  // On the ring, a term has no room for the arrow of its menu. So that appears when the pointer comes to the member.
  return (
    <>
      <span {...place}>{face}</span>
      {controls && (
        <button type="button" className={css["handle"]} style={boxStyle(box)} {...opener}>
          <Glyph name="down" />
        </button>
      )}
    </>
  );
}
