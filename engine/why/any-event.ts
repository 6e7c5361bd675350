/** The generic explanation for any event: its trigger, the decisions along its causal chain, and any delay. */
import { MS } from "../base/units.ts";
import { NO_LANE } from "../chart/chart.ts";
import type { Note } from "../trace/view.ts";
import { type ExplanationStep, type Reasons, stepAt } from "./answer.ts";
import { timeoutBefore } from "./elections.ts";
import { expiryAlong, requestBefore } from "./locks.ts";
import { longestObstacle, outageStep, serversOf } from "./obstacles.ts";
import type { ChartReader } from "./reader.ts";

/** A shorter timer is only a client program advancing to its next step. */
const WAIT_MIN = 2 * MS;
/** The number of notes shown from the end of the causal chain. */
const NOTES_SHOWN = 2;

export function whyAny(reader: ChartReader, event: number): Reasons {
  const whole = reader.chain(event);
  const waitAt = (link: number): number => reader.at(link) - reader.at(reader.cause(link));
  const start = whole.findIndex((link) => reader.type(link) === "woke" && waitAt(link) >= WAIT_MIN);
  const chain = start < 0 ? whole : whole.slice(0, start + 1);
  const [root = event, title] = [chain.at(-1), { kind: "whyThis" } as const];
  const takes = reader.at(event) - reader.at(root);
  if (reader.type(root) === "command" && takes === 0 && reader.messageOf(event) === undefined)
    return { title, gist: { kind: "fromOutside" }, steps: [stepAt(reader, event)], ends: [[event]] };
  const notes = reader.notesAlong(chain).filter(({ at, means }) => at < reader.at(event) && means !== "quiet");
  // An election has its own explanation, so this one starts from the winner.
  const won = notes.findLast(({ what }) => what === "became-leader");
  const decided = [...new Map<number, Note>(notes.map((note) => [note.at, note])).values()].filter(
    ({ at }) => at > (won?.at ?? 0),
  );
  const slowest = chain.slice(0, -1).find((link) => 2 * waitAt(link) > takes);
  const steps = [
    failureOf(reader, event, root),
    ...(won ? [stepAt(reader, won.event)] : (expiryAlong(reader, chain) ?? originOf(reader, chain))),
    stepAt(reader, event),
    slowest === undefined ? undefined : delayAt(reader, slowest),
    ...decided.slice(-NOTES_SHOWN).map((note) => stepAt(reader, note.event)),
    quorumOf(reader, chain),
  ];
  const onePerSpot = steps.filter(
    (step, i) =>
      i ===
      steps.findIndex((other) => other?.at === step?.at && (other?.lane === step?.lane || step?.lane === NO_LANE)),
  );
  return { title, gist: { kind: "event", event }, steps: onePerSpot, ends: [[event, won?.at ?? reader.at(root) - 1]] };
}

/** For a commit: the fsync that it waited for. */
function quorumOf(reader: ChartReader, chain: readonly number[]): ExplanationStep | undefined {
  if (reader.note(chain[0] ?? 0)?.what !== "committed") return undefined;
  return stepAt(reader, chain.slice(0, 4).find((link) => reader.type(link) === "synced") ?? 0);
}

function originOf(reader: ChartReader, chain: readonly number[]): (ExplanationStep | undefined)[] {
  const root = chain.at(-1) ?? 0;
  const timeout = timeoutBefore(reader, root);
  if (timeout !== undefined) return [...timeout.causes, timeout.step];
  const asked = requestBefore(reader, chain[0] ?? 0);
  const span = reader.at(root) - reader.at(reader.cause(root));
  if (reader.type(root) === "woke" && span > 0)
    return [
      delayAt(reader, root) ?? stepAt(reader, root, { kind: "timerEnds", who: reader.id(reader.lane(root)), span }),
      reader.messageOf(asked)?.label ? stepAt(reader, asked) : undefined,
    ];
  if (reader.type(root) !== "command") return [stepAt(reader, root)];
  const noted = reader.notesAlong(chain).find(({ at }) => at === reader.at(root))?.event;
  const labelled = chain.filter((link) => (reader.messageOf(link)?.label ?? "") !== "");
  // A server speaks first on a new connection, but that is not what the command asked for.
  const request =
    labelled.findLast(
      (link) => reader.lane(link) === reader.lane(chain.at(-2) ?? root) && reader.type(link) === "sent",
    ) ?? labelled.at(-1);
  return [stepAt(reader, noted ?? request ?? chain.at(-2) ?? root)];
}

/** Explains a delay between an event and its cause: a pause, a slow fsync or a held message. */
function delayAt(reader: ChartReader, link: number): ExplanationStep | undefined {
  const { at, lane } = reader.spot(link);
  const [who, span] = [reader.id(lane), at - reader.at(reader.cause(link))];
  const pause = reader.bandsAt(at - 1, "paused").find((band) => band.lane === lane);
  if (pause !== undefined) return outageStep(reader, pause);
  if (reader.type(link) === "synced") return stepAt(reader, reader.cause(link), { kind: "diskTakes", who, span });
  const message = reader.messageOf(link);
  if (message === undefined || message.leftAt === message.sentAt) return undefined;
  return stepAt(reader, message.sent, { kind: "travels", who: reader.id(message.from), other: who, span });
}

/** The fault behind a lost message, a missing log entry or an unanswered call. */
function failureOf(reader: ChartReader, event: number, root: number): ExplanationStep | undefined {
  const { at, lane } = reader.spot(event);
  const message = reader.messageOf(event);
  if (message?.lost === "cut")
    return longestObstacle(reader, message.from, [message.to], { from: at, to: message.endsAt });
  if (message?.lost === "receiver-down")
    return longestObstacle(reader, message.to, [], { from: at, to: message.endsAt });
  const note = reader.note(event);
  if (note?.what === "append-refused") {
    const [missed] = reader
      .copies("index", Number(note.figures["index"]))
      .filter((copy) => reader.id(copy.lane) === note.figures["from"])
      .slice(-1);
    return missed && missed.from <= at
      ? longestObstacle(reader, lane, [missed.lane], { from: missed.from, to: missed.from })
      : undefined;
  }
  if (note?.what.endsWith("-unknown") !== true) return undefined;
  const member = reader.laneOf(note.figures["member"]);
  return longestObstacle(reader, member, [lane, ...serversOf(reader, member)], {
    from: reader.at(reader.cause(root)) || at,
    to: at,
  });
}
