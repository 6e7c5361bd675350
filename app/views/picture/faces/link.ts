/** A link between two members, or a client's wire, and the sign at its break. */
import { networkFaultOf } from "../../../../engine/index.ts";
import { along, lengthOf } from "../marks/geometry.ts";
import type { LinkContent } from "../scene/link-content.ts";
import { blend, type Face, type Figure, glyphAt, HALO, type LineMark, plate, squareAt } from "../marks/marks.ts";
import { coin, place, sign } from "../marks/pieces.ts";
import { hasSmallDiscs } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { crossAt, strandMarks } from "./strand.ts";
import { tonesOf } from "./tones.ts";

export interface LinkFace extends Face {
  readonly link: LinkContent;
  readonly marks: readonly LineMark[];
}

export interface BreakFace extends Figure {
  readonly link: LinkContent;
}

type Pen = Pick<LineMark, "paint" | "width" | "dashes" | "dot" | "arrows">;

/** Later looks are drawn over earlier ones. */
const ORDER: readonly LinkContent["look"][] = [
  "idle",
  "down",
  "asks",
  "wire",
  "broken",
  "silent",
  "leads",
  "one-way",
  "cut",
  "votes",
];
const CUT: Pen = { paint: blend("danger", "60%", "paper"), width: 2, dashes: [6, 6] };
const BUTTON_SIDE = 24;
const BREAK_DIAMETER = { usual: 29.6, small: 24, oneWay: 19 };
/** A link has room for a tick if the discs are this far apart. */
const TICK_FROM = 90;

export const BROKEN_SIGN = coin(sign("cross", 12, "danger"), 20, {
  fill: "paper",
  edge: { paint: "danger", width: 1.5 },
});

export const isCut = ({ look }: LinkContent): boolean => look === "cut" || look === "one-way";

export function linkFaces(scene: SceneContent): LinkFace[] {
  return [...scene.links, ...scene.wires]
    .sort((a, b) => layerOf(a) - layerOf(b))
    .map((link) => ({
      link,
      marks: link.strands
        ? strandMarks(scene, link, link.strands)
        : [{ is: "line", path: link.path, ...penOf(scene, link), ...networkPen(scene, link) }],
    }));
}

const layerOf = ({ look, strands }: LinkContent): number => (strands ? ORDER.length : ORDER.indexOf(look));

/** In a wholly slow network, the links between members are red, and dashed if they lose messages. */
function networkPen({ view }: SceneContent, { look }: LinkContent): Partial<Pen> {
  const fault = ["idle", "leads", "asks"].includes(look) ? networkFaultOf(view) : null;
  if (fault === null) return {};
  return { paint: blend("danger", "70%", "paper"), ...(fault.lossPerMillion > 0 && { dashes: [8, 7] }) };
}

function penOf(scene: SceneContent, { look, path }: LinkContent): Pen {
  const { fill } = tonesOf(scene);
  // While some links are cut, those that still work stand out.
  const isSplit = scene.view.cuts.size > 0;
  const pens: Readonly<Record<typeof look, () => Pen>> = {
    idle: () => ({ paint: fill(isSplit ? "line-strong" : "line"), width: 2 }),
    // A wire is the client's, so it does not fade with Raft.
    wire: () => ({ paint: "line-strong", width: 2, dot: 4.5 }),
    down: () => ({ paint: fill("line-strong"), width: 2, dashes: [2, 7] }),
    leads: () =>
      isSplit ? { paint: fill("leading"), width: 3.5 } : { paint: blend(fill("leading"), "55%", "paper"), width: 2 },
    silent: () => ({ paint: fill("leading"), width: 3, dashes: [0.1, 8] }),
    asks: () => ({ paint: blend("asking", "30%", "paper"), width: 2 }),
    votes: () => ({ paint: "asking", width: 3.5, arrows: [lengthOf(path) - scene.layout.radius - 5] }),
    broken: () => ({ ...CUT, dot: 4.5 }),
    cut: () => CUT,
    "one-way": () => CUT,
  };
  return pens[look]();
}

/** A tick stands on each link whose vote has been counted. A broken wire's sign is hollow, because no click mends it. */
export function signsFace({ links, wires, layout }: SceneContent): Face {
  const tick = coin(sign("tick", 13, "on-strong"), BUTTON_SIDE, { fill: "asking", edge: HALO });
  const counted = layout.stair.x >= TICK_FROM ? links.filter(({ hasTick }) => hasTick) : [];
  const marks = [
    ...counted.flatMap(({ path }) => place(tick, along(path, lengthOf(path) / 2), "middle")),
    ...wires.flatMap(({ look, breakAt }) => place(look === "broken" && BROKEN_SIGN, breakAt, "middle")),
  ];
  return { marks };
}

/** An intact link has a button too, which the page shows on demand. So that one is no part of the scene. */
export function breakFace(scene: SceneContent, link: LinkContent): BreakFace {
  const isOneWay = link.look === "one-way";
  const centre = isOneWay ? crossAt(scene, link) : link.breakAt;
  const diameter = BREAK_DIAMETER[isOneWay ? "oneWay" : hasSmallDiscs(scene.layout) ? "small" : "usual"];
  const name = isOneWay ? "cross" : link.look === "cut" ? "gap" : "scissors";
  return {
    link,
    box: squareAt(centre, BUTTON_SIDE),
    marks: [
      plate(squareAt(centre, diameter), { fill: isCut(link) ? "danger" : "ink", edge: HALO }),
      glyphAt(name, centre, 0.66 * diameter, isCut(link) ? "on-strong" : "paper"),
    ],
  };
}
