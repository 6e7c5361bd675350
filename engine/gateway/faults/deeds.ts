/** What a fault does, as commands of the world. */
import { type Micros, MILLION, MS } from "../../base/units.ts";
import type { RunConfig } from "../../scenario/config.ts";
import type { Command, LinkEnds, ProcessId } from "../../sim/command.ts";
import { FSYNC_MAX, LATENCY_MAX } from "../../sim/commands/ranges.ts";
import { SEATS } from "../../systems/etcd/outside/view.ts";
import { FaultProblem, meaningOf, type Phrases, TIME, timeOf } from "./phrases.ts";
import type { Scene } from "./scene.ts";
import { CLIENT_PHRASES, everyMember, memberPhrases, type Target } from "./targets.ts";

/** A command, and what takes it back. */
export type Blow = readonly [Command, Command?];

interface Act {
  readonly target: Target;
  readonly blows: (struck: readonly ProcessId[], scene: Scene) => readonly Blow[];
  readonly isFinal?: true;
}

export interface Deed extends Act {
  readonly text: string;
  readonly lasts: Micros | null;
}

export function deedOf(text: string, config: RunConfig): Deed {
  const [, words = text, time] = new RegExp(`^(.+) for (${TIME})$`, "i").exec(text) ?? [];
  const act = meaningOf(words, deedPhrases(config), "fault");
  if (time !== undefined && act.isFinal)
    throw new FaultProblem(`"${words}" is not taken back: leave out "for ${time}".`);
  return { ...act, text, lasts: time === undefined ? null : timeOf(time) };
}

export function deedPhrases({ members, network, disk }: RunConfig): Phrases<Act> {
  const anybody = (who: string): Target =>
    meaningOf(who, { ...memberPhrases(members), ...CLIENT_PHRASES }, "member or client");
  const each = (who: string, blow: (process: ProcessId) => Blow): Act => ({
    target: meaningOf(who, memberPhrases(members), "member"),
    blows: (struck) => struck.map(blow),
  });
  const cut = (who: string, from: Target): Act => ({
    target: anybody(who),
    blows(struck, scene) {
      const links = between(struck, from(scene));
      return links.length === 0
        ? []
        : [
            [
              { type: "cut", links },
              { type: "mend", links },
            ],
          ];
    },
  });
  return {
    "crash MEMBER": (who) =>
      each(who, (process) => [
        { type: "crash", process },
        { type: "restart", process },
      ]),
    "restart MEMBER": (who) => ({ ...each(who, (process) => [{ type: "restart", process }]), isFinal: true }),
    "pause MEMBER": (who) =>
      each(who, (process) => [
        { type: "pause", process },
        { type: "resume", process },
      ]),
    "resume MEMBER": (who) => ({ ...each(who, (process) => [{ type: "resume", process }]), isFinal: true }),
    "cut off WHO": (who) => cut(who, everybody),
    "cut WHO from WHO": (who, other) => cut(who, anybody(other)),
    heal: () => ({ target: everyMember, blows: () => [[{ type: "heal" }]], isFinal: true }),
    "slow the line of WHO to TIME"(who, time) {
      const latency = timeOf(time, MS, LATENCY_MAX);
      const quality = { ...network, latencyMin: latency, latencyMax: latency };
      const blow = (link: LinkEnds): Blow => [
        { type: "link", link, quality },
        { type: "link", link, quality: network },
      ];
      return { target: anybody(who), blows: (struck, scene) => between(struck, everybody(scene)).map(blow) };
    },
    "slow the disk of MEMBER to TIME"(who, time) {
      const fsync = timeOf(time, MS, FSYNC_MAX);
      const quality = { ...disk, fsyncMin: fsync, fsyncMax: fsync };
      return each(who, (process) => [
        { type: "disk", process, quality },
        { type: "disk", process, quality: disk },
      ]);
    },
    "lose N% of messages"(percent) {
      if (Number(percent) > 100) throw new FaultProblem(`${percent}% is more than all.`);
      const quality = { ...network, lossPerMillion: (Number(percent) * MILLION) / 100 };
      return {
        target: everyMember,
        blows: () => [
          [
            { type: "network", quality },
            { type: "network", quality: network },
          ],
        ],
      };
    },
    "hand over to MEMBER": (who) => ({ ...each(who, (to) => [{ type: "transfer", to }]), isFinal: true }),
  };
}

function everybody(scene: Scene): ProcessId[] {
  return [...everyMember(scene), ...SEATS];
}

/** In both directions. Clients have no links to each other. */
function between(some: readonly ProcessId[], others: readonly ProcessId[]): LinkEnds[] {
  return some.flatMap((from) =>
    others
      .filter((to) => to !== from && !(SEATS.includes(from) && SEATS.includes(to)))
      .flatMap((to) =>
        some.includes(to)
          ? [{ from, to }]
          : [
              { from, to },
              { from: to, to: from },
            ],
      ),
  );
}
