/**
 * Generates scenes for notable events (lock handovers, lost updates, call results) once the run has left the script or
 * the user has answered a turn wrongly.
 */
import { type Micros, SECOND } from "../base/units.ts";
import { clientName } from "../labs/names.ts";
import { always, never } from "./claims.ts";
import { all, holderAt, programInstants, storeAt } from "./facts.ts";
import { type Replay, spansOf, type TimeSpan, valueAt } from "./replay.ts";
import { type Aside, goalLabel, hasSingleLock, lockStatus } from "./status.ts";

/** The limit per user action. Later events are part of the run's ordinary course. */
const EVENTS_MAX = 4;
/** A lock is free, or unclaimed by its holder, for a moment in every handover. */
const HANDOVER: Micros = SECOND / 4;

const NO_ANSWER = /deadline exceeded|timed out|Unavailable/;

/** @param span excludes both its ends */
export function consequencesIn(replay: Replay, { from, to }: TimeSpan, withLock: boolean): Aside[] {
  return [...(withLock ? eventsOfLock(replay) : []), ...eventsOfRequests(replay)]
    .filter(({ at }) => from < at && at < to)
    .sort((a, b) => a.at - b.at)
    .slice(0, EVENTS_MAX);
}

export function eventsOfLock(replay: Replay): Aside[] {
  return hasSingleLock(replay)
    ? [handovers, withdrawals, harmlessResumes, lostUpdates].flatMap((events) => events(replay))
    : [];
}

export function eventsOfRequests(replay: Replay): Aside[] {
  return [callResults, keyChanges, commandResults].flatMap((events) => events(replay));
}

function handovers(replay: Replay): Aside[] {
  const holders = [...new Set(programInstants(replay))]
    .sort((a, b) => a - b)
    .map((at) => [at, holderAt(replay, at)] as const);
  return spansOf(holders, replay.endsAt, (holder) => holder)
    .filter(({ key, from, to }) => key !== null || to - from > HANDOVER)
    .map(({ from }) => lockStatus(replay, from));
}

/** A holder gives up by itself, for example at its own deadline, while the servers still list it. */
function withdrawals(replay: Replay): Aside[] {
  const [subject, subjectZh] = goalLabel(replay);
  return replay.programs.flatMap(({ id: who, samples }) =>
    spansOf(samples, replay.endsAt, ({ believes }) => believes)
      .filter(({ to }) => {
        const [then, later] = [valueAt(samples, to), valueAt(samples, to + HANDOVER)];
        return !then.believes && then.liveness !== "crashed" && later.place === 0;
      })
      .map(
        ({ to: at }): Aside => ({
          at,
          title: [`${clientName(who)} stops by itself.`, `${clientName(who)} 自己停了下来。`],
          text: [
            `It no longer claims ${subject}, although the servers still list it as the holder.`,
            `它不再认为${subjectZh}在自己手里，尽管服务器上记的持有者还是它。`,
          ],
          claims: [never({ is: "believes", who }), always({ is: "holds", who })],
          show: "lock",
        }),
      ),
  );
}

function harmlessResumes(replay: Replay): Aside[] {
  if (replay.writes.some(({ lostUpdate }) => lostUpdate)) return [];
  return replay.programs.flatMap(({ id: who, samples }) =>
    spansOf(samples, replay.endsAt, ({ liveness }) => liveness === "paused")
      .filter(({ to }) => {
        const { liveness, place, lease } = valueAt(samples, to);
        return liveness === "running" && place === 0 && lease !== null;
      })
      .map(
        ({ to: at }): Aside => ({
          at,
          title: [`${clientName(who)} resumes in time.`, `${clientName(who)} 及时恢复了。`],
          text: [
            "Its lease had not expired yet, so no update is lost. That was luck.",
            "服务器还没有让它的租约过期，所以没有更新丢失。这只是运气。",
          ],
          claims: [all({ is: "runs", who }, { is: "holds", who }), never({ is: "lost-update" })],
          show: "lock",
          pace: [{ to: { is: "wrote", who }, seconds: 5 }],
        }),
      ),
  );
}

function lostUpdates({ writes }: Replay): Aside[] {
  const { at, client: who } = writes.find(({ lostUpdate }) => lostUpdate) ?? {};
  if (at === undefined || who === undefined || who === null) return [];
  return [
    {
      at,
      title: ["An update is lost.", "一次更新丢了。"],
      text: [`${clientName(who)} overwrites another client’s write.`, `${clientName(who)} 覆盖了另一个客户端的写入。`],
      claims: [all({ is: "wrote", who }, { is: "lost-update" })],
      show: "lock",
    },
  ];
}

function callResults({ calls = [] }: Replay): Aside[] {
  return calls.flatMap(({ does, value, outcome, to: at }): Aside[] => {
    if (does !== "write" || outcome === "pending" || outcome === "refused" || value === null) return [];
    const result = { at, claims: [{ is: "call", does, value, outcome }], show: "servers" } as const;
    return [
      outcome === "done"
        ? {
            ...result,
            title: [`The write of “${value}” succeeds.`, `“${value}”写入成功。`],
            text: ["The client gets an OK.", "客户端收到了成功的回复。"],
          }
        : {
            ...result,
            title: [`The write of “${value}” gets no answer.`, `写入“${value}”没有得到答复。`],
            text: ["The client cannot tell whether it took effect.", "客户端无法知道它是否生效。"],
          },
    ];
  });
}

function keyChanges(replay: Replay): Aside[] {
  // A transaction changes several keys at once, and a member that catches up applies several revisions.
  const changes = new Map(storeAt(replay, "changes", replay.endsAt).map((change) => [change.at, change]));
  return Array.from(changes.values(), ({ at, key, type, value, revision }) => ({
    at,
    title:
      type === "put"
        ? [`The put of ${key} is committed.`, `对 ${key} 的 put 已提交。`]
        : [`The key ${key} is deleted.`, `键 ${key} 被删除了。`],
    text: [`That is revision ${revision} of the store.`, `这是存储的 revision ${revision}。`],
    claims: [{ is: "key", key, value: type === "put" ? value : null, revision }],
    show: "servers",
  }));
}

/** The errors that etcdctl prints, and the answer to a command that a user action interrupted. */
function commandResults(replay: Replay): Aside[] {
  const lines = storeAt(replay, "lines", replay.endsAt);
  return lines.flatMap(({ at, stream, text }, i): Aside[] => {
    const result = { at, claims: [{ is: "ever-printed", text }], show: "servers" } as const;
    if (stream === "stderr" && text.startsWith("Error")) {
      const [more, moreZh] = NO_ANSWER.test(text)
        ? [
            " Without an answer, a client cannot tell whether its request took effect.",
            "没有得到答复，客户端就无法知道请求是否生效。",
          ]
        : ["", ""];
      const output = [`It prints “${text}”.${more}`, `它输出“${text}”。${moreZh}`] as const;
      return [{ ...result, title: ["etcdctl reports an error.", "etcdctl 报错了。"], text: output }];
    }
    const typed = lines[i - 1];
    const wasInterrupted =
      typed?.stream === "typed" && replay.userActions.some((action) => typed.at <= action.at && action.at < at);
    if (stream !== "stdout" || !wasInterrupted) return [];
    return [
      {
        ...result,
        title: ["etcdctl gets its answer.", "etcdctl 收到了答复。"],
        text: [`It prints “${text}”.`, `它输出“${text}”。`],
      },
    ];
  });
}
