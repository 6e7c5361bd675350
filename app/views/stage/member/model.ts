/** Turns the state of an etcd member into its four parts, in the order in which a write passes them. */
import {
  isDown,
  type KeyChange,
  type LogView,
  type MemberView,
  type Micros,
  MS,
  namedChange,
  type ProcessId,
  type RequestStep,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { INSIDE_MESSAGES } from "./messages.ts";

export type StoredKey = Pick<KeyChange, "value" | "createRevision" | "revision" | "version"> & { readonly id: string };

/** A member at one instant, as a replay and a live run both know it. */
export interface MemberFacts extends Pick<MemberView, "id" | "liveness" | "commit" | "durable"> {
  readonly at: Micros;
  readonly log: LogView;
  /** The member has restarted, and serves no clients yet. */
  readonly isStarting: boolean;
  /** The number of requests that the member has received and not answered. */
  readonly waiting: number;
  /** The stages that requests have passed on this member so far. */
  readonly steps: readonly Pick<RequestStep, "stage" | "at">[];
  readonly revision: number;
  /** The keys in this member's store. Null if they are not known. */
  readonly keys: readonly StoredKey[] | null;
}

export interface EntryModel {
  readonly index: number;
  readonly state: "committed" | "open" | "durable" | "syncing";
  readonly text: string;
  /** The entry's complete label and its state. */
  readonly description: string;
}

export interface PartModel {
  readonly name: "api" | "raft" | "wal" | "store";
  readonly title: string;
  readonly place: string;
  /** The label of the arrow that leads to the part. */
  readonly arrow: string | null;
  /** Something is happening in the part. */
  readonly isActive: boolean;
  /** The part has stopped with the member's process. */
  readonly isStopped: boolean;
  /** The end of a log. A part has either entries or lines. */
  readonly entries: readonly EntryModel[];
  readonly lines: readonly string[];
}

export interface InsideModel {
  readonly label: string;
  readonly parts: readonly PartModel[];
}

type Messages = (typeof INSIDE_MESSAGES)[Lang];
type Content = Partial<Pick<PartModel, "isActive" | "isStopped" | "entries" | "lines">>;

/** Receiving, applying and answering take no simulated time, so their part stays outlined for this long. */
const RECENT = 20 * MS;
const ENTRIES_SHOWN = 3;

export const isSettled = ({ state }: EntryModel): boolean => state === "committed" || state === "durable";

/** @param nameOf gives a member's full name */
export function insideModel(given: MemberFacts, lang: Lang, nameOf = (id: ProcessId): string => id): InsideModel {
  const cells = given.log.cells.map((cell) =>
    cell.kind === "config" ? { ...cell, label: namedChange(cell.label, nameOf) } : cell,
  );
  const facts = { ...given, log: { ...given.log, cells } };
  const messages = INSIDE_MESSAGES[lang];
  const isOff = isDown(facts.liveness);
  const stopped = (line: string): Content => ({ isStopped: true, lines: [line] });
  const part = (name: PartModel["name"], arrow: string | null, content: Content): PartModel => ({
    name,
    title: messages.titles[name],
    place: messages.places[name],
    arrow,
    isStopped: false,
    entries: [],
    lines: [],
    ...content,
    isActive: content.isActive === true && facts.liveness === "running",
  });
  const hasRecovered = !isOff && facts.isStarting && lastIndexOf(facts) === facts.durable;
  return {
    label: messages.inside(nameOf(facts.id)),
    parts: [
      part("api", null, isOff ? stopped(messages.stopped) : apiOf(facts, messages)),
      part("raft", messages.propose, isOff ? stopped(messages.lost) : raftOf(facts, messages)),
      part("wal", hasRecovered ? messages.recover : messages.append, walOf(facts, messages)),
      part("store", messages.apply, isOff ? stopped(messages.closed) : storeOf(facts, messages)),
    ],
  };
}

const lastIndexOf = ({ log }: MemberFacts): number => log.firstIndex + log.cells.length - 1;

function hasJust({ steps, at }: MemberFacts, ...stages: readonly RequestStep["stage"][]): boolean {
  return steps.some((step) => stages.includes(step.stage) && at - step.at < RECENT);
}

function apiOf(facts: MemberFacts, messages: Messages): Content {
  const { waiting, isStarting } = facts;
  const hasAnswered = hasJust(facts, "answered", "refused");
  const otherwise = isStarting ? messages.starting : hasAnswered ? messages.answered : messages.idle;
  return {
    isActive: hasAnswered || hasJust(facts, "received"),
    lines: [waiting > 0 ? messages.waiting(waiting) : otherwise],
  };
}

function raftOf(facts: MemberFacts, messages: Messages): Content {
  const { commit, durable } = facts;
  const last = lastIndexOf(facts);
  return {
    isActive: hasJust(facts, "forwarded") || (last > commit && last === durable),
    ...tailOf(facts, last, messages, (index, label) => [
      index <= commit ? "committed" : "open",
      label.split(" ")[0] ?? "",
    ]),
  };
}

/** Of a crashed member's entries, only those that were fsynced are certain to be on its disk. */
function walOf(facts: MemberFacts, messages: Messages): Content {
  const { durable, liveness } = facts;
  const last = isDown(liveness) ? Math.min(durable, lastIndexOf(facts)) : lastIndexOf(facts);
  return {
    isActive: last > durable,
    ...tailOf(facts, last, messages, (index) =>
      index <= durable ? ["durable", messages.durable] : ["syncing", messages.syncing],
    ),
  };
}

/** The entries up to `last`. There is room for a remark only on the newest, and a leader's no-op needs none. */
function tailOf(
  { log }: MemberFacts,
  last: number,
  messages: Messages,
  describe: (index: number, label: string) => readonly [state: EntryModel["state"], remark: string],
): Content {
  if (last < log.firstIndex) return { lines: [last > 0 ? messages.snapshot(last) : messages.empty] };
  const first = Math.max(log.firstIndex, last - ENTRIES_SHOWN + 1);
  const cells = log.cells.slice(first - log.firstIndex, last - log.firstIndex + 1);
  return {
    entries: cells.map(({ label }, i) => {
      const index = first + i;
      const [state, remark] = describe(index, label);
      return {
        index,
        state,
        text: index === last && label !== "" ? `${index} ${remark}` : String(index),
        description: `${index} ${label || "no-op"}: ${messages.states[state]}`,
      };
    }),
  };
}

/** The store shows its revision, and the key that was modified last. */
function storeOf(facts: MemberFacts, messages: Messages): Content {
  const { keys, revision } = facts;
  const isActive = hasJust(facts, "applied");
  const key = keys?.toSorted((a, b) => a.revision - b.revision).at(-1);
  if (key === undefined)
    return { isActive, lines: [messages.revision(revision), ...(keys === null ? [] : [messages.noKeys])] };
  return {
    isActive,
    // After a deletion, no key was written at the store's revision.
    lines:
      key.revision === revision
        ? [`rev ${revision}: ${key.id} = ${key.value}`, messages.numbers(key.createRevision, key.revision, key.version)]
        : [messages.revision(revision), `rev ${key.revision}: ${key.id} = ${key.value}`],
  };
}
