/** What a debugger action did, as data that `sentenceOf` puts into words. */
import { clientName, type LabClientView, type LabView, type ResourceWrite } from "../../../../engine/index.ts";
import {
  isVariableName,
  type ListingLine,
  mainThreadOf,
  placeOf,
  STEP_SPAN,
  verdictOf,
} from "../../../../engine/api/lock-labs.ts";
import type { LineMessages } from "./line-messages.ts";
import type { DebuggerMessages } from "./messages.ts";
import type { Status } from "./position.ts";
import { valueText } from "./value-text.ts";

interface RanLine {
  readonly kind: "ran";
  readonly client: LabClientView;
  /** Undefined if the program has no listing. */
  readonly line: number | undefined;
  readonly sentence: string | undefined;
  /** The value of the line's condition, if it has one. */
  readonly verdict: boolean | null;
  readonly changed: LabClientView["variables"];
  readonly write: ResourceWrite | undefined;
  /** The names of the queued clients, in order. */
  readonly queue: readonly string[];
}

export type Report =
  | RanLine
  | { readonly kind: "restarted" }
  | { readonly kind: "started" | "hit" | "back"; readonly client: LabClientView; readonly line?: number | undefined }
  | { readonly kind: "immobile" | "blocked" | "stuck"; readonly client: LabClientView; readonly status: Status };

/** The sentences about a client's place in the queue, which are followed by that queue. */
const ABOUT_QUEUE = new Set(["first", "behind", "ahead", "missing", "list"]);

export function reportOfLine(
  lines: readonly ListingLine[],
  line: number | undefined,
  before: LabClientView,
  lab: LabView | null,
): Report {
  const client = lab?.clients.find(({ id }) => id === before.id) ?? before;
  const [marked, main] = [lines[line ?? -1], mainThreadOf(client)];
  if (mainThreadOf(before) === undefined || main === undefined) return { kind: "started", client };
  const known = new Map(before.variables.map(({ name, value }) => [name, value]));
  const since = mainThreadOf(before)?.arrival ?? 0;
  const write = lab?.resource?.writes.findLast((one) => one.client === client.id && one.event > since);
  return {
    kind: "ran",
    client,
    line,
    sentence: marked?.sentence,
    verdict: marked === undefined ? null : verdictOf(marked, main),
    changed: client.variables
      .filter(({ name, value }) => known.get(name) !== value && isVariableName(name))
      .map(({ name, value }) => ({ name, value: valueText(value) })),
    write,
    queue: lab?.queue.map((place) => (place.client === null ? "?" : clientName(place.client))) ?? [],
  };
}

/** @param source the text of a user's program */
export function sentenceOf(report: Report, words: DebuggerMessages, phrases: LineMessages, source = ""): string {
  if (report.kind === "restarted") return words.restarted;
  const { client } = report;
  const name = clientName(client.id);
  switch (report.kind) {
    case "ran":
      return sentenceOfLine(report, words, phrases, source);
    case "started":
      return words.started(name);
    case "hit":
    case "back":
      return words[report.kind](name, report.line === undefined ? null : placeOf(source, report.line + 1));
    case "blocked":
      return words.blocked(name, words.waitsFor(report.status));
    case "stuck":
      return words.stuck(name, words.waitsFor(report.status), STEP_SPAN / 60_000_000);
    case "immobile":
      return words.immobile(name, report.status, client.error);
  }
}

function sentenceOfLine(report: RanLine, words: DebuggerMessages, phrases: LineMessages, source: string): string {
  const { client, line, sentence = "", verdict, changed, write, queue } = report;
  const name = clientName(client.id);
  const isRenewing = client.threads.some((thread) => thread.name !== "main" && thread.step !== null);
  let key = sentence;
  if (sentence === "renew" && !isRenewing) key = "no-renewal";
  if (sentence === "deadline" && client.deadline === null) key = "no-deadline";
  const [action, question] = [phrases.actions[key], phrases.questions[key]];
  const parts = [
    question !== undefined && verdict !== null
      ? words.checked(name, question, verdict)
      : words.did(name, action ?? (line === undefined ? words.ranStep : words.ranLine(placeOf(source, line + 1)))),
  ];
  if (write !== undefined) parts.push(words.written(write.fate !== "refused"));
  if (changed.length > 0) parts.push(words.values(changed.map((one) => `${one.name} = ${one.value}`)));
  if (ABOUT_QUEUE.has(sentence) && queue.length > 0) parts.push(words.queue(queue.slice(0, 5), queue.length > 5));
  if (mainThreadOf(client)?.step === null) parts.push(words.ended);
  return parts.join(words.space);
}
