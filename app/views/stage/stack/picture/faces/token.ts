/** The tokens that travel. The first picture has none, so they are added to a scene by whoever shows them. */
import type { Hop } from "../../hops.ts";
import { clamp, type Point } from "../geometry.ts";
import { type Figure, HALO, type Paint } from "../marks.ts";
import { badge, coin, figure, row, sign, words } from "../pieces.ts";
import { hasSmallDiscs } from "../routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { placeOf, type TokenContent, tokenContents } from "../token-content.ts";

/** Its marks stand where it is at the scene's moment. */
export interface TokenFace extends Figure, Pick<TokenContent, "id" | "kind" | "span" | "pointAt"> {}

const LOOKS: Readonly<Record<TokenContent["look"], { readonly hue: Paint; readonly isHollow?: boolean }>> = {
  cause: { hue: "cause" },
  expiry: { hue: "danger" },
  vote: { hue: "asking" },
  "pre-vote": { hue: "asking", isHollow: true },
  refusal: { hue: "ink-2", isHollow: true },
};

/** All but `size` are in ems. */
const SIZES = { usual: { size: 15, height: 2.2, padding: 0.7 }, small: { size: 13, height: 2, padding: 0.5 } };
const BARE_SIDE = 1.8;
/** An entry has the shape of its cell. */
const ENTRIES: ReadonlySet<Hop["kind"]> = new Set(["ask", "forward", "propose", "copy", "apply"]);
const ENTRY_RADIUS = 0.65;

export function tokenFaces(scene: SceneContent): TokenFace[] {
  const { layout, ruler, clock } = scene;
  const { size, height, padding } = hasSmallDiscs(layout) ? SIZES.small : SIZES.usual;
  return tokenContents(scene).map((token) => {
    const { id, kind, span, glyph, text } = token;
    const { hue, isHollow } = LOOKS[token.look];
    const ink = isHollow ? hue : "on-strong";
    const look = {
      fill: isHollow ? "raised" : hue,
      edge: isHollow ? { ...HALO, paint: hue } : HALO,
      shadow: "lifted",
      ...(ENTRIES.has(kind) && { radius: ENTRY_RADIUS * size }),
    } as const;
    const content = row(0.3 * size, glyph && sign(glyph, size, ink), words(ruler, text, { size, weight: 650 }, ink));
    const piece =
      text === ""
        ? coin(content, BARE_SIDE * size, look)
        : badge(content, { ...look, height: height * size, padding: padding * size + HALO.width });
    // The page has little margin on a phone, and a token must not leave it.
    const inside = ({ x, y }: Point): Point => ({ x: clamp(x, piece.width / 2, layout.width - piece.width / 2), y });
    return {
      ...figure(piece, inside(placeOf(token, clock)), "middle"),
      id,
      kind,
      span,
      part: ["token", kind],
      pointAt: (part) => inside(token.pointAt(part)),
    };
  });
}
