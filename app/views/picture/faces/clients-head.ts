/** Shares the row above the cards among the heading, a live run's menu of locks, and what the lock protects. */
import { clientName } from "../../../../engine/index.ts";
import type { PartLabels } from "../../../../engine/api/replay.ts";
import type { Hop } from "../model/hops.ts";
import type { Box } from "../marks/geometry.ts";
import { blend, type Figure } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import type { Moment } from "../scene/moment.ts";
import { badge, figure, row, words } from "../marks/pieces.ts";
import { protectedResource, resourceContent } from "../scene/resource.ts";
import type { Type } from "../marks/text-fit.ts";
import { type Heading, HEADING_GAP, headingOf, MENU_ARROW, REMARK } from "./heading.ts";

/** A live run shows the words of the chip and the remark in its own menus, and a still paints their marks. */
export interface ClientsHead {
  readonly heading: Heading;
  readonly lockMenu: Box;
  /** It leads up to the chip's name. */
  readonly remark: (Figure & { readonly text: string }) | null;
  readonly chip: (Figure & { readonly name: string; readonly state: string; readonly isDamaged: boolean }) | null;
}

interface Options {
  readonly hasControls?: boolean;
  readonly lockName?: string;
  readonly labels?: PartLabels | undefined;
  readonly hops: readonly Hop[];
}

const NAME: Type = { ...REMARK, weight: 700 };
const CHIP = { padding: 10, gap: 5 };
/** An author's labels stand as tags on the cards' upper edges, and leave the chip this much of the row. */
const ABOVE_TAGS = { y: 0, height: 20 };
/** The lock's name may be cut short to this width. */
const LOCK_WIDTH_MIN = 76;

export function clientsHead(moment: Moment, options: Options, showsFencing: boolean): ClientsHead {
  const { view, layout, language, ruler } = moment;
  const { hasControls = false, lockName = "", hops } = options;
  const { clients, protects } = PICTURE_MESSAGES[language.lang];
  const heading = headingOf(moment, clients, layout.heads.clients);
  const { rest } = heading;
  const arrow = hasControls ? MENU_ARROW : 0;
  const lockMenu = { ...rest, width: ruler.roomFor(lockName, REMARK) + arrow };
  const resource = protectedResource(view);
  if (resource === null) return { heading, lockMenu, remark: null, chip: null };

  const label = options.labels?.["file"];
  const {
    name: names,
    news,
    fencing,
    writer,
    isDamaged,
  } = resourceContent(resource, view.lab?.believed ?? [], language.lang, label);
  const room = rest.width - Math.min(lockMenu.width, LOCK_WIDTH_MIN) - HEADING_GAP - 2 * CHIP.padding - arrow;
  const stateRoom = room - ruler.roomFor(names.at(-1) ?? "", NAME) - CHIP.gap;
  // A live run's chip is the menu of fencing, so there the fencing comes first.
  const hasFencing = showsFencing && (hasControls || resource.fenced || writer.length === 0);
  const state = news ?? ruler.fit([...(hasFencing ? [fencing] : writer), ""], REMARK, stateRoom);
  const statePiece = words(ruler, news === null ? state : `· ${state}`, REMARK, isDamaged ? "danger-ink" : "ink-2");
  const name = ruler.fit(names, NAME, room - statePiece.width);
  // A label has no shorter wording. It is cut in the middle, so the value at its end stays.
  const cut = label ? { room: room - statePiece.width, isKey: true } : {};
  const hasTags = view.lab?.clients.some(({ id }) => options.labels?.[clientName(id)]);
  const line = hasTags ? ABOVE_TAGS : rest;
  const piece = badge(row(CHIP.gap, words(ruler, name, NAME, "ink", cut), statePiece), {
    height: line.height,
    padding: [CHIP.padding, CHIP.padding + arrow],
    fill: isDamaged ? "danger-wash" : blend("keeping-wash", "80%", "paper"),
  });
  const y = line.y + line.height / 2;
  const chip = { ...figure(piece, { x: rest.x + rest.width, y }, "end"), name, state, isDamaged };

  // The shorter wordings continue the name of the lock, which only a live run has. A write needs the remark's place.
  const wordings = view.lab?.goal !== "lock" ? [""] : hasControls ? protects : [protects[0] ?? "", ""];
  const end = chip.box.x - HEADING_GAP;
  const text = ruler.fit(wordings, REMARK, end - rest.x - lockMenu.width - HEADING_GAP);
  const remark = { ...figure(words(ruler, text, REMARK, "ink-3"), { x: end, y }, "end"), text };
  return { heading, lockMenu, chip, remark: text === "" || hops.some(({ kind }) => kind === "update") ? null : remark };
}
