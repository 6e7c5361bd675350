/** Generates the scenes (asides) that narrate a user's action and the election or failover that follows it. */
import type { Micros } from "../base/units.ts";
import { processName } from "../labs/names.ts";
import type { Command, ProcessId } from "../sim/command.ts";
import { always, never, violatedAt } from "./claims.ts";
import { activeLeader, confAt, type Fact, firstAt, hostsAt, majorityOf, not, programAt } from "./facts.ts";
import type { RecordedAction, Replay } from "./replay.ts";
import { type Aside, serverStatus } from "./status.ts";
import type { Localized } from "./story-data.ts";
import { targetOf } from "./turn.ts";

const HAS_LEADER = not({ is: "leaderless" });
/** Playback time for a vote. */
const VOTE_SECONDS = 9;

/** @param before the time of the next user action, or of the next scripted scene that covers the same events */
export function asidesOf(action: RecordedAction, replay: Replay, before: Micros): Aside[] {
  const { at, command } = action;
  const effect = clientEffects(command, replay, at).find(
    ({ claims }) => violatedAt(claims, replay, { from: at, to: at }) === null,
  );
  const title = describeAction(action);
  if (effect !== undefined) return [{ ...effect, at, title, show: "lock" }];
  const recovery = hostsAt(replay, at).length > 0 ? failover(replay, at) : election(replay, at);
  return [{ ...serverStatus(replay, at, false), title }, ...recovery.filter((aside) => aside.at < before)];
}

export function describeAction({ command }: RecordedAction): Localized {
  const name = processName(targetOf(command) ?? "");
  switch (command.type) {
    case "crash":
      return [`You crashed ${name}.`, `你让 ${name} 宕机了。`];
    case "pause":
      return [`You paused ${name}.`, `你让 ${name} 停顿了。`];
    case "restart":
    case "resume":
      return [`You brought ${name} back.`, `你让 ${name} 恢复了。`];
    case "cut":
      return [`You isolated ${name}.`, `你隔离了 ${name}。`];
    case "heal":
      return ["You healed the partition.", "你恢复了网络。"];
    default:
      return ["You changed the run.", "你改变了这次运行。"];
  }
}

type Effect = Pick<Aside, "text" | "claims">;

/** What a command can mean for a lock client, most specific first. The first whose claims hold is shown. */
function clientEffects(command: Command, replay: Replay, at: Micros): Effect[] {
  if (command.type === "heal" && replay.programs.length > 0)
    return [{ text: ["No link is cut any more.", "所有连接都已恢复。"], claims: [always({ is: "connected" })] }];
  const who = targetOf(command);
  return who === undefined || programAt(replay, who, at) === undefined ? [] : effectsOn(who, command);
}

function effectsOn(who: ProcessId, { type }: Command): Effect[] {
  const runs: Fact = { is: "runs", who };
  const isolated = always<Fact>({ is: "unreachable", who });
  switch (type) {
    case "crash":
      return [{ text: ["It has lost its state.", "它内存里的状态全丢了。"], claims: [always({ is: "down", who })] }];
    case "pause":
      return [
        {
          text: ["It sends nothing and notices nothing.", "它发不出消息，也察觉不到任何事。"],
          claims: [always({ is: "frozen", who })],
        },
      ];
    case "cut":
      return [
        {
          text: ["It runs on, but the servers do not hear it.", "它还在运行，但服务器收不到它的消息。"],
          claims: [isolated, always(runs)],
        },
        { text: ["Its links to the servers are cut.", "它与服务器之间的连接断了。"], claims: [isolated] },
      ];
    case "restart":
      return [{ text: ["It starts again at its first line.", "它从第一行重新开始执行。"], claims: [always(runs)] }];
    case "resume":
      return [
        {
          text: ["It continues at its next line, as if no time had passed.", "它接着执行下一行，仿佛时间没有流逝。"],
          claims: [always(runs)],
        },
      ];
    default:
      return [];
  }
}

function failover(replay: Replay, from: Micros): Aside[] {
  const at = firstAt({ is: "primary" }, replay, from);
  return at === null || at === from ? [] : [serverStatus(replay, at)];
}

/** The campaign that is won, and its result. Campaigns that fail before it are fast-forwarded. */
function election(replay: Replay, from: Micros): Aside[] {
  const wonAt = firstAt(HAS_LEADER, replay, from);
  const winner = wonAt === null ? null : activeLeader(replay, wonAt);
  if (wonAt === null || wonAt === from || winner === null) return [];
  const { id, term } = winner;
  const won = serverStatus(replay, wonAt);
  const requests = replay.messages.filter((message) => message.from === id && message.at > from && message.at < wonAt);
  const at =
    requests.findLast(({ kind }) => kind === "pre-vote-request")?.at ??
    firstAt({ is: "asks", who: id, term }, replay, from);
  if (at === null || at === from || at >= wonAt) return [won];
  const [needs, all] = [majorityOf(replay, at), confAt(replay, at).voters.length];
  return [
    {
      at,
      title: [`${id} asks for votes.`, `${id} 开始拉票。`],
      text: [
        `Its election timer fired. It needs ${needs} votes of ${all}, including its own.`,
        `它的计时器到期了。${all} 票中它需要 ${needs} 票，其中一票是它自己的。`,
      ],
      claims: [always({ is: "asks", who: id }), never(HAS_LEADER)],
      show: "servers",
      pace: [{ to: HAS_LEADER, seconds: VOTE_SECONDS }],
    },
    won,
  ];
}
