/** What the table of revisions adds in the lesson on history: a key's numbers, what is compacted, and what is asked. */
import { type KeyView, terminalsOf } from "../../../../../engine/index.ts";
import { storeOf } from "../../systems/etcd/member-store.ts";
import { clamp } from "../../marks/geometry.ts";
import { blend, type Hatching, type Mark, plate } from "../../marks/marks.ts";
import { badge, place, placeIn } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { LESSON_WORDS } from "./messages.ts";
import { FIRST_REVISION, type Grid } from "./revision-grid.ts";

const FIELDS = [
  ["create_revision", "createRevision"],
  ["mod_revision", "revision"],
  ["version", "version"],
] as const;

/** The rows are the revisions, a key, its numbers, a second key, and the latest question. */
export const NUMBERS = { count: FIELDS.length, rows: FIELDS.length + 4, nameWidth: 108 };

const FIRST_NUMBER = 2;
const COMPACTED: Hatching = { paint: blend("ink", "9%", "raised"), width: 3.5, pitch: 11 };

/** A revision that the latest command has named. */
interface Question {
  readonly revision: number;
  /** The row of what it is about. */
  readonly place: number;
  readonly wordings: Wordings;
  readonly hasFailed: boolean;
}

export function historyMarks(grid: Grid, key: KeyView | undefined): Mark[] {
  const question = questionIn(grid.scene);
  return [...compactedMarks(grid), ...numberMarks(grid, key), ...(question ? questionMarks(grid, question) : [])];
}

function numberMarks({ rowAt, cellAt, say, nameWidth }: Grid, key: KeyView | undefined): Mark[] {
  if (key === undefined) return [];
  const puts = key.changes.filter(({ type }) => type === "put");
  // Until a key changes, its other two numbers say nothing new, and the lesson has not explained them.
  return FIELDS.slice(0, puts.length > 1 ? FIELDS.length : 1).flatMap(([name, field], i) => [
    ...placeIn(say([name], nameWidth, "ink-2"), rowAt(FIRST_NUMBER + i), "start"),
    ...puts.flatMap((put) => {
      const isLatest = put === key.changes.at(-1);
      const number = say([String(put[field])], Infinity, isLatest ? "ink" : "ink-2", isLatest);
      return placeIn(number, cellAt(FIRST_NUMBER + i, put.revision));
    }),
  ]);
}

function compactedMarks({ scene, cellAt, rowAt, say }: Grid): Mark[] {
  const { compactRevision } = storeOf(scene.view, scene.model.store.member).etcd;
  if (compactRevision <= FIRST_REVISION) return [];
  const top = cellAt(1, FIRST_REVISION, compactRevision - 1);
  const box = { ...top, height: rowAt(NUMBERS.rows - 1).y - top.y - 2 };
  const name = say(LESSON_WORDS[scene.language.lang].compacted, box.width - 8, "ink-2", true);
  return [plate(box, { radius: 6, hatching: COMPACTED }), ...placeIn(badge(name, { padding: 3, fill: "raised" }), box)];
}

/** A read of the past, or a transaction's comparison, once the terminal has its answer. */
function questionIn({ view, language }: SceneContent): Question | null {
  const messages = LESSON_WORDS[language.lang];
  const [terminal] = view.etcd ? terminalsOf(view.etcd) : [];
  const all = terminal?.lines.map(({ stream, text }) => ({ stream, text: text.trim() })) ?? [];
  const lines = all.slice(all.findLastIndex(({ stream, text }) => stream === "typed" && text.startsWith("etcdctl")));
  const answers = lines.filter(({ stream, text }) => stream.startsWith("std") && text !== "");
  const asked = lines.flatMap(({ stream, text }) => (stream.startsWith("std") ? [] : text)).join(" ");
  const hasFailed = answers.some(({ stream, text }) => stream === "stderr" || text === "FAILURE");
  const [, past] = / get .*--rev=(\d+)/.exec(asked) ?? [];
  const [, compared] = /\bmod\("[^"]*"\) = "(\d+)"/.exec(asked) ?? [];
  if (answers.length === 0 || terminal?.busy) return null;
  if (past !== undefined) {
    const wordings = hasFailed ? messages.failedRead(past) : messages.pastRead(past, answers.at(-1)?.text ?? "");
    return { revision: Number(past), place: 1, wordings, hasFailed };
  }
  if (compared === undefined || hasFailed) return null;
  return { revision: Number(compared), place: FIRST_NUMBER + 1, wordings: messages.condition(compared), hasFailed };
}

function questionMarks({ cellAt, rowAt, say }: Grid, question: Question): Mark[] {
  const paint = question.hasFailed ? "danger" : "cause";
  const cell = cellAt(question.place, question.revision);
  const line = rowAt(NUMBERS.rows - 1);
  const tag = badge(say(question.wordings, line.width - 12, "on-strong", true), {
    height: Math.min(24, line.height),
    padding: 6,
    fill: paint,
  });
  const x = clamp(cell.x, line.x, line.x + line.width - tag.width);
  const frame = { x: cell.x - 1.5, y: cell.y - 1.5, width: cell.width + 3, height: cell.height + 3 };
  return [
    {
      is: "line",
      path: [
        { x: frame.x + 1, y: cell.y + cell.height / 2 },
        { x: frame.x + 1, y: line.y + line.height / 2 },
      ],
      paint,
      width: 2,
    },
    plate(frame, { radius: 7, edge: { paint, width: 2.5 } }),
    ...place(tag, { x: x - 2, y: line.y + line.height / 2 }),
  ];
}
