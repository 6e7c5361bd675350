/** Draws a lock run's servers in a row, for exported images. */
import { clientName, givenName, isDown } from "../../../../engine/index.ts";
import { clusterAt, hostsAt, labelWordings } from "../../../../engine/api/replay.ts";
import { cellOf } from "../../../shared/draw/grid.ts";
import { type Rect, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import { closeUpMember } from "../../../views/story/stage/server-state.ts";
import { drawHighlight, type StageFrame } from "./highlight.ts";
import { drawCrown, drawTerm, memberColors } from "./member-look.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { IMAGE_RULER, text } from "../../../views/image/text.ts";

/** A name or a label shrinks to this type before it takes a shorter wording. */
const SMALLEST = { size: 11, weight: 700 } as const;

export function drawServerRow(style: DrawStyle, moment: StageFrame, box: Rect): Shapes {
  return serversOf(style, moment).map((member, i, { length }) => {
    const { id, disc, look, role, owner } = member;
    const cell = cellOf(box, i, length, 1, 6);
    const { edge, fill, ink, dashes } = memberColors(style, look);
    const x = cell.x + cell.width / 2;
    const type = { anchor: "middle", room: cell.width - 4 } as const;
    const { wordings = [] } = givenName(moment.replay.account.topology, id) ?? {};
    const name = IMAGE_RULER.fit([...wordings, disc], SMALLEST, type.room);
    const label = IMAGE_RULER.fit(labelWordings(moment.labels, id), SMALLEST, type.room);
    return tag(
      "g",
      { "data-member": id },
      // The crown and the term reach over the edge, so the ring lies under them.
      drawHighlight(style, moment, id, cell, 10, 3),
      rect(cell, 10, fill, stroke(edge, 1.4, dashes)),
      text(owner === undefined ? name : `${name} · ${owner}`, x, cell.y + (label ? 11 : 15), {
        ...type,
        size: 14,
        fill: ink,
        bold: true,
      }),
      label && text(label, x, cell.y + 25, { ...type, size: 12, fill: ink, bold: true }),
      text(role, x, cell.y + (label ? 37 : 31), { ...type, size: label ? 10 : 11, fill: ink }),
      drawCrown(style, member, { x: cell.x + 5, y: cell.y + 2 }),
      drawTerm(style, member, { x: cell.x + cell.width - 8, y: cell.y + 2 }),
    );
  });
}

/** `owner` is the lock's holder according to that server, where the servers can disagree. */
function serversOf({ strings }: DrawStyle, { replay, at }: StageFrame) {
  return clusterAt(replay, at).members.map((member) => {
    const keeps = isDown(member.liveness) ? undefined : hostsAt(replay, at).find(({ id }) => id === member.id)?.keeps;
    return {
      ...closeUpMember(member, { replay, at }, strings),
      owner: keeps === null ? "–" : keeps && clientName(keeps),
    };
  });
}
