/** The one table of what can be done to a process. Every button, menu and click selects from it. */
import {
  type Command,
  isDown,
  type LinkEnds,
  linkKey,
  type ProcessId,
  type ProcessLiveness,
} from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { leaderOrPrimary, livenessOf } from "../../shared/view/facts.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { FAULT_MESSAGES } from "./fault-messages.ts";

type Links = Readonly<Record<"open" | "cut", readonly LinkEnds[]>>;

export interface FaultTarget {
  readonly id: ProcessId;
  readonly liveness: ProcessLiveness;
  /** Its links to the members, one for each direction. */
  readonly links?: Links;
  /** Set for a lock client: whether it waits before its next step. */
  readonly isHeld?: boolean | undefined;
}

interface Fault {
  readonly label: readonly [en: string, zh: string];
  readonly applies: (target: FaultTarget) => boolean;
  readonly command: (target: FaultTarget) => Command;
  readonly isDestructive?: boolean;
}

const FAULTS = {
  crash: {
    label: ["Crash", "宕机"],
    applies: ({ liveness }) => !isDown(liveness),
    command: ({ id }) => ({ type: "crash", process: id }),
    isDestructive: true,
  },
  restart: {
    label: ["Restart", "重启"],
    applies: ({ liveness }) => isDown(liveness),
    command: ({ id }) => ({ type: "restart", process: id }),
  },
  pause: {
    label: ["Pause", "停顿"],
    applies: ({ liveness }) => liveness === "running",
    command: ({ id }) => ({ type: "pause", process: id }),
  },
  resume: {
    label: ["Resume", "恢复"],
    applies: ({ liveness }) => liveness === "paused",
    command: ({ id }) => ({ type: "resume", process: id }),
  },
  isolate: {
    label: ["Isolate", "与所有成员断开"],
    applies: ({ links }) => (links?.open.length ?? 0) > 0,
    command: ({ links }) => ({ type: "cut", links: links?.open ?? [] }),
  },
  reconnect: {
    label: ["Reconnect", "重新连接"],
    applies: ({ links }) => (links?.cut.length ?? 0) > 0,
    command: ({ links }) => ({ type: "mend", links: links?.cut ?? [] }),
  },
  holdBack: {
    label: ["Hold back", "按住"],
    applies: ({ isHeld, liveness }) => isHeld === false && !isDown(liveness),
    command: ({ id }) => ({ type: "hold-back", client: id, on: true }),
  },
  letGo: {
    label: ["Continue", "放开"],
    applies: ({ isHeld, liveness }) => isHeld === true && !isDown(liveness),
    command: ({ id }) => ({ type: "hold-back", client: id, on: false }),
  },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;

export interface FaultOffer {
  readonly name: FaultName;
  readonly command: Command;
  readonly isDestructive: boolean;
}

export const faultLabel = (name: FaultName, lang: Lang): string => FAULTS[name].label[lang === "en" ? 0 : 1];

function offerOf(name: FaultName, target: FaultTarget): FaultOffer {
  const { command, isDestructive = false }: Fault = FAULTS[name];
  return { name, command: command(target), isDestructive };
}

/** Those of the named faults that apply, in that order. */
export function offersFor(target: FaultTarget, ...names: FaultName[]): FaultOffer[] {
  return names.filter((name) => FAULTS[name].applies(target)).map((name) => offerOf(name, target));
}

/** The command of the first of the named faults that applies. */
export function commandFor(target: FaultTarget | null | undefined, ...names: FaultName[]): Command | null {
  return target ? (offersFor(target, ...names)[0]?.command ?? null) : null;
}

/** A click crashes a process that runs, and brings back one that does not. */
export function clickOn(target: FaultTarget): FaultOffer {
  return offersFor(target, "restart", "resume")[0] ?? offerOf("crash", target);
}

/** What that click does, in words. */
export function clickLabel({ liveness }: FaultTarget, name: string, lang: Lang): string {
  return FAULT_MESSAGES[lang][liveness === "running" ? "crash" : liveness === "paused" ? "resume" : "restart"](name);
}

/** The second half of a double click would hit the next leader, or the next repair. A key press has no clicks. */
export const commandOfClick = (command: Command | null, clicks: number): Command | null =>
  clicks < 2 ? command : null;

/** The links between one process and others, in both directions. */
export function linksOf(id: ProcessId, others: readonly ProcessId[]): readonly LinkEnds[] {
  return others.flatMap((other) =>
    other === id
      ? []
      : [
          { from: id, to: other },
          { from: other, to: id },
        ],
  );
}

export function linksIn(cuts: Mirror["cuts"], id: ProcessId, others: readonly ProcessId[]): Links {
  const links = linksOf(id, others);
  const isCut = (link: LinkEnds): boolean => cuts.has(linkKey(link));
  return { open: links.filter((link) => !isCut(link)), cut: links.filter(isCut) };
}

/** @param others those whose links to it count. Default: all members */
export function targetIn(view: Mirror, id: ProcessId, others: readonly ProcessId[] = view.memberIds): FaultTarget {
  return {
    id,
    liveness: livenessOf(id)(view),
    links: linksIn(view.cuts, id, others),
    isHeld: view.lab?.clients.find((client) => client.id === id)?.held,
  };
}

/** Null while there is no leader or primary. */
export function leaderCrash(view: Mirror): Command | null {
  const id = leaderOrPrimary(view);
  return commandFor(id && targetIn(view, id), "crash");
}

/** The button on a client's card pauses a healthy client, and repairs any other. */
export function buttonOn(target: FaultTarget): FaultOffer {
  return offersFor(target, "restart", "resume", "reconnect")[0] ?? offerOf("pause", target);
}
