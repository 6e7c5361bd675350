/** The picture of a case: its whole run as lanes. It needs no engine. */
import type { CaseOutcome } from "../../engine/outcomes.ts";
import { lanesOf } from "../story/time/bands.ts";
import { framed, type Lettering, WIDE } from "./draw/frame.ts";
import { drawLanes, drawTicks, evenAxis } from "./draw/lanes.ts";
import { type Looks, type Pen, penOf } from "./draw/pen.ts";

type Seen = Pick<CaseOutcome, "seen" | "endsAt">;

export function pictureOfCase({ seen, endsAt }: Seen, lettering: Lettering, looks: Looks, frame = WIDE): string {
  const pen = penOf(looks);
  const box = { ...frame.inside, height: frame.inside.height - 26 };
  const axis = evenAxis({ from: 0, to: endsAt }, box.x + 32, box.width - 32);
  return framed(pen, frame, lettering, [
    drawLanes(pen, lanesIn(seen, pen), box, axis),
    drawTicks(pen, axis, box.y + box.height + 4),
  ]);
}

function lanesIn(seen: Seen["seen"], { words }: Pen) {
  if ("film" in seen) return lanesOf(seen.film, words);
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
