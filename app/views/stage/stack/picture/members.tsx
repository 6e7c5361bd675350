/** The members: each heads a lane, with its role on its disc and its term beside it. */
import type { KeyboardEvent, MouseEvent } from "react";
import type { Micros } from "../../../../../engine/index.ts";
import { isMenuKey } from "../../../../shared/ui/menu-key.ts";
import { useLongPress } from "../../../../shared/ui/use-long-press.ts";
import { STORY_MESSAGES } from "../../words/messages.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import { clamp } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import { type MemberFace, SIGNS, type TimeSpan } from "./member-faces.ts";
import css from "./members.module.css";
import { PICTURE_MESSAGES } from "./messages.ts";
import { type Flourish, useClocked, useFlourish } from "./motion.ts";
import { laneAt, tallyOf } from "./routes.ts";
import type { Scene } from "./scene.ts";
import { boxStyle, flag, pointStyle, rem, termStyle } from "./style.ts";
import { fit, sized, widthOf } from "./text-fit.ts";

/** The role stands on the disc if the longest one fits there. */
function hasRoleOnDisc({ layout: { radius }, language }: Scene): boolean {
  return radius >= 34 && widthOf(STORY_MESSAGES[language.lang].roles.candidate, { size: 13 }) <= 1.7 * radius;
}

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
const DRAIN: readonly Keyframe[] = [{ strokeDashoffset: 0 }, { strokeDashoffset: 1 }];

export function Lanes({ scene: { members, layout } }: PictureProps) {
  return members.map(({ id, look, isAlone }, lane) => (
    <div
      key={id}
      className={css["lane"]}
      style={{ ...boxStyle(laneAt(layout, lane).box), "--round": rem(layout.laneHeight / 2) }}
      data-look={look}
      data-alone={flag(isAlone)}
    />
  ));
}

export function Members(props: PictureProps) {
  return props.scene.members.map((member, lane) => (
    <div key={member.id} className={css["member"]} data-slot={props.scene.layout.slotKind} data-lane={member.id}>
      <Disc {...props} member={member} lane={lane} />
      <Term {...props} member={member} lane={lane} />
      <Note {...props} member={member} lane={lane} />
    </div>
  ));
}

interface MemberProps extends PictureProps {
  readonly member: MemberFace;
  readonly lane: number;
}

function Disc({ scene, controls, memberAction = controls?.memberAction, member, lane }: MemberProps) {
  const { layout, view } = scene;
  const { id, look, role, label, draining } = member;
  const { radius } = layout;
  const { x, y } = laneAt(layout, lane).disc;
  const ripple = useFlourish<HTMLElement>(look, RIPPLE);
  const longPress = useLongPress((element) => controls?.open(id, openingOf({ currentTarget: element, detail: 1 })));
  const action = memberAction?.(id);
  const sign = SIGNS[look] ?? (view.slow.disks.some((disk) => disk.id === id) ? "disk" : undefined);
  const hasRole = hasRoleOnDisc(scene);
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
        ...boxStyle({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }),
        fontSize: rem(hasRole ? radius * 0.6 : clamp(radius * 0.7, 13, 22)),
        "--scale": clamp(radius / 42, 0.6, 1),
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
      onPointerEnter={() => controls?.onPoint(id)}
      onPointerLeave={() => controls?.onPoint(null)}
      onFocus={() => controls?.onPoint(id)}
      onBlur={() => controls?.onPoint(null)}
    >
      <i ref={ripple} className={css["ripple"]} />
      {(look === "follower" || look === "pre-vote") && <Ring draining={draining} at={view.at} />}
      <b>{id}</b> {hasRole && <small style={{ fontSize: rem(sized(role, { size: 14 }, 1.7 * radius)) }}>{role}</small>}
      {sign && (
        <i className={css["sign"]}>
          <Glyph name={sign} />
        </i>
      )}
    </button>
  );
}

function Ring({ draining, at }: { readonly draining: TimeSpan | null; readonly at: Micros }) {
  const ring = useClocked<SVGCircleElement>(draining, DRAIN);
  const gone = draining === null ? 0 : clamp((at - draining.from) / (draining.to - draining.from), 0, 1);
  return (
    <svg className={css["ring"]} viewBox="-42 -42 84 84" aria-hidden data-draining={flag(draining !== null)}>
      <circle r={39.5} />
      <circle ref={ring} r={39.5} pathLength={1} strokeDashoffset={gone.toFixed(2)} />
    </svg>
  );
}

/** A click on the disc crashes the member, so its term is the handle of its panel. */
function Term({ scene: { layout, language }, controls, member: { id, term }, lane }: MemberProps) {
  const { slotKind, radius } = layout;
  const { disc, slot } = laneAt(layout, lane);
  const badge = useFlourish<HTMLSpanElement>(term, SWELL);
  const digits = useFlourish<HTMLSpanElement>(term, ROLL);
  const words = PICTURE_MESSAGES[language.lang].term(term);
  const type = { size: slotKind === "large" ? 15 : 13, isBold: true };
  const isShort = slotKind === "coin" || (slotKind === "edge" && widthOf(words, type) > 2 * radius + 6);
  const place = {
    edge: { x: disc.x, y: disc.y + radius - 2 },
    coin: { x: slot.x - 2, y: disc.y },
    small: { x: slot.x, y: disc.y - 13 },
    large: { x: slot.x, y: disc.y - 18 },
  }[slotKind];
  const hasHandle =
    controls !== undefined && !isShort && slotKind !== "edge" && widthOf(words, type) + 28 <= slot.width;
  return (
    <button
      type="button"
      className={css["term"]}
      style={{ ...pointStyle(place), ...termStyle(term), fontSize: rem(type.size) }}
      data-term={term}
      disabled={controls === undefined}
      tabIndex={-1}
      aria-label={controls && `${words}. ${controls.menuLabel(id)}`}
      aria-haspopup="menu"
      onClick={(event) => controls?.open(id, openingOf(event))}
    >
      <span ref={badge}>
        <span ref={digits}>{isShort ? term : words}</span>
        {hasHandle && <Glyph name="down" />}
      </span>
    </button>
  );
}

/** The row under the term has room for one thing, so the most urgent wins. */
function Note({ scene, member, lane }: MemberProps) {
  const { layout, language } = scene;
  const { slotKind, log } = layout;
  const { disc, slot } = laneAt(layout, lane);
  const { tally, isAlone, note, role, look } = member;
  const { noQuorum } = PICTURE_MESSAGES[language.lang];
  const hasRow = slotKind === "small" || slotKind === "large";
  if (hasRow && tally.length > 0 && !isAlone)
    return tallyOf(layout, lane, tally.length).map((box, i) => (
      <i key={box.x} className={css["ballot"]} style={boxStyle(box)} data-ballot={tally[i]}>
        {tally[i] !== "asked" && <Glyph name={tally[i] === "granted" ? "tick" : "cross"} />}
      </i>
    ));
  const x = slotKind === "coin" ? slot.x + slot.width + 4 : slot.x + (hasRow ? 0 : 6);
  const y = disc.y + { edge: -14, coin: 0, small: 13, large: 18 }[slotKind];
  const room = log.x - x - 3;
  const size = slotKind === "large" ? 14 : 13;
  // Without a row, the disc's colour and sign show the usual roles.
  const showsRole = !hasRoleOnDisc(scene) && (hasRow || ["paused", "learner", "down"].includes(look));
  const wordings = isAlone ? [noQuorum] : [...(note?.wordings ?? []), ...(showsRole ? [role] : [])];
  const text = fit([...wordings, ""], { size: 13, isBold: isAlone }, room - (isAlone ? 10 : 3));
  if (text === "") return null;
  const tone = isAlone ? "alone" : look === "down" ? "danger" : text === role ? "plain" : note?.tone;
  const fontSize = rem(sized(text, { size, isBold: isAlone }, room - 12));
  return (
    <span className={css["note"]} style={{ ...pointStyle({ x, y }), fontSize }} data-tone={tone} aria-hidden>
      {text}
    </span>
  );
}
