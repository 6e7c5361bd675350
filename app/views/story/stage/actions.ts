/** Every action that a story's stage offers. The buttons and the narration test both read it from here. */
import { clientName, type Command, isDown, type Micros } from "../../../../engine/index.ts";
import {
  cutOff,
  type Replay,
  heardLeader,
  hostsAt,
  isSo,
  primaryAt,
  type Program,
  programsAt,
  type Script,
  type Server,
  serversAt,
  type ShownScene,
  valueAt,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";

type Words = typeof EN;

/** Without a command it cannot be done just now. */
type Fault = readonly [label: string, command: Command | null | undefined];

/** Whether the stage shows the servers large, in place of the programs. */
export function isOpen(scene: ShownScene | undefined, replay: Replay): boolean {
  return scene?.show === "servers" && hostsAt(replay, 0).length === 0;
}

/** What a click on a server does. */
export function toggle({ id: process, liveness }: Pick<Server, "id" | "liveness">): Command {
  return { type: isDown(liveness) ? "restart" : liveness === "paused" ? "resume" : "crash", process };
}

export function buttonsAt(words: Words, { staging }: Script, replay: Replay, at: Micros, open: boolean): Fault[] {
  const victim = programsAt(replay, at).find(({ id }) => id === staging?.victim);
  return open || victim === undefined ? ofServers(words, replay, at, open) : ofProgram(words, victim, replay, at);
}

function ofServers(words: Words, replay: Replay, at: Micros, open: boolean): Fault[] {
  const leader = heardLeader(replay, at);
  const away = serversAt(replay, at).find(({ liveness }) => liveness !== "running");
  const faults = [crash(words, replay, at)];
  if (replay.programs.length === 0)
    faults.push(
      [words.cutOff, leader && cutOff(leader.id, replay)],
      [words.freeze, leader && { type: "pause", process: leader.id }],
    );
  if (open && away !== undefined) faults.push([words.bringBack(away.id), toggle(away)]);
  if (valueAt(replay.cuts, at).length > 0) faults.push([words.reconnect, { type: "heal" }]);
  return faults;
}

function crash(words: Words, replay: Replay, at: Micros): Fault {
  const [leader, primary] = [heardLeader(replay, at), primaryAt(replay, at)];
  if (leader !== null) return [words.crashLeader, toggle(leader)];
  if (primary !== null) return [words.lab.crashPrimary, { type: "crash", process: primary }];
  const running = serversAt(replay, at).filter(({ liveness }) => liveness === "running");
  const any = running[0] && toggle(running[0]);
  if (any !== undefined && running.length < replay.servers.length) return [words.crashMore, any];
  return hostsAt(replay, at).length > 0 ? [words.lab.crashServer, any] : [words.crashLeader, null];
}

function ofProgram(words: Words, program: Program, replay: Replay, at: Micros): Fault[] {
  const { id: process, liveness } = program;
  const name = clientName(process);
  const back: Fault = [words.bringBack(name), toggle(program)];
  const isCut = isSo({ is: "unreachable", who: process }, replay, at);
  return [
    isDown(liveness) ? back : [words.crash(name), { type: "crash", process }],
    liveness === "paused" ? back : [words.lab.freeze(name), isDown(liveness) ? null : { type: "pause", process }],
    isCut ? [words.reconnect, { type: "heal" }] : [words.lab.cutOff(name), cutOff(process, replay)],
  ];
}
