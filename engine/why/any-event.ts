/** What can be said of an event of any kind: what set it off, what decided on the way, and what held it up. */
import { MS } from "../base/units.ts";
import type { Note } from "../trace/view.ts";
import { type Reasons, type Step, stepAt } from "./answer.ts";
import { timeoutBefore } from "./elections.ts";
import { obstacle, outageStep, serversOf } from "./obstacles.ts";
import type { Reader } from "./reader.ts";

/** A timer that is shorter is a program going on to its next line. */
const WAIT_MIN = 2 * MS;
/** Of the notes on the way, the last so many. */
const NOTES_TOLD = 2;

export function whyAny(reader: Reader, event: number): Reasons {
  const whole = reader.chain(event);
  const waitAt = (link: number): number => reader.at(link) - reader.at(reader.cause(link));
  const start = whole.findIndex((link) => reader.type(link) === "woke" && waitAt(link) >= WAIT_MIN);
  const chain = start < 0 ? whole : whole.slice(0, start + 1);
  const root = chain.at(-1) ?? event;
  const [title, gist] = [{ says: "whyThis" }, { says: "event", event }] as const;
  if (reader.type(root) === "command" && chain.length <= 2 && reader.type(event) !== "lost")
    return { title, gist: { says: "fromOutside" }, steps: [stepAt(reader, event)], ends: [[event]] };
  const notes = reader
    .notesAlong(chain)
    .filter((note) => note.at > reader.at(root) && note.at < reader.at(event) && note.means !== "quiet");
  const decided = [...new Map<number, Note>(notes.map((note) => [note.at, note])).values()].slice(-NOTES_TOLD);
  const slowest = chain.slice(0, -1).find((link) => 2 * waitAt(link) > reader.at(event) - reader.at(root));
  const steps = [
    ...originOf(reader, chain),
    ...decided.map((note) => stepAt(reader, note.event)),
    slowest === undefined ? undefined : delayAt(reader, slowest),
    failureOf(reader, event, root),
    event === root && start >= 0 ? undefined : stepAt(reader, event),
  ];
  return { title, gist, steps, ends: [[event, reader.at(root) - 1]] };
}

function originOf(reader: Reader, chain: readonly number[]): (Step | undefined)[] {
  const root = chain.at(-1) ?? 0;
  const timeout = timeoutBefore(reader, root);
  if (timeout !== undefined) return [timeout.silencer, timeout.step];
  const span = reader.at(root) - reader.at(reader.cause(root));
  if (reader.type(root) === "woke" && span > 0)
    return [
      delayAt(reader, root) ?? stepAt(reader, root, { says: "timerEnds", who: reader.id(reader.lane(root)), span }),
    ];
  if (reader.type(root) !== "command") return [stepAt(reader, root)];
  const told = reader.notesAlong(chain).find(({ at }) => at === reader.at(root))?.event;
  const request = chain.findLast((link) => (reader.messageOf(link)?.label ?? "") !== "");
  return [stepAt(reader, told ?? request ?? chain.at(-2) ?? root)];
}

/** Why a link came so long after its cause, if not for the usual way of a message. */
function delayAt(reader: Reader, link: number): Step | undefined {
  const { at, lane } = reader.spot(link);
  const [who, span] = [reader.id(lane), at - reader.at(reader.cause(link))];
  const pause = reader.bandsAt(at - 1, "paused").find((band) => band.lane === lane);
  if (pause !== undefined) return outageStep(reader, pause);
  if (reader.type(link) === "synced") return stepAt(reader, reader.cause(link), { says: "diskTakes", who, span });
  const message = reader.messageOf(link);
  if (message === undefined || message.leftAt === message.sentAt) return undefined;
  return stepAt(reader, message.sent, { says: "travels", who: reader.id(message.from), other: who, span });
}

/** What stood in the way of a message that was lost, or of a call that got no answer. */
function failureOf(reader: Reader, event: number, root: number): Step | undefined {
  const { at, lane } = reader.spot(event);
  const message = reader.messageOf(event);
  if (message?.lost === "cut") return obstacle(reader, message.from, [message.to], { from: at, to: message.endsAt });
  if (message?.lost === "receiver-down") return obstacle(reader, message.to, [], { from: at, to: message.endsAt });
  const note = reader.note(event);
  if (note?.what.endsWith("-unknown") !== true) return undefined;
  const member = reader.laneOf(note.figures["member"]);
  return obstacle(reader, member, [lane, ...serversOf(reader, member)], {
    from: reader.at(reader.cause(root)) || at,
    to: at,
  });
}
