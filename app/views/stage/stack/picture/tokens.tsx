/** The tokens that travel. Each is one element with one animation of its transform. */
import { use } from "react";
import type { Micros } from "../../../../../engine/index.ts";
import { along, clamp, lengthOf, type Point } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import type { Layout } from "./layout.ts";
import type { LinkFace } from "./link-faces.ts";
import { MotionContext, useClocked, useFlourish } from "./motion.ts";
import type { Scene } from "./scene.ts";
import { flag, translation } from "./style.ts";
import { widthOf } from "./text-fit.ts";
import { placeOf, type TokenFace, tokenFaces } from "./token-faces.ts";
import css from "./tokens.module.css";

const FRAMES = 24;
const RENEWAL_MS = 450;

export function Tokens({ scene }: { readonly scene: Scene }) {
  const { layout, view, wires } = scene;
  const isMoving = use(MotionContext) !== null;
  const leases = [...(view.etcd?.leases.values() ?? [])];
  const renewalsOf = (client: string): number =>
    Math.max(
      0,
      ...leases.map(({ grantedTo, by, renewedAt }) => (grantedTo === client && by === "keep-alive" ? renewedAt : 0)),
    );
  return (
    <div aria-hidden>
      {isMoving &&
        wires.map((wire) => wire.look === "wire" && <Renewal key={wire.id} wire={wire} at={renewalsOf(wire.from)} />)}
      {tokenFaces(scene).map((token) => (
        <Token key={token.id} token={token} at={scene.clock} layout={layout} />
      ))}
    </div>
  );
}

function Token({ token, at, layout }: { readonly token: TokenFace; readonly at: Micros; readonly layout: Layout }) {
  const { id, kind, look, glyph, text, span, pointAt } = token;
  const isSmall = layout.radius < 34;
  // The page has little margin on a phone, and a token must not leave it.
  const half = widthOf(text, { size: isSmall ? 13 : 15, isBold: true }) / 2 + 12;
  const moveTo = ({ x, y }: Point): string => translation({ x: clamp(x, half, layout.width - half), y });
  const keyframes = span && Array.from({ length: FRAMES + 1 }, (_, i) => ({ transform: moveTo(pointAt(i / FRAMES)) }));
  const element = useClocked<HTMLDivElement>(span, keyframes ?? []);
  return (
    <div
      ref={element}
      className={css["token"]}
      style={{ transform: moveTo(placeOf(token, at)) }}
      data-token={id}
      data-kind={kind}
    >
      <p data-look={look} data-small={flag(isSmall)} data-bare={flag(text === "")}>
        {glyph && <Glyph name={glyph} />} {text}
      </p>
    </div>
  );
}

/** A renewal is not in the log and gets no time, so a small clock follows it down the wire. */
function Renewal({ wire: { path }, at }: { readonly wire: LinkFace; readonly at: Micros }) {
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
