/**
 * The room that the terminals and the list of keys need in a recorded run. It is measured over the whole replay, so that
 * the lanes keep their places during playback.
 */
import { type ConsoleView, type EtcdView, present, terminalsOf } from "../../../../../engine/index.ts";
import type { Replay } from "../../../../../engine/api/replay.ts";
import { viewAt } from "../../../../shared/view/replayed.ts";
import type { Counts, LayoutMaker, Room } from "../../scene/layout.ts";
import { boxAt } from "../../scene/routes.ts";
import { LINE_HEIGHT, TERMINAL_FRAME } from "../terminals/faces.ts";
import { LIST_PADDING, ROW_HEIGHT } from "../terminals/list-faces.ts";
import { isAboutMembers, rowsNeeded } from "../terminals/scene.ts";

interface PanelUse {
  /** A terminal at the moment of the run's longest output. */
  readonly fullest: ConsoleView | undefined;
  readonly hasSeveralTerminals: boolean;
  /** An upper bound of the list's rows. */
  readonly listRows: number;
  /** The members are the subject at some moment of the run. */
  readonly isAboutMembers: boolean;
}

/** Outputs are compared by their rows in a terminal of this width. */
const USUAL_WIDTH = 400;
/** Each panel has one spare row: for the previous command or a status, and for a queue's title. */
const SPARE_ROWS = 1;

const uses = new WeakMap<Replay, PanelUse>();

/** A deleted key counts, because it keeps its row for a while. */
function listRowsOf({ keys, leases, watches }: EtcdView): number {
  const keyless = [...leases.values()].filter((lease) => lease.endedAt === null && lease.keys.length === 0);
  return keys.size + keyless.length + [...watches.values()].filter(({ state }) => state !== "cancelled").length;
}

function measure(replay: Replay): PanelUse {
  const { deltas, origin } = present(replay.views, "a replay with views");
  const terminals = new Set<ConsoleView>();
  const use = { hasSeveralTerminals: false, listRows: 0, isAboutMembers: false };
  for (const { at } of deltas) {
    const view = viewAt(replay, at - origin);
    const { etcd } = view;
    if (etcd === null) continue;
    const open = terminalsOf(etcd);
    for (const terminal of open) terminals.add(terminal);
    use.hasSeveralTerminals ||= open.length > 1;
    use.listRows = Math.max(use.listRows, listRowsOf(etcd));
    use.isAboutMembers ||= isAboutMembers(view);
  }
  const sized = Array.from(terminals, (terminal) => ({ terminal, rows: rowsNeeded(terminal, "", USUAL_WIDTH) }));
  return { ...use, fullest: sized.sort((a, b) => b.rows - a.rows)[0]?.terminal };
}

export function panelUseOf(replay: Replay): PanelUse {
  const use = uses.get(replay) ?? measure(replay);
  uses.set(replay, use);
  return use;
}

/** The counts with which the panels give their spare room to the lanes. Null if they have none. */
export function withLowPanels(replay: Replay, room: Room, counts: Counts, layOut: LayoutMaker): Counts | null {
  const { fullest, hasSeveralTerminals, listRows } = panelUseOf(replay);
  const usual = layOut(room, counts);
  const { width, height } = boxAt(usual.cards, 0);
  const rows = fullest ? rowsNeeded(fullest, "", hasSeveralTerminals ? width : usual.heads.clients.width) : 0;
  const terminal = TERMINAL_FRAME.head + (rows + SPARE_ROWS) * LINE_HEIGHT + TERMINAL_FRAME.padding;
  const list = (listRows + SPARE_ROWS) * ROW_HEIGHT + LIST_PADDING;
  const lowPanels = usual.isSide ? Math.max(terminal, list) : terminal;
  const low: Counts = { ...counts, terminals: "low", lowPanels };
  // Under the lanes, the list has a height of its own.
  const keepsList = boxAt(layOut(room, low).keys, 0).height >= Math.min(list - ROW_HEIGHT, boxAt(usual.keys, 0).height);
  return lowPanels < height && keepsList ? low : null;
}
