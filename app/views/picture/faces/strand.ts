/** The two strands of a link whose directions differ. An arrowhead always means that messages get through. */
import { along, beside, distance, lengthOf, nearestOn, type Path, type Point, upTo } from "../marks/geometry.ts";
import type { LineMark } from "../marks/marks.ts";
import type { LinkContent, Strand } from "../scene/link-content.ts";
import { hasSmallDiscs } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";

/** From the link's middle line to a strand. */
const apartIn = ({ layout }: SceneContent): number => (hasSmallDiscs(layout) ? 3.5 : 5);

/** From a cross's centre to a disc or another link that it is clear of. A term may hang below its disc, or be a coin beside it. */
const CLEAR = { disc: 9, link: 12, term: 22, coin: 17 };
const STEP = 5;

/**
 * The cross of a one-way cut stands on its own strand, a little outside, so that the working strand stays whole. It
 * leaves the link's break if it would seem to cut another link there.
 */
export function crossAt(scene: SceneContent, link: LinkContent): Point {
  const { lanes, radius, slotKind, lines } = scene.layout;
  const side = beside(link.path, apartIn(scene) + 5);
  const usual = nearestOn(side, link.breakAt).length;
  const hangs = slotKind === "edge" || lines !== undefined;
  const isOnMember = (point: Point): boolean =>
    lanes.some(({ disc }) => {
      const isOnTerm =
        hangs &&
        Math.abs(point.x - disc.x) < radius + CLEAR.disc &&
        point.y > disc.y &&
        point.y < disc.y + radius + CLEAR.term;
      const isOnCoin =
        slotKind === "coin" && distance(point, { ...disc, x: disc.x + radius + CLEAR.coin }) < CLEAR.term;
      return isOnTerm || isOnCoin || distance(point, disc) < radius + CLEAR.disc;
    });
  const others = scene.links.filter(({ id }) => id !== link.id);
  const clearanceOf = (point: Point): number =>
    isOnMember(point) ? -1 : Math.min(CLEAR.link, ...others.map(({ path }) => nearestOn(path, point).away));
  const lengths = Array.from({ length: Math.ceil(lengthOf(side) / STEP) }, (_, i) => i * STEP);
  const nearestFirst = lengths.toSorted((a, b) => Math.abs(a - usual) - Math.abs(b - usual));
  let best = along(side, usual);
  for (const point of nearestFirst.map((length) => along(side, length))) {
    if (clearanceOf(best) >= CLEAR.link) break;
    if (clearanceOf(point) > clearanceOf(best)) best = point;
  }
  return best;
}

export function strandMarks(
  scene: SceneContent,
  link: LinkContent,
  [forth, back]: readonly [Strand, Strand],
): LineMark[] {
  const isMember = (id: string): boolean => scene.members.some((member) => member.id === id);
  const markOf = ({ fault, getsThrough }: Strand, middle: Path, receiver: string): LineMark => {
    const whole = beside(middle, apartIn(scene));
    // The path ends under the receiver's disc.
    const open = lengthOf(whole) - (isMember(receiver) ? scene.layout.radius + 3 : 2);
    const length = Math.max(1, fault?.isCut ? nearestOn(whole, crossAt(scene, link)).length : open);
    const isLossy = fault !== null && !fault.isCut && fault.lossPerMillion > 0;
    return {
      is: "line",
      path: upTo(whole, length),
      ...(fault === null ? { paint: "ink-3", width: 2 } : { paint: "danger", width: 2.5 }),
      ...(isLossy && { dashes: [8, 7] }),
      ...(getsThrough && { arrows: [length] }),
    };
  };
  return [markOf(back, link.path.toReversed(), link.from), markOf(forth, link.path, link.to)];
}
