/** The menus' faults that load with them: graceful stops, one-way cuts and slowdowns. */
import {
  type Command,
  type DiskQuality,
  type LinkEnds,
  MS,
  nameOf,
  type Namer,
  type ProcessId,
  SECOND,
  usualQuality,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { languageOf } from "../../../i18n/language.ts";
import type { FaultTiming } from "../../../playback/playback.ts";
import { joins, SLOW_FSYNC, SLOW_LATENCY, slowDiskCommand, slowLinkCommands } from "../../../playback/store/slowing.ts";
import type { MenuEntry } from "../../../shared/ui/menu.tsx";
import { leaderOrPrimary, livenessOf } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { faultLabel, linksIn } from "../../stage/faults.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

export interface FaultChoice extends Omit<MenuEntry, "onSelect"> {
  readonly commands: readonly Command[];
  /** A repair has none. */
  readonly timing?: FaultTiming | undefined;
}

export interface ChoiceContext {
  readonly view: Mirror;
  readonly lang: Lang;
  /** The timing that the user has chosen for the next fault. */
  readonly timing?: FaultTiming | undefined;
}

const ROLLING_DOWN_FOR = 3 * SECOND;
const ROLLING_PERIOD = 10 * SECOND;

/** Only etcd's members stop gracefully. A paused one would not exit, so it is left out. */
export function stopChoices({ view, lang, timing }: ChoiceContext, id: ProcessId): FaultChoice[] {
  const messages = TOOL_MESSAGES[lang];
  const running = view.memberIds.filter((member) => livenessOf(member)(view) === "running");
  if (view.etcd === null || !running.includes(id)) return [];
  const stop: FaultChoice = {
    id: "stop",
    title: languageOf(lang).text("command.stop"),
    commands: [{ type: "stop", process: id }],
    timing,
  };
  if (running.length === 1) return [stop];
  const leader = leaderOrPrimary(view);
  const rank = (member: ProcessId): number => (member === leader ? 2 : member === id ? 0 : 1);
  const [first = id, ...others] = running.toSorted((a, b) => rank(a) - rank(b));
  const rolling: FaultChoice = {
    id: "rolling",
    title: messages.rolling,
    why: messages.rollingAbout(running.length, ROLLING_PERIOD / SECOND, others.at(-1) === leader),
    commands: [{ type: "stop", process: first }],
    timing: { duration: ROLLING_DOWN_FOR, repeats: { period: ROLLING_PERIOD, times: running.length, others } },
  };
  return [stop, rolling];
}

export function slowDiskChoice({ view, lang, timing }: ChoiceContext, id: ProcessId, usual: DiskQuality): FaultChoice {
  const { diskUsual, diskSlow } = TOOL_MESSAGES[lang];
  return view.slow.disks.some((slow) => slow.id === id)
    ? { id: "disk", title: diskUsual, commands: [slowDiskCommand(null, id, usual)] }
    : { id: "disk", title: diskSlow, commands: [slowDiskCommand(SLOW_FSYNC, id, usual)], timing };
}

const isSlow = ({ slow }: Mirror, a: ProcessId, b: ProcessId): boolean => slow.links.some((link) => joins(link, a, b));

function speedChoices({ view, timing }: ChoiceContext, link: LinkEnds, slow: string, restore: string): FaultChoice[] {
  const usual = usualQuality(view, link);
  if (isSlow(view, link.from, link.to))
    return [{ id: "link", title: restore, commands: slowLinkCommands(null, link, usual) }];
  // A link between two distant sites may be slower than that already.
  if (usual.latencyMax >= SLOW_LATENCY) return [];
  return [{ id: "link", title: slow, commands: slowLinkCommands(SLOW_LATENCY, link, usual), timing }];
}

/** Slows or restores one of a member's links: the slow one, or else that to the leader. */
export function slowLinkChoices(context: ChoiceContext, id: ProcessId): FaultChoice[] {
  const { view, lang } = context;
  const { linkSlow, linkUsual } = TOOL_MESSAGES[lang];
  const others = view.memberIds.filter((member) => member !== id);
  const to =
    others.find((member) => isSlow(view, id, member)) ??
    others.find((member) => member === leaderOrPrimary(view)) ??
    others[0];
  if (to === undefined) return [];
  const name = nameOf(view, to, "title");
  return speedChoices(context, { from: id, to }, linkSlow(name), linkUsual(name));
}

/** A timed cut lists only the open directions, so that its repair leaves an earlier cut in place. */
export function linkChoices(context: ChoiceContext, link: LinkEnds, name: Namer): FaultChoice[] {
  const { view, lang, timing } = context;
  const messages = TOOL_MESSAGES[lang];
  const { open, cut } = linksIn(view.cuts, link.to, [link.from]);
  const oneWay = (type: "cut" | "mend", one: LinkEnds): FaultChoice => ({
    id: `${type} ${one.from}`,
    title: (type === "cut" ? messages.cutOne : messages.mendOne)(name(one.to), name(one.from)),
    commands: [{ type, links: [one] }],
    timing: type === "cut" ? timing : undefined,
  });
  const mend: FaultChoice = {
    id: "mend",
    title: faultLabel("reconnect", lang),
    commands: [{ type: "mend", links: cut }],
  };
  const cutBoth: FaultChoice = { id: "cut", title: messages.cutBoth, commands: [{ type: "cut", links: open }], timing };
  const speed = speedChoices(context, link, messages.linkSlowHere(`${SLOW_LATENCY / MS} ms`), messages.linkUsualHere);
  if (cut.length === 0) return [cutBoth, ...open.map((one) => oneWay("cut", one)), ...speed];
  if (open.length > 0) return [mend, cutBoth, ...speed];
  return [mend, ...cut.map((one) => oneWay("mend", one)), ...(isSlow(view, link.from, link.to) ? speed : [])];
}
