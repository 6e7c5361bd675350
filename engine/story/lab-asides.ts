/** What a reader did to a program, or to a server that takes no part in elections. */
import type { Micros } from "../base/units.ts";
import { clientName } from "../labs/names.ts";
import type { Command, ProcessId } from "../sim/command.ts";
import { hostsAt, primaryAt, programAt, programInstants, programsAt } from "./facts.ts";
import type { Film, ReadersDeed } from "./film.ts";
import type { InBoth, Scene } from "./story.ts";

type Aside = Pick<Scene, "title" | "words" | "show"> & { readonly at: Micros };

/** Null for a deed that concerns an election. */
export function labAsides({ at, command }: ReadersDeed, title: InBoth, film: Film, before: Micros): Aside[] | null {
  const who = targetOf(command);
  const isProgram = who !== undefined && programAt(film, who, at) !== undefined;
  const mendsProgram = command.type === "heal" && film.programs.length > 0;
  if (!isProgram && !mendsProgram && hostsAt(film, at).length === 0) return null;
  const words = isProgram || mendsProgram ? (TO_PROGRAM[command.type] ?? GOES_ON) : ofHosts(film, at);
  return [{ at, title, words, show: "lock" }, ...failover(film, at, before)];
}

export function targetOf(command: Command): ProcessId | undefined {
  return command.type === "cut" ? command.links[0]?.from : "process" in command ? command.process : undefined;
}

const GOES_ON: InBoth = ["The run goes on from here.", "运行从这里继续。"];

const TO_PROGRAM: Partial<Record<Command["type"], InBoth>> = {
  crash: ["All that it knew is gone. It believes nothing any more.", "它记得的一切都没了，也就不再认为自己持有什么。"],
  pause: ["It sends nothing and notices nothing.", "它发不出消息，也察觉不到任何事。"],
  cut: ["It runs on, but the servers do not hear it.", "它还在运行，但服务器收不到它的消息。"],
  restart: ["It starts again at its first line.", "它从第一行重新开始执行。"],
  resume: ["It goes on at its next line, as if no time had passed.", "它接着执行下一行，仿佛时间没有流逝。"],
  heal: ["Messages get through again.", "消息又能送达了。"],
};

function ofHosts(film: Film, at: Micros): InBoth {
  const hosts = hostsAt(film, at);
  const up = hosts.filter(({ liveness }) => liveness === "running").length;
  const primary = primaryAt(film, at);
  if (hosts.every(({ role }) => role === "alone"))
    return [`Servers up: ${up} of ${hosts.length}.`, `${hosts.length} 台服务器中有 ${up} 台在运行。`];
  return primary === null
    ? ["No primary is running, so nobody can take the lock.", "没有主节点在运行，谁也无法加锁。"]
    : [`${primary} is the primary. It answers the programs.`, `${primary} 是主节点，由它响应各个程序。`];
}

function failover(film: Film, from: Micros, before: Micros): Aside[] {
  const at = Math.min(...programInstants(film).filter((one) => one > from && primaryAt(film, one) !== null));
  if (primaryAt(film, from) !== null || at >= before) return [];
  const id = primaryAt(film, at);
  const holder = programsAt(film, at).find(({ place }) => place === 0)?.id;
  const words: InBoth =
    holder === undefined
      ? ["As far as it knows, the lock is free.", "在它看来，锁无人持有。"]
      : [`It knows that the lock is ${clientName(holder)}’s.`, `它知道锁在 ${clientName(holder)} 手里。`];
  return [{ at, title: [`${id} takes over.`, `${id} 接任主节点。`], words, show: "lock" }];
}
