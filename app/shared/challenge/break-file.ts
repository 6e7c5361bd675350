/** Reads the file of a "Break it" challenge. */
import * as v from "valibot";
import {
  type Action,
  actionsOf,
  type BreakChallenge,
  clientIds,
  isUsualAction,
  labRunConfig,
  MOVES_MAX,
  USUAL_COSTS,
  usualCommand,
  withChanges,
} from "../../../engine/api/challenge.ts";
import {
  BROKEN_RULES,
  type Command,
  CommandSchema,
  DEFAULT_CONFIG,
  inMicros,
  integer,
  present,
  type ProcessId,
  processIds,
  type RunConfig,
} from "../../../engine/index.ts";
import type { Plot } from "../../../engine/api/replay.ts";
import { CLIENTS_MAX, ConfigSchema } from "../link/schema.ts";
import { factSchema } from "./fact-schema.ts";
import { Changes, FieldError, invalid, listOf, read, readLock, text, TEXTS } from "./fields.ts";

/** The run is simulated again after each move. With the paper's timing, a second has far more events. */
const SECONDS_MAX = { paper: 10, other: 120 };
/** The usual length of the playback. */
const PLAYBACK_SECONDS = 20;

const Seconds = v.pipe(v.number(), v.minValue(0), v.maxValue(SECONDS_MAX.other));
/** A step with a negative time belongs to the set-up, which runs before the player takes over. */
const StepTime = v.pipe(v.number(), v.minValue(-SECONDS_MAX.other), v.maxValue(SECONDS_MAX.other));
const Name = v.pipe(v.string(), v.nonEmpty(), v.maxLength(40));

export const MovesSchema = listOf(v.strictObject({ at: Seconds, do: Name, on: v.optional(Name) }), 0, MOVES_MAX);

const StartSchema = v.strictObject({
  seed: v.optional(integer(0), 1),
  cluster: v.optional(Changes),
  lock: v.optional(Changes),
  off: v.optional(listOf(v.picklist(BROKEN_RULES), 0, BROKEN_RULES.length), []),
  warmUp: v.optional(Seconds),
  steps: v.optional(listOf(v.strictObject({ at: StepTime, command: CommandSchema }), 0, 40), []),
  seconds: v.pipe(Seconds, v.minValue(0.1)),
});

const ActionSchema = v.strictObject({
  do: Name,
  on: v.optional(listOf(Name, 1, 13)),
  cost: v.optional(integer(0, 9)),
  label: v.optional(text(40)),
  command: v.optional(Changes),
});

const FileSchema = v.strictObject({
  ...TEXTS,
  kind: v.literal("break"),
  start: StartSchema,
  goals: listOf(
    v.strictObject({ text: text(120), when: v.unknown(), from: v.optional(Seconds), for: v.optional(Seconds) }),
    1,
    6,
  ),
  actions: listOf(ActionSchema, 1, 8),
  faults: integer(0, 9),
  solution: v.optional(v.pipe(MovesSchema, v.minLength(1))),
});

export function readBreak(given: unknown): BreakChallenge {
  const { challenge: _, start, goals, actions, ...rest } = read(FileSchema, given);
  const plot = plotOf(start);
  const { config } = plot.spec;
  const [servers, clients] = [processIds("n", config.members), config.lab ? clientIds(config.lab) : []];
  const Fact = factSchema([...servers, ...clients]);
  const challenge = {
    ...rest,
    plot,
    isRuleOff: start.off.length > 0,
    speed: start.seconds / PLAYBACK_SECONDS,
    goals: goals.map((goal, i) => ({ ...goal, when: read(Fact, goal.when, `goals.${i}.when`) })),
    actions: actions.map((action, i) => actionOf(action, `actions.${i}`, config, servers, clients)),
  };
  const twice = actions.findIndex((action, i) => actions.findIndex((other) => other.do === action.do) < i);
  if (twice >= 0) throw invalid(`actions.${twice}.do`, `!"${actions[twice]?.do}"`);
  const { solution = [] } = challenge;
  const foul = actionsOf(challenge, solution);
  if (Array.isArray(foul)) return challenge;
  const [path, { do: name }] = [`solution.${foul.move}`, present(solution[foul.move], "a move")];
  if (foul.why === "over-budget") throw invalid("faults", `>= cost(solution.0 … ${foul.move})`);
  if (foul.why === "out-of-time") throw invalid(`${path}.at`, `${solution[foul.move - 1]?.at ?? 0} … ${start.seconds}`);
  const choices = challenge.actions.find((action) => action.do === name)?.choices;
  throw choices
    ? invalid(`${path}.on`, choices.map(({ on }) => on ?? "undefined").join(" | "))
    : invalid(`${path}.do`, actions.map((action) => action.do).join(" | "));
}

function plotOf({ seed, cluster, lock, off, warmUp, steps, seconds }: v.InferOutput<typeof StartSchema>): Plot {
  if (cluster?.["lab"] !== undefined) throw new FieldError({ why: "newer", path: "start.cluster.lab" });
  const lab = lock && readLock(lock, "start.lock");
  const config = read(
    ConfigSchema,
    withChanges(lab ? labRunConfig(lab) : { ...DEFAULT_CONFIG, clients: CLIENTS_MAX }, cluster ?? {}),
    "start.cluster",
  );
  if (lab && config.members !== labRunConfig(lab).members) throw invalid("start.cluster.members", "start.lock.servers");
  const limit = config.timing === "paper" ? SECONDS_MAX.paper : SECONDS_MAX.other;
  if (seconds > limit) throw invalid("start.seconds", `<=${limit}`);
  if ((warmUp ?? 0) > limit) throw invalid("start.warmUp", `<=${limit}`);
  const startsAt = warmUp === undefined ? (lab?.warmUp ?? 0) : inMicros(warmUp);
  const early = steps.findIndex(({ at }) => startsAt + inMicros(at) < 0);
  if (early >= 0) throw invalid(`start.steps.${early}.at`, ">= -start.warmUp");
  const { preVote, checkQuorum } = config;
  const settings: Command = { type: "settings", settings: { preVote, checkQuorum, readOnly: "safe", broken: off } };
  return {
    spec: { seed, config },
    startsAt,
    steps: [...(off.length > 0 ? [{ at: 0, command: settings }] : []), ...steps].map(({ at, command }) => ({
      when: { at },
      action: { do: "command", command },
    })),
    endsAt: seconds,
    ...(lab === undefined && { isDetailed: true }),
  };
}

function actionOf(
  { on, command, ...action }: v.InferOutput<typeof ActionSchema>,
  path: string,
  config: RunConfig,
  servers: readonly ProcessId[],
  clients: readonly ProcessId[],
): Action {
  const targets = on && read(v.array(v.picklist([...servers, ...clients])), on, `${path}.on`);
  if (command !== undefined) {
    if (action.label === undefined) throw invalid(`${path}.label`, "string");
    const choices = (targets ?? [undefined]).map((id) => ({
      on: id,
      command: read(CommandSchema, JSON.parse(JSON.stringify(command).replaceAll("{on}", id ?? "")), `${path}.command`),
    }));
    return { ...action, cost: action.cost ?? 0, choices };
  }
  const hasRegister = config.lab === undefined && config.system !== "etcd" && config.clients > 0;
  const names = Object.keys(USUAL_COSTS).filter((name) => hasRegister || (name !== "write" && name !== "read"));
  const name = action.do;
  if (!isUsualAction(name) || !names.includes(name)) throw invalid(`${path}.do`, names.join(" | "));
  const usual = clients.length > 0 && name !== "time-out" ? clients : servers;
  const choices =
    name === "reconnect"
      ? [{ command: { type: "heal" } as const }]
      : (targets ?? usual).map((id) => ({ on: id, command: usualCommand(name, id, config) }));
  return { ...action, cost: action.cost ?? USUAL_COSTS[name], choices };
}
