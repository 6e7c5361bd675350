/** The faces of the terminals, and of the chips for the other clients. */
import type { ConsoleView, ProcessId } from "../../../../../engine/index.ts";
import { headingOf, REMARK } from "../../faces/heading.ts";
import type { Box } from "../../marks/geometry.ts";
import { CARD_EDGE, type Edge, type Face, type Figure, type Paint, plate, VACANT_EDGE } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, figure, placeIn, row, words } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Type } from "../../marks/text-fit.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";

export interface ChipContent {
  readonly id: ProcessId;
  readonly name: string;
  readonly kind: "terminal" | "service" | "program";
  /** Empty if it has none. */
  readonly fault: string;
  readonly box: Box;
}

export interface TerminalContent extends Omit<ChipContent, "kind"> {
  readonly terminal: ConsoleView;
  /** What its running command does, as far as the client can tell. */
  readonly status: string;
}

export interface ConsoleContent {
  readonly terminals: readonly TerminalContent[];
  readonly chips: readonly ChipContent[];
  /** The chips that have no room. They share the box of their count. */
  readonly hiddenChips: readonly ChipContent[];
  /** The place that no terminal takes. */
  readonly vacancy: Box | null;
  /** The width of the heading and its menus. */
  readonly headWidth: number;
}

export interface ChipFace extends Figure {
  /** One, or all that a count stands for. */
  readonly clients: readonly ChipContent[];
  /** The accessible name. */
  readonly label: string;
}

export interface TerminalFace extends Figure, TerminalContent {
  /** What is left of its header, for a live run's menus. */
  readonly menus: Box;
  /** It shows the status where the terminal has no prompt. */
  readonly statusLine: Figure | null;
}

/** Its own marks are the heading's. */
export interface ConsoleFace extends Face {
  readonly menus: Box;
  readonly chips: readonly ChipFace[];
  readonly terminals: readonly TerminalFace[];
  /** A live run may have something else to show there than its note. */
  readonly vacancy: (Figure & { readonly note: Face }) | null;
}

export const LINE_HEIGHT = 18;
/** A terminal's header, its prompt, and the space around its lines. */
export const TERMINAL_FRAME = { head: 36, foot: 44, padding: 6 };
export const TEXT_INSET = 8;
export const PANEL_RADIUS = 14;
export const CHIP_TYPE: Type = { size: 13, weight: 600 };

const HEADER_GAP = 8;
const STATUS_PADDING = { x: 9.6, y: 6.4 };

const CHIP_LOOKS: Readonly<Record<ChipContent["kind"] | "faulty", { fill: Paint; ink: Paint; edge: Edge }>> = {
  service: { fill: "raised", ink: "ink-2", edge: { paint: "line-strong", width: 1 } },
  program: { fill: "raised", ink: "ink-2", edge: { paint: "accent", width: 1 } },
  terminal: { fill: "ink-2", ink: "paper", edge: { paint: "line-strong", width: 1 } },
  faulty: { fill: "danger-wash", ink: "danger-ink", edge: { paint: "danger", width: 1, style: "dashed" } },
};

export function consoleFace(scene: SceneContent, content: ConsoleContent): ConsoleFace {
  const { layout, language, ruler } = scene;
  const { terminals, chips, hiddenChips, vacancy, headWidth } = content;
  const { clients, moreClients } = PICTURE_MESSAGES[language.lang];
  const { services, noTerminal } = TERMINAL_MESSAGES[language.lang];
  const head = layout.heads.clients;
  const { marks, rest } = headingOf(scene, clients, head);
  const [first] = chips;
  const label = words(ruler, first?.kind === "service" ? services : "", REMARK, "ink-3");
  const beforeChips = { ...head, width: (first?.box.x ?? 0) - 7 };
  const hasLabel = beforeChips.width - label.width > headWidth;
  const { length } = hiddenChips;
  return {
    marks: [...marks, ...placeIn(hasLabel && label, beforeChips, "end")],
    menus: rest,
    chips: [
      ...chips.flatMap((chip) => chipFace(scene, [chip], chip.name, chip.fault)),
      ...chipFace(scene, hiddenChips, `+${length}`, moreClients(length)),
    ],
    terminals: terminals.map((terminal) => terminalFace(scene, terminal)),
    vacancy: vacancy && {
      box: vacancy,
      marks: [plate(vacancy, { radius: PANEL_RADIUS, edge: VACANT_EDGE })],
      note: {
        marks: placeIn(
          words(ruler, noTerminal, { size: 15 }, "ink-2", { room: vacancy.width - 20, lines: 3, leading: 1.3 }),
          vacancy,
        ),
      },
    },
  };
}

/** Empty without clients. */
function chipFace({ ruler }: SceneContent, clients: readonly ChipContent[], text: string, about: string): ChipFace[] {
  const [first] = clients;
  if (first === undefined) return [];
  const { box } = first;
  const kind = clients.length === 1 ? first.kind : "service";
  const { fill, ink, edge } = CHIP_LOOKS[clients.some(({ fault }) => fault !== "") ? "faulty" : kind];
  const marks = [
    plate(box, { radius: 8, fill, edge }),
    ...placeIn(words(ruler, text, CHIP_TYPE, ink, { room: box.width - 2 }), box),
  ];
  return [{ clients, box, marks, label: about === "" ? text : `${text}: ${about}` }];
}

function terminalFace(scene: SceneContent, content: TerminalContent): TerminalFace {
  const { ruler, isRaftCovered } = scene;
  const { name, fault, box } = content;
  // A terminal that is alone is called etcdctl, and has the label of t1.
  const label = scene.labels?.[name === "etcdctl" ? "t1" : name] ?? "";
  const { head, padding } = TERMINAL_FRAME;
  const title = row(
    HEADER_GAP,
    badge(words(ruler, name, { size: 15, weight: 700 }, "paper"), {
      height: 23.6,
      padding: 8,
      radius: 7.2,
      fill: "ink",
    }),
    label !== "" && words(ruler, label, { size: 15, weight: 600 }, "ink", { room: box.width / 3, isKey: true }),
    words(ruler, fault, { size: 13, weight: 650 }, "danger-ink"),
  );
  const header = figure(title, { x: box.x + padding + 4, y: box.y + head / 2 });
  const x = header.box.x + title.width + HEADER_GAP;
  const edge: Edge = fault === "" ? CARD_EDGE : { paint: "danger", width: 2, style: "dotted", inset: 1 };
  return {
    ...content,
    part: ["terminal", name],
    marks: [
      plate(box, { radius: PANEL_RADIUS, fill: "raised", edge, shadow: isRaftCovered ? "lifted" : "resting" }),
      ...header.marks,
    ],
    menus: { x, y: box.y, width: box.x + box.width - padding - x, height: head },
    statusLine: statusLineOf(scene, content),
  };
}

function statusLineOf({ ruler }: SceneContent, { status, box }: TerminalContent): Figure | null {
  if (status === "") return null;
  const { padding } = TERMINAL_FRAME;
  const width = box.width - 2 * padding;
  const text = words(ruler, status, { size: 13, weight: 400 }, "ink-2", {
    room: width - 2 * STATUS_PADDING.x,
    lines: 2,
  });
  const height = text.height + 2 * STATUS_PADDING.y;
  const line = { x: box.x + padding, y: box.y + box.height - padding - height, width, height };
  const marks = [
    plate(line, { radius: 9.6, fill: "sunk" }),
    ...placeIn(text, { ...line, x: line.x + STATUS_PADDING.x }, "start"),
  ];
  return { box: line, marks };
}
