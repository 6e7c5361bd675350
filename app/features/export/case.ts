/** The picture of a case: its whole run as lanes. It needs no engine. */
import type { CaseOutcome } from "../../../engine/outcomes.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import type { Box, Shapes } from "../../shared/draw/svg.ts";
import { framed, type Lettering, WIDE } from "./draw/frame.ts";
import { drawLanes, drawTicks } from "./draw/lanes.ts";
import { type Looks, type Pen, penOf, sheet } from "./draw/pen.ts";
import { keptLanes } from "./kept-lanes.ts";

type Seen = Pick<CaseOutcome, "seen" | "endsAt">;

export function pictureOfCase({ seen, endsAt }: Seen, lettering: Lettering, looks: Looks, frame = WIDE): string {
  const pen = penOf(looks);
  return framed(pen, frame, lettering, drawRun(pen, { seen, endsAt }, frame.inside));
}

/** Without title and caption, for a frame that has them as text. */
export function lanesOfCase(run: Seen, looks: Looks, { width, height }: Pick<Box, "width" | "height">): string {
  const pen = penOf(looks);
  return sheet(pen, width, height, "", drawRun(pen, run, { x: 0, y: 0, width: width - 12, height }));
}

function drawRun(pen: Pen, { seen, endsAt }: Seen, inside: Box): Shapes {
  const box = { ...inside, height: inside.height - 26 };
  const axis = linearAxis({ from: 0, to: endsAt }, box.x + 32, box.width - 32);
  return [drawLanes(pen, lanesIn(seen, pen), box, axis), drawTicks(pen, axis, box.y + box.height + 4)];
}

function lanesIn(seen: Seen["seen"], pen: Pen) {
  const { words } = pen;
  if ("replay" in seen) return keptLanes(seen.replay, pen);
  return seen.lanes.map(({ name, bands }) => {
    const labels = {
      holds: words.hasIt(name),
      wrong: words.thinksSo(name),
      unaware: words.lab.inItsName,
      waits: words.waits,
      down: words.roles.crashed,
      frozen: words.roles.paused,
      works: "",
    };
    return { name, bands: bands.map((band) => ({ ...band, label: labels[band.kind] })) };
  });
}
