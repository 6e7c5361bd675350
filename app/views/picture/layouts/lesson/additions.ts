/** The footers that a lesson gives the picture's cards and keys. */
import { clientName, isDown, type LabClientView, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import type { ProgramReplay } from "../../../../../engine/api/replay.ts";
import { localize } from "../../../../i18n/messages.ts";
import { watcherNames } from "../../../../shared/view/watchers.ts";
import { programSteps } from "../../../stage/lock/program-steps.ts";
import { storeOf } from "../../systems/etcd/member-store.ts";
import type { KeyContent } from "../../model/content.ts";
import type { Box } from "../../marks/geometry.ts";
import { type Counts, isAlwaysSide } from "../../scene/layout.ts";
import type { Mark } from "../../marks/marks.ts";
import { placeIn, sign, words } from "../../marks/pieces.ts";
import type { Additions, SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { namesOf } from "./calls.ts";
import { type Lesson, NOTE, renewalOf, ROW, STRONG } from "./lesson.ts";
import { LESSON_WORDS } from "./messages.ts";
import { transactionMarks } from "./transaction.ts";
import { type Note, noteMarks, rowAt, STAMP_ROOM } from "./notes.ts";

const STEP_ROWS = 3;
/** The rows of notes under a key, and those that a table needs beyond the list of keys. */
const KEY_ROWS = { wide: 3, narrow: 2, margin: 3 };
const TABLE_ROWS = { revisions: 3, numbers: 5 };
/** From this width of the picture, a card has room for two columns of steps. */
const ALL_STEPS_FROM = 1_100;
/** A narrow picture is high already, so its cards show only the current step. */
export function lessonFooters(
  { replay, staging: { lines, detail, isChallenge } }: Pick<Lesson, "replay" | "staging">,
  width: number,
): Pick<Counts, "footer" | "keyFooter" | "terminals"> {
  if (detail === "key-numbers") return { keyFooter: TABLE_ROWS.numbers * ROW, terminals: "tall" };
  if (detail === "revision-table" || isChallenge) return { keyFooter: TABLE_ROWS.revisions * ROW };
  if (replay.lab === undefined) return {};
  const hasSteps = lines !== undefined;
  const stepRows = width >= ALL_STEPS_FROM ? STEP_ROWS : 1;
  // A lock's client has a note only beside its steps. Any other client has one for what it watches.
  const hasNote = detail !== undefined && (hasSteps || replay.account.subject !== "lock");
  const cardRows = (hasSteps ? stepRows : 0) + (hasNote ? 1 : 0);
  const keyRows = isAlwaysSide(width) ? KEY_ROWS.wide : KEY_ROWS.narrow;
  return {
    footer: cardRows === 0 ? 0 : cardRows * ROW + STAMP_ROOM,
    keyFooter: detail === undefined ? 0 : keyRows * ROW + KEY_ROWS.margin,
  };
}

export function additionsOf(lesson: Lesson): Additions {
  return {
    cardFooter: (scene, client, box) => cardFooter(lesson, scene, client, box),
    keyFooter: (scene, key, box) => keyFooter(lesson, scene, key, box),
    ...(lesson.staging.detail === "transaction" && { besideKey: (scene, box) => transactionMarks(lesson, scene, box) }),
  };
}

/** The last is cut short in its middle. */
const namesFor = (key: string): Wordings => [key, key.replace(/^.*\//, "…/"), key];

/** What can be said of a key. A note without wordings does not apply. */
export function keyNotes(
  lesson: Lesson,
  scene: SceneContent,
  key: KeyContent,
): Record<"name" | "watchers" | "ending" | "renewal", Note> {
  const { view, model, language } = scene;
  const { is, id, value, lease } = key;
  const watchers = is === "key" ? watcherNames(view, id) : [];
  const stored = storeOf(view, model.store.member).etcd.leases.get(lease?.id ?? "");
  const ending = stored?.state === "expired" || stored?.state === "revoked" ? stored.state : null;
  const names = is === "lease" || key.ownName === id ? [] : namesFor(id);
  const messages = LESSON_WORDS[language.lang];
  return {
    name: {
      wordings:
        value === null ? names : names.slice(0, 2).flatMap((name) => [`${name} = ${value}`, `${name}=${value}`]),
    },
    watchers: {
      wordings: watchers.length > 0 ? messages.watchers(watchers.join(", "), watchers.length) : [],
      glyph: "eye",
      paint: "cause",
    },
    ending: { wordings: ending ? messages.ended[ending] : [], glyph: "lease", paint: "danger-ink" },
    renewal: { wordings: renewalOf(lesson, stored, view.at, language.lang), glyph: "lease", paint: "keeping-ink" },
  };
}

export const applies = ({ wordings }: Note): boolean => wordings.length > 0;

function keyFooter(lesson: Lesson, scene: SceneContent, key: KeyContent, box: Box): readonly Mark[] {
  if (box.height === 0) return [];
  const { name, watchers, ending, renewal } = keyNotes(lesson, scene, key);
  // Where the rows run out, the name gives way for as long as the renewal is shown.
  return [name, watchers, ending, ...(scene.isRaftFaded ? [renewal] : [])]
    .filter(applies)
    .slice(-Math.floor(box.height / ROW))
    .flatMap((note, place) => noteMarks(scene, note, box, place));
}

function cardFooter(lesson: Lesson, scene: SceneContent, id: ProcessId, box: Box): readonly Mark[] {
  const program = lesson.replay.programs.find((one) => one.id === id);
  const client = scene.view.lab?.clients.find((one) => one.id === id);
  if (box.height === 0 || program === undefined || client === undefined || isDown(client.liveness)) return [];
  const note = lesson.staging.detail && clientNote(lesson, scene, client, program);
  return [
    ...stepMarks(lesson, scene, program, box),
    ...(note ? noteMarks(scene, note, box, Math.floor(box.height / ROW) - 1) : []),
  ];
}

function stepMarks({ staging, at }: Lesson, scene: SceneContent, program: ProgramReplay, box: Box): readonly Mark[] {
  const { ruler, language, layout } = scene;
  const all = programSteps(staging.lines ?? [], program, at);
  const steps = layout.width >= ALL_STEPS_FROM ? all : all.filter(({ state }) => state === "now").slice(0, 1);
  const width = (box.width + 8) / Math.ceil(steps.length / STEP_ROWS);
  return steps.flatMap(({ text, state }, i) => {
    const place = { ...rowAt(box, i % STEP_ROWS), x: box.x + Math.floor(i / STEP_ROWS) * width };
    const isNow = state === "now";
    const said = words(ruler, localize(text, language.lang), isNow ? STRONG : NOTE, isNow ? "ink" : "ink-2", {
      room: width - 14,
    });
    return [
      ...placeIn(state !== "to-come" && sign(isNow ? "arrow" : "tick", 11, isNow ? "ink" : "ink-2"), place, "start"),
      ...placeIn(said, { ...place, x: place.x + 13 }, "start"),
    ];
  });
}

/** The one thing in a client's memory that its next move depends on. */
export function clientNote(
  { staging, at }: Lesson,
  { view, language }: SceneContent,
  client: LabClientView,
  program: ProgramReplay,
): Note | null {
  const messages = LESSON_WORDS[language.lang];
  const { id, deadline, believes, listed, variables, state } = client;
  if (program.observedVariable !== null) {
    const watch = [...(view.etcd?.watches.values() ?? [])].find(
      (one) => one.client === id && one.state !== "cancelled",
    );
    return watch ? { wordings: messages.watches(watch.target), glyph: "eye", paint: "cause" } : null;
  }
  if (deadline !== null && believes)
    return { wordings: messages.deadline((Math.max(0, deadline - view.at) / SECOND).toFixed(1)), paint: "ink" };
  if (staging.lines === undefined || state === "not-started" || state === "done") return null;
  if (staging.detail === "transaction") {
    const tries = program.wire.filter((call) => call.at <= at && call.requestName === "txn").length;
    return tries > 0 ? { wordings: messages.tries(tries), paint: "cause" } : null;
  }
  if (listed) return { wordings: messages.list(namesOf(listed.first)), paint: "cause" };
  const key = variables.find(({ name }) => name === "key");
  // The random part of the name means nothing to a reader, except that it is this client's own.
  return key ? { wordings: [key.value.replace(/[^/]*$/, `‹${clientName(id)}›`)], glyph: "key" } : null;
}
