/** One moment of a run without lock clients: terminals in the cards' places, and chips for the other clients. */
import {
  type ConsoleView,
  nameOf,
  type EtcdView,
  isTerminal,
  linkFaultOf,
  networkFaultOf,
  type ProcessId,
  terminalsOf,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { laneIds } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isTableLine } from "../../../stage/console/model.ts";
import { faultOf, isSimulatedClient } from "../../../stage/store/clients.ts";
import { waitText } from "../../../stage/waits/stalls.ts";
import { waitOf } from "../../../stage/waits/waits.ts";
import { lostMember } from "../../model/connections.ts";
import type { Box } from "../../marks/geometry.ts";
import { type Counts, type Layout, type LayoutMaker, layoutOf, type Room, TERMINAL_GAP } from "../../scene/layout.ts";
import { wireContents } from "../../scene/link-content.ts";
import type { Face } from "../../marks/marks.ts";
import type { Moment } from "../../scene/moment.ts";
import { boxAt } from "../../scene/routes.ts";
import { type Scene, withRaft } from "../../scene.ts";
import { raftContent, type SceneContent, type SceneOptions } from "../../scene-content.ts";
import {
  CHIP_TYPE,
  type ChipContent,
  type ConsoleContent,
  type ConsoleFace,
  consoleFace,
  LINE_HEIGHT,
  TERMINAL_FRAME,
  type TerminalContent,
  TEXT_INSET,
} from "./faces.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";

export interface TerminalScene extends Scene {
  /** It lies over Raft, and under the trail's numbers. */
  readonly console: ConsoleFace;
  /** A lesson's table, which takes the place of the list's rows. With a title, it is about more than one store. */
  readonly table?: Face & { readonly title?: string };
}

export interface TerminalOptions extends SceneOptions, Pick<SceneContent, "columnOf"> {
  /** The latest first. Default: by their last commands. */
  readonly recent?: readonly ProcessId[];
  readonly enlarged?: ProcessId | null;
  /** The page has something to show in a free place. */
  readonly wantsVacancy?: boolean;
  /** The width of the heading, at the left of the chips. */
  readonly headWidth?: number;
  /** Real clients. Default: all that the run has had. */
  readonly programs?: readonly ProcessId[];
}

const CHIP = { height: 24, padding: 18, gap: 4, most: 110 };
/** Of two terminals, one with a wide table takes this part of the column. */
const WIDE_SHARE = 0.62;

export const byLastCommand = (etcd: EtcdView): ProcessId[] =>
  terminalsOf(etcd)
    .sort((a, b) => (b.lastCommand ?? 0) - (a.lastCommand ?? 0))
    .map(({ id }) => id);

const latestLines = ({ lines, inputFrom = 0 }: ConsoleView): ConsoleView["lines"] =>
  lines.filter(({ n }) => n >= inputFrom);

const hasTable = (terminal: ConsoleView): boolean => latestLines(terminal).some(({ text }) => isTableLine(text));

export const terminalCounts = (members: number): Counts => ({
  members: Math.max(1, members),
  clients: 3,
  keys: 3,
  hasLongNames: true,
  terminals: "usual",
});

/** With more keys than this, the list needs its room. */
const FEW_KEYS = 4;

/** Whether the members are the subject: they have sites, or they or their links have a fault, and the store has little to show. */
export function isAboutMembers(view: Mirror): boolean {
  const { turnout, slow, memberIds, etcd } = view;
  const hasBadLink = memberIds.some((from) => memberIds.some((to) => linkFaultOf(view, { from, to }) !== null));
  const hasFault = turnout !== null || slow.disks.length > 0 || hasBadLink || networkFaultOf(view) !== null;
  if ((!hasFault && view.topology.sites.length === 0) || etcd === null) return false;
  return [...etcd.keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put").length <= FEW_KEYS;
}

interface PanelWishes {
  readonly hasFreeColumn?: boolean;
  /** The terminals and the list give way to the lanes. */
  readonly isLow?: boolean;
  /** The reader may type, so the ids of named members stand above the prompt. */
  readonly hasPrompt?: boolean;
  readonly layOut?: LayoutMaker;
}

/** The advance of a terminal's font. The ids' font is a little narrower. */
const CHARACTER_WIDTH = 7.8;
/** The ids scroll if they need more rows than this. */
const ID_ROWS_MAX = 2.5;

/** The rows that a terminal needs for its latest command, its cursor and the members' ids. */
export function rowsNeeded(terminal: ConsoleView, ids: string, width: number): number {
  const columns = Math.floor((width - 2 * (TERMINAL_FRAME.padding + TEXT_INSET)) / CHARACTER_WIDTH);
  const rowsOf = (text: string): number => Math.ceil(text.length / columns);
  const lines = latestLines(terminal);
  const output = lines.reduce((sum, { text }) => sum + (isTableLine(text) ? 1 : Math.max(1, rowsOf(text))), 0);
  return output === 0 ? 0 : output + Number(terminal.busy) + Math.min(ID_ROWS_MAX, rowsOf(ids));
}

/** The terminals grow while the latest one has a pasted block or a table that does not fit, and never hide its output to give way. */
export function terminalLayout(
  room: Room,
  view: Mirror,
  latest: ConsoleView | undefined,
  { hasFreeColumn = false, isLow = false, hasPrompt = false, layOut = layoutOf }: PanelWishes = {},
): Layout {
  const counts = { ...terminalCounts(laneIds(view).length), hasFreeColumn };
  const usual = layOut(room, counts);
  const lines = latest === undefined ? [] : latestLines(latest);
  const ids = Object.entries(hasPrompt ? view.topology.names : {}).map(([id, { short }]) => `${id} ${short}`);
  const width = view.etcd?.terminals?.size ? boxAt(usual.cards, 0).width : usual.heads.clients.width;
  const rows = latest === undefined ? 0 : rowsNeeded(latest, ids.join(" "), width);
  const fits = ({ cards }: Layout): boolean =>
    rows * LINE_HEIGHT <= boxAt(cards, 0).height - TERMINAL_FRAME.head - TERMINAL_FRAME.foot;
  const low = isLow && usual.isSide ? layOut(room, { ...counts, terminals: "low" }) : null;
  if (low !== null && fits(low)) return low;
  const isBlock =
    lines.filter(({ stream }) => stream === "typed").length > 1 || (latest !== undefined && hasTable(latest));
  return isBlock && !fits(usual) ? layOut(room, { ...counts, terminals: "tall" }) : usual;
}

export function terminalSceneOf(moment: Moment, etcd: EtcdView, options: TerminalOptions): TerminalScene {
  const { view, layout, language } = moment;
  const { recent = byLastCommand(etcd), enlarged = null, wantsVacancy = false, headWidth = 64 } = options;
  const all = terminalsOf(etcd);
  const large = all.find(({ id }) => id === enlarged);
  const shown = large ? [large] : all.filter(({ id }) => recent.slice(0, layout.cards.length).includes(id));
  const boxes = large ? [enlargedBox(layout)] : boxesOf(layout, shown, recent[0], wantsVacancy);
  const terminals = shown.map((terminal, i) => terminalContent(view, etcd, terminal, boxAt(boxes, i), language));
  const others = [
    ...all.filter((one) => !shown.includes(one)).map(({ id }) => id),
    ...(options.programs ?? etcd.programs?.keys() ?? []),
    // The gateway's run has no services, only idle processes that wait to stand for a real client.
    ...[...view.clients.keys()].filter((id) => etcd.programs === undefined && isSimulatedClient(etcd, id)),
  ];
  const chips = chipsOf(moment, etcd, others, headWidth);
  const placesOf = (faces: readonly Pick<ChipContent, "id" | "box">[]) =>
    new Map(faces.map(({ id, box }) => [id, box]));
  const idle = all.flatMap(({ id, busy }) => (busy ? [] : id));
  // A chip is small, so it has a wire only while it has an open stream, or has lost its member.
  const wired = chips.chips.filter(
    ({ id }) =>
      (etcd.connections.get(id)?.streams.length ?? 0) > 0 || (!idle.includes(id) && lostMember(view, id) !== undefined),
  );
  const content = {
    ...raftContent(moment, large ? { ...options, chain: null, hops: [], isRaftCovered: true } : options),
    columnOf: options.columnOf,
    places: placesOf([...terminals, ...chips.chips, ...chips.hiddenChips]),
    wires: large ? [] : wireContents(view, placesOf([...terminals, ...wired]), layout, idle),
  };
  const solids = [...boxes, ...layout.keys, layout.heads.clients, layout.heads.store];
  return {
    ...withRaft(content, { clients: null, store: null }, solids),
    console: consoleFace(content, { ...chips, terminals, vacancy: boxes[shown.length] ?? null, headWidth }),
  };
}

function enlargedBox({ cards, heads, isSide, height }: Layout): Box {
  const { y } = boxAt(cards, 0);
  const bottom = isSide ? height : heads.store.y - 6;
  return { x: 0, y, width: isSide ? heads.store.x - TERMINAL_GAP : heads.clients.width, height: bottom - y };
}

function boxesOf(
  layout: Layout,
  shown: readonly ConsoleView[],
  latest: string | undefined,
  wantsVacancy: boolean,
): Box[] {
  const column = { ...boxAt(layout.cards, 0), width: layout.heads.clients.width };
  const wide = shown.findIndex((one) => one.id === latest && hasTable(one));
  if (shown.length === 0 || (shown.length === 1 && (wide === 0 || !wantsVacancy))) return [column];
  if (wide < 0 || layout.cards.length === 1) return [...layout.cards];
  const width = (column.width - TERMINAL_GAP) * (wide === 0 ? WIDE_SHARE : 1 - WIDE_SHARE);
  return [
    { ...column, width },
    { ...column, x: width + TERMINAL_GAP, width: column.width - width - TERMINAL_GAP },
  ];
}

function faultText(view: Mirror, id: ProcessId, lang: Lang): string {
  const fault = faultOf(view, id);
  return fault === null ? "" : TERMINAL_MESSAGES[lang].faults[fault];
}

function terminalContent(
  view: Mirror,
  etcd: EtcdView,
  terminal: ConsoleView,
  box: Box,
  language: Language,
): TerminalContent {
  const { id, busy } = terminal;
  const messages = TERMINAL_MESSAGES[language.lang];
  const wait = busy ? waitOf(view, id) : null;
  // The client is not told why its member is silent, so the reason is left to that member's lane and to the headline.
  const request = wait?.request && waitText(view, wait, language);
  const claim = [...(etcd.claims?.values() ?? [])].findLast(({ client, goneAt }) => client === id && goneAt === null);
  const isWatching = [...etcd.watches.values()].some(({ client, state }) => client === id && state !== "cancelled");
  const standing = (): string => {
    if (claim === undefined || claim.isOrphan) return isWatching ? messages.watching : "";
    return claim.state === "holds" ? (claim.isCampaign ? messages.leading : messages.holding) : messages.queued;
  };
  return {
    id,
    name: nameOf(view, id),
    fault: faultText(view, id, language.lang),
    box,
    terminal,
    status: request?.stall ? request.where : busy ? standing() : "",
  };
}

/** The chips end at the heading's right. */
function chipsOf(
  { view, layout, language: { lang }, ruler }: Moment,
  etcd: EtcdView,
  ids: readonly ProcessId[],
  headWidth: number,
): Pick<ConsoleContent, "chips" | "hiddenChips"> {
  const head = layout.heads.clients;
  const widthFor = (text: string): number => Math.min(CHIP.most, ruler.roomFor(text, CHIP_TYPE) + CHIP.padding);
  const spanOf = (texts: readonly string[]): number => texts.reduce((sum, text) => sum + widthFor(text) + CHIP.gap, 0);
  const names = ids.map((id) => nameOf(view, id));
  const textsFor = (count: number): string[] =>
    count === ids.length ? names : [...names.slice(0, count), `+${ids.length - count}`];
  let count = Math.min(ids.length, Math.floor(head.width / CHIP.padding));
  while (count > 0 && spanOf(textsFor(count)) > head.width - headWidth) count -= 1;
  const texts = textsFor(count);
  const faces = ids.map((id, i): ChipContent => {
    const place = Math.min(i, count);
    const x = head.width + CHIP.gap - spanOf(texts.slice(place));
    return {
      id,
      name: nameOf(view, id),
      kind: isTerminal(etcd, id) ? "terminal" : isSimulatedClient(etcd, id) ? "service" : "program",
      fault: faultText(view, id, lang),
      box: { x, y: head.y, width: widthFor(texts[place] ?? ""), height: CHIP.height },
    };
  });
  return { chips: faces.slice(0, count), hiddenChips: faces.slice(count) };
}
