/** Marks each slow link with its latency. A slow disk is a member's note. */
import { linkKey } from "../../../../../engine/index.ts";
import { formatSpan } from "../../../../i18n/span.ts";
import { clearSpot, inkIn } from "../../scene/clearing.ts";
import type { Face, Mark } from "../../marks/marks.ts";
import { badge, figure, words } from "../../marks/pieces.ts";
import { linkOf } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { RaftFaces } from "../../scene.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";

/** The labels stand as near to their links' breaks as the members leave room for. */
export function slowLinksFace({ view, layout, language, ruler }: SceneContent, raft: RaftFaces): Face {
  const { slow, cuts, memberIds } = view;
  // The two directions of a link share one label, which has the longer latency.
  const slowest = new Map<string, { readonly lanes: readonly number[]; readonly takes: number }>();
  for (const link of slow.links.toSorted((a, b) => a.takes - b.takes)) {
    const lanes = [link.from, link.to].map((id) => memberIds.indexOf(id)).sort((a, b) => a - b);
    if (!lanes.includes(-1) && !cuts.has(linkKey(link))) slowest.set(lanes.join(), { lanes, takes: link.takes });
  }
  if (slowest.size === 0) return { marks: [] };
  const taken = [
    ...layout.cards,
    ...raft.members.map(({ disc }) => disc.box),
    ...raft.breaks.map(({ box }) => box),
    ...inkIn([raft.members, raft.logs, raft.origins, raft.foot]),
  ];
  const marks = [...slowest.values()].flatMap(({ lanes: [from = 0, to = 0], takes }): readonly Mark[] => {
    const { path, breakAt } = linkOf(layout, from, to);
    const latency = formatSpan(language, takes);
    const text = layout.lines ? REGISTER_MESSAGES[language.lang].slowLink(latency) : latency;
    const piece = badge(words(ruler, text, { size: 13, weight: 500 }, "danger-ink"), {
      height: 19,
      padding: 5,
      fill: "paper",
      edge: { paint: "danger", width: 1 },
    });
    const line: Mark = { is: "line", path, paint: "danger", width: 3, dashes: [0.1, 7] };
    const spot = clearSpot(breakAt, piece, taken, layout);
    if (spot === null) return [line];
    const label = figure(piece, spot, "middle");
    taken.push(label.box);
    return [line, ...label.marks];
  });
  return { marks: [...marks.filter(({ is }) => is === "line"), ...marks.filter(({ is }) => is !== "line")] };
}
