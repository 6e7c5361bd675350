/** What a reader did, and what came of it, as scenes between the story's own. Each sentence is read off the film. */
import type { Micros } from "../base/units.ts";
import { clientName, processName } from "../labs/names.ts";
import { firstAt, hasFile, heardLeader, hearersOf, majorityOf, mostTogether, programsAt } from "./facts.ts";
import { type Film, type ReadersDeed, spansOf, valueAt } from "./film.ts";
import { labAsides, targetOf } from "./lab-asides.ts";
import type { InBoth, Scene } from "./story.ts";

export interface Aside extends Pick<Scene, "title" | "words" | "show" | "pace"> {
  readonly at: Micros;
}

const LED = { is: "not", fact: { is: "leaderless" } } as const;
/** A vote is worth so many seconds of watching. */
const VOTE_SECONDS = 9;

/** @param before when the reader acted next */
export function asidesOf(deed: ReadersDeed, film: Film, before: Micros): Aside[] {
  const { at } = deed;
  const did = { at, title: deedWords(deed), show: "servers" } as const;
  const ofLab = labAsides(deed, did.title, film, before);
  if (ofLab !== null) return ofLab;
  const leader = heardLeader(film, at);
  const all = film.servers.length;
  if (leader !== null) {
    const count = hearersOf(leader, film, at).length;
    return [
      {
        ...did,
        words: [
          `{leader} leads. With ${count} of ${all} it has a majority.`,
          `{leader} 是领导者。${all} 台中有 ${count} 台在一起，构成多数。`,
        ],
      },
    ];
  }
  const most = mostTogether(film, at);
  if (most < majorityOf(film))
    return [
      {
        ...did,
        words: [
          `${most} of ${all} is no majority. Nothing can be decided until more are back.`,
          `${all} 台中只剩 ${most} 台，不构成多数。在其他服务器回来之前，什么都决定不了。`,
        ],
      },
    ];
  const words: InBoth = [
    "No heartbeats come. The server whose timer runs out first will ask for votes.",
    "收不到心跳了。谁的计时器先到期，谁就发起选举。",
  ];
  return [{ ...did, words }, ...election(film, at).filter((aside) => aside.at < before)];
}

/** Off the story's path, a frozen holder may wake with the lock still its own. */
export function luckyWakes(film: Film): Aside[] {
  if (!hasFile(film) || film.writes.some(({ lostUpdate }) => lostUpdate)) return [];
  return film.programs.flatMap(({ id, shots }) =>
    spansOf(shots, film.endsAt, ({ liveness }) => liveness === "paused")
      .filter(({ to }) => to < film.endsAt && valueAt(shots, to).place === 0)
      .map(
        ({ to: at }): Aside => ({
          at,
          title: [`${clientName(id)} wakes up in time.`, `${clientName(id)} 及时恢复了。`],
          words: [
            "The servers had not ended its lease yet, so no update is lost. That was luck.",
            "服务器还没有让它的租约过期，所以没有更新丢失。这只是运气。",
          ],
          show: "lock",
          pace: [{ to: { is: "wrote", who: id }, seconds: 5 }],
        }),
      ),
  );
}

export function deedWords({ command }: ReadersDeed): InBoth {
  const name = processName(targetOf(command) ?? "");
  switch (command.type) {
    case "crash":
      return [`You crashed ${name}.`, `你让 ${name} 宕机了。`];
    case "pause":
      return [`You froze ${name}.`, `你让 ${name} 停顿了。`];
    case "restart":
    case "resume":
      return [`You brought ${name} back.`, `你让 ${name} 恢复了。`];
    case "cut":
      return [`You cut ${name} off.`, `你隔离了 ${name}。`];
    case "heal":
      return ["You reconnected them.", "你恢复了网络。"];
    default:
      return ["You changed the run.", "你改变了这次运行。"];
  }
}

/** The campaign that was won, and its end. Those before it came to nothing, and rush by. */
function election(film: Film, from: Micros): Aside[] {
  const wonAt = firstAt(LED, film, from);
  const winner = wonAt === null ? null : heardLeader(film, wonAt);
  if (wonAt === null || winner === null) return [];
  const { id, term } = winner;
  const won: Aside = {
    at: wonAt,
    title: [`${id} takes over.`, `${id} 接任领导者。`],
    words: outcome(film, from, wonAt),
    show: "servers",
  };
  const requests = film.trips.filter((trip) => trip.from === id && trip.at > from && trip.at < wonAt);
  const at =
    requests.findLast(({ kind }) => kind === "pre-vote-request")?.at ??
    firstAt({ is: "asks", who: id, term }, film, from);
  if (at === null || at === from) return [won];
  const [needs, all] = [majorityOf(film), film.servers.length];
  const words: InBoth = [
    `Its timer ran out. It needs ${needs} votes of ${all}, and one is its own.`,
    `它的计时器到期了。${all} 票中它需要 ${needs} 票，其中一票是它自己的。`,
  ];
  return [
    {
      at,
      title: [`${id} asks for votes.`, `${id} 开始拉票。`],
      words,
      show: "servers",
      pace: [{ to: LED, seconds: VOTE_SECONDS }],
    },
    won,
  ];
}

function outcome(film: Film, from: Micros, wonAt: Micros): InBoth {
  const [before, after] = [from, wonAt].map((at) =>
    programsAt(film, at).find(({ place, believes }) => place === 0 && believes),
  );
  if (film.lab?.prize !== "lock" || after === undefined || before?.id !== after.id)
    return ["A majority voted for it. It leads term {term}.", "多数服务器投了它的票。它是任期 {term} 的领导者。"];
  const name = clientName(after.id);
  return [
    `It has the same list, so ${name} keeps the lock. It cannot know how much time ${name} had left, and starts counting afresh.`,
    `它有同一份日志，所以锁仍在 ${name} 手里。它不知道 ${name} 的租约还剩多久，于是重新计时。`,
  ];
}
