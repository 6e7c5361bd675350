/** Every fault and repair that a story's buttons offer. The buttons and the narration test both read it from here. */
import { type Account, type Command, cutsAt, isDown, type Micros, nameIn } from "../../../../engine/index.ts";
import {
  activeLeader,
  CARDS_MAX,
  cutOff,
  holdersAt,
  hostsAt,
  isUnreachable,
  primaryAt,
  programsAt,
  type Replay,
  serversAt,
  type StoryScript,
  targetOf,
} from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { FAULT_MESSAGES } from "../../stage/fault-messages.ts";
import { commandFor, type FaultTarget } from "../../stage/faults.ts";
import type { StoryStrings } from "../../stage/words/strings.ts";

/** Without a command, its button is disabled. */
export type Offer = readonly [label: string, command: Command | null];

export interface FaultOffers {
  /** Up to two faults that concern the story's subject. */
  readonly main: readonly Offer[];
  readonly repair: Offer | undefined;
  /** Three offers for each process, and the crash of a server that is not among those. */
  readonly menu: readonly Offer[];
}

interface Moment {
  readonly strings: StoryStrings;
  readonly replay: Replay;
  readonly at: Micros;
}

const isStopped = ({ liveness }: FaultTarget): boolean => liveness !== "running";

export function faultOffers(moment: Moment, { staging }: StoryScript): FaultOffers {
  const { strings, replay, at } = moment;
  const leader = activeLeader(replay, at);
  const programs = programsAt(replay, at);
  const holders = holdersAt(replay, at);
  const holder = programs.find(({ id }) => holders.includes(id));
  const victim = programs.find(({ id }) => id === staging?.victim);
  // A crowd would not fit in a menu, so it is represented by its holder and by the clients after that one.
  const from = programs.length > CARDS_MAX && holder ? programs.indexOf(holder) : 0;
  const targets = [
    ...programs.filter((one, i) => (from <= i && i < from + CARDS_MAX) || isStopped(one)),
    ...serversAt(replay, at).filter((one) => one.id === leader?.id || isStopped(one)),
  ];
  const stopped = targets.filter(isStopped);
  const lastAction = replay.userActions.findLast((action) => action.at <= at);
  const client = victim ?? programs[0];
  const second: Offer =
    client === undefined
      ? [strings.isolateLeader, leader && isolation(moment, leader)[1]]
      : replay.account.subject === "lock"
        ? [FAULT_MESSAGES[strings.lang].pauseHolder, commandFor(holder, "pause")]
        : named(moment, client, "pause");
  const crash = serverCrash(moment);
  const holderCrash: Offer = [strings.crashHolder, commandFor(holder, "crash")];
  const main: readonly Offer[] = {
    clients: [victim ? named(moment, victim, "crash") : holderCrash, second],
    servers: client === undefined ? [crash, second] : [crash],
    store: [],
    any: [victim ? named(moment, victim, "crash") : crash, second],
  }[staging?.subject ?? "any"];
  return {
    main,
    repair: repairOf(moment, stopped.find(({ id }) => lastAction && id === targetOf(lastAction.command)) ?? stopped[0]),
    menu: [
      ...targets.flatMap((target) => [
        named(moment, target, isDown(target.liveness) ? "restart" : "crash"),
        named(moment, target, target.liveness === "paused" ? "resume" : "pause"),
        isolation(moment, target),
      ]),
      ...(leader === null && crash[1] !== null && !main.includes(crash) ? [crash] : []),
    ],
  };
}

function named(
  { strings, replay }: Moment,
  target: FaultTarget,
  fault: "crash" | "restart" | "pause" | "resume",
): Offer {
  return [FAULT_MESSAGES[strings.lang][fault](nameIn(replay.account, target.id, "short")), commandFor(target, fault)];
}

function isolation({ strings, replay, at }: Moment, target: FaultTarget): Offer {
  const applies = !isDown(target.liveness) && !isUnreachable(replay, target.id, at);
  const label = FAULT_MESSAGES[strings.lang].isolate(nameIn(replay.account, target.id, "short"));
  return [label, applies ? cutOff(target.id, replay) : null];
}

function repairOf(moment: Moment, stopped: FaultTarget | undefined): Offer | undefined {
  const { strings, replay, at } = moment;
  if (cutsAt(replay.account, at).size > 0) return [FAULT_MESSAGES[strings.lang].heal, { type: "heal" }];
  return stopped && named(moment, stopped, isDown(stopped.liveness) ? "restart" : "resume");
}

function serverCrash({ strings, replay, at }: Moment): Offer {
  const { crashOf } = FAULT_MESSAGES[strings.lang];
  const leader = activeLeader(replay, at);
  const primary = primaryAt(replay, at);
  if (leader !== null) return [crashOf.leader, commandFor(leader, "crash")];
  if (primary !== null) return [crashOf.primary, commandFor({ id: primary, liveness: "running" }, "crash")];
  const servers = serversAt(replay, at);
  const running = servers.find((server) => !isStopped(server));
  const any = commandFor(running, "crash");
  if (any !== null && servers.some(isStopped)) return [strings.crashMore, any];
  return hostsAt(replay, at).length > 0 ? [strings.lab.crashServer, any] : [crashOf.leader, null];
}

/** The label of the button that answers a turn with this command. */
export function commandLabel(command: Command, account: Account, lang: Lang): string {
  const messages = FAULT_MESSAGES[lang];
  const name = nameIn(account, targetOf(command) ?? "", "title");
  if (command.type === "crash" || command.type === "pause") return messages[command.type](name);
  return command.type === "cut" ? messages.isolate(name) : messages.heal;
}
