/** The tokens that travel. Each is one element with one animation of its transform. */
import { use } from "react";
import { type Micros, tablesOf } from "../../../../engine/index.ts";
import { type TokenFace, tokenFaces } from "../faces/token.ts";
import { along, centreOf, lengthOf } from "../marks/geometry.ts";
import { Glyph } from "./glyph.tsx";
import type { LinkContent } from "../scene/link-content.ts";
import { MotionContext, useClocked, useFlourish } from "./motion.ts";
import { Marks } from "./paint.tsx";
import type { Scene } from "../scene.ts";
import { translation } from "./style.ts";
import css from "./tokens.module.css";

const FRAMES = 24;
const RENEWAL_MS = 450;

export function Tokens({ scene }: { readonly scene: Scene }) {
  const { view, wires } = scene;
  const isMoving = use(MotionContext) !== null;
  // A client may have several wires, and has just sent its renewal along one.
  const isInUse = ({ look, from, to }: LinkContent): boolean =>
    look === "wire" && tablesOf(view)?.connections.get(from)?.member === to;
  return (
    <div aria-hidden>
      {isMoving &&
        !scene.hops.some(({ call }) => call) &&
        wires.map(
          (wire) => isInUse(wire) && <Renewal key={wire.id} wire={wire} at={scene.model.renewedAt(wire.from)} />,
        )}
      {tokenFaces(scene, isMoving).map((token) => (
        <Token key={token.id} token={token} />
      ))}
    </div>
  );
}

function Token({ token: { id, kind, span, pointAt, box, marks } }: { readonly token: TokenFace }) {
  const keyframes =
    span && Array.from({ length: FRAMES + 1 }, (_, i) => ({ transform: translation(pointAt(i / FRAMES)) }));
  const element = useClocked<HTMLDivElement>(span, keyframes ?? []);
  const centre = centreOf(box);
  return (
    <div
      ref={element}
      className={css["token"]}
      style={{ transform: translation(centre) }}
      data-token={id}
      data-kind={kind}
    >
      <Marks of={marks} within={centre} />
    </div>
  );
}

/** A renewal is not in the log and gets no time, so a small clock follows it down the wire. */
function Renewal({ wire: { path }, at }: { readonly wire: LinkContent; readonly at: Micros }) {
  const length = lengthOf(path);
  const keyframes = [0, 0.2, 0.4, 0.6, 0.8, 1].map((part) => ({
    transform: translation(along(path, length * part)),
    // A lease that has ended has no renewal.
    opacity: at > 0 && part < 0.8 ? 1 : 0,
  }));
  const element = useFlourish<HTMLElement>(at, { keyframes, options: { duration: RENEWAL_MS } });
  return (
    <i ref={element} className={css["renewal"]}>
      <Glyph name="lease" />
    </i>
  );
}
