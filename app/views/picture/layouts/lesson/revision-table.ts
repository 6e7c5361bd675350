/** One member's store as a table of keys and revisions. Under it stands the lesson's watch, or its lease. */
import { type KeyView, type LeaseView, watchCovers } from "../../../../../engine/index.ts";
import type { StackModel } from "../../model/stack-model.ts";
import { leaseModel } from "../../systems/etcd/keys.ts";
import { latestLeader, storeOf } from "../../systems/etcd/member-store.ts";
import { leaseBar } from "../../faces/lease.ts";
import { leaseContent } from "../../scene/key-content.ts";
import { legsOf } from "../../model/hops.ts";
import { blend, type Face, type Mark, plate, VACANT_EDGE } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, placeIn, row, sign } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { historyMarks, NUMBERS } from "./key-numbers.ts";
import { changesIn, type Lesson, renewalOf } from "./lesson.ts";
import { LESSON_WORDS } from "./messages.ts";
import { FIRST_REVISION, type Grid, gridOf, type StoreTable } from "./revision-grid.ts";

/** One row has the revisions. The others have three keys and a watch, or one key and its latest lease. */
const ROWS = 5;
const NAME_WIDTH = 70;
const PREFIX_WASH = blend("asking-wash", "70%", "raised");

export function revisionTable(lesson: Lesson): StoreTable {
  // The columns are those of the whole run, so that none moves while it plays.
  const last = Math.max(FIRST_REVISION + 1, lesson.replay.store?.changes.at(-1)?.revision ?? 0);
  const revisions = Array.from({ length: last - FIRST_REVISION + 1 }, (_, i) => FIRST_REVISION + i);
  const [rows, names] =
    lesson.staging.detail === "key-numbers" ? [NUMBERS.rows, NUMBERS.nameWidth] : [ROWS, NAME_WIDTH];
  const gridIn = (scene: SceneContent): Grid => gridOf(scene, revisions.length, rows, names);
  return {
    faceOf: (scene) => tableFace(lesson, gridIn(scene), revisions),
    columnOf(scene, hop) {
      const id = legsOf(scene.view).find((leg) => leg.id === hop.id)?.entry;
      // While an entry is on its way to the store, the view does not have its revision yet.
      const applied = changesIn(lesson)
        .flatMap(({ entries }) => entries?.changed ?? [])
        .findLast((entry) => entry.id === id);
      return gridIn(scene).columnAt(applied?.revision ?? null);
    },
  };
}

function tableFace(lesson: Lesson, grid: Grid, revisions: readonly number[]): Face {
  const { scene } = grid;
  const { model, view, language } = scene;
  const messages = LESSON_WORDS[language.lang];
  const { revision, keys, leases } = storeOf(view, model.store.member).etcd;
  const hasNumbers = lesson.staging.detail === "key-numbers";
  // The first key's numbers stand under it.
  const placeOf = (i: number): number => i + 1 + (hasNumbers && i > 0 ? NUMBERS.count : 0);
  const { rowAt, cellAt, say, nameWidth } = grid;
  const [watch] = changesIn(lesson).flatMap(({ watches }) => watches?.changed ?? []);
  const sorted = [...keys.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  const attached = sorted[0]?.changes.findLast((change) => change.lease !== null)?.lease;
  const lease = leases.get(attached ?? "") ?? [...leases.values()][0];
  const deleted = hasNumbers ? messages.tombstone : PICTURE_MESSAGES[language.lang].deleted;
  const newest = view.etcd?.revision ?? revision;
  const missing = {
    ...cellAt(1, revision + 1, newest),
    height: placeOf(Math.max(0, sorted.length - 1)) * rowAt(1).height - 2,
  };
  const watched = sorted.flatMap(({ id }, i) => (watch && watchCovers(watch.target, id) ? i + 1 : []));
  return {
    part: ["table", model.store.member ?? ""],
    marks: [
      ...[...watched, ...(watch ? [ROWS - 1] : [])].map((place) => {
        const line = rowAt(place);
        return plate({ ...line, x: line.x - 3, width: line.width + 6 }, { radius: 0, fill: PREFIX_WASH });
      }),
      ...placeIn(say([messages.revision], nameWidth, "ink-2"), rowAt(0), "start"),
      ...revisions.flatMap((one) =>
        placeIn(say([String(one)], Infinity, one <= revision ? "ink" : "ink-3", one <= revision), cellAt(0, one)),
      ),
      ...(hasNumbers ? historyMarks(grid, sorted[0]) : []),
      ...sorted.flatMap((key, i) => keyMarks(grid, key, placeOf(i), deleted)),
      ...(newest > revision
        ? [
            plate(missing, { radius: 6, fill: "raised", edge: VACANT_EDGE }),
            ...placeIn(say(messages.lacks(storeName(model)), missing.width - 6, "danger-ink", true), missing),
          ]
        : []),
      ...(watch ? watchMarks(grid, watch.target) : lease ? leaseMarks(lesson, grid, lease) : []),
    ],
  };
}

/** Each value is a bar, from the revision that wrote it to the last one in which the key had it. */
function keyMarks(grid: Grid, { id, changes }: KeyView, place: number, deleted: Wordings): Mark[] {
  const { scene, rowAt, cellAt, say, nameWidth } = grid;
  const bars = changes.flatMap(({ type, revision, value, lease }, i) => {
    const next = changes[i + 1];
    const cell = cellAt(place, revision);
    if (type === "delete") return placeIn(say(deleted, cell.width + 4, "danger-ink", true), cell);
    const bar = cellAt(
      place,
      revision,
      next ? next.revision - 1 : storeOf(scene.view, scene.model.store.member).etcd.revision,
    );
    const look = next
      ? ({ fill: "sunk", edge: { paint: "line-strong", width: 1 } } as const)
      : ({ fill: "accent-wash", edge: { paint: "accent", width: 1.5 } } as const);
    const content = row(
      4,
      say([value], bar.width, next ? "ink-2" : "ink", !next),
      lease !== null && sign("lease", 14, "ink-2"),
    );
    return [plate(bar, { radius: 6, ...look }), ...placeIn(content, cell)];
  });
  return [...placeIn(say([id], nameWidth, "ink"), rowAt(place), "start"), ...bars];
}

/** An event is drawn once it has reached the client. */
function watchMarks({ scene, rowAt, cellAt, say, nameWidth }: Grid, target: string): readonly Mark[] {
  const place = ROWS - 1;
  const prefix = target.replace(/\*$/, "");
  const watches = [...(scene.view.etcd?.watches.values() ?? [])];
  if (watches.length === 0) return [];
  const { member, state } = watches.at(-1) ?? {};
  if (member !== scene.model.store.member)
    return placeIn(
      say(
        LESSON_WORDS[scene.language.lang].elsewhere(prefix, member ? scene.model.nameOf(member) : ""),
        Infinity,
        "ink",
      ),
      rowAt(place),
      "start",
    );
  const events = watches.flatMap(({ delivered, receivedRevision }) =>
    delivered.filter(({ revision }) => revision <= receivedRevision),
  );
  const name =
    state === "cancelled"
      ? say(LESSON_WORDS[scene.language.lang].stopped, nameWidth, "ink-2")
      : row(4, sign("eye", 15, "asking"), say([`watch ${prefix}`, prefix], nameWidth - 20, "ink", true));
  return [
    ...placeIn(name, rowAt(place), "start"),
    ...events.flatMap(({ type, revision }) => {
      const cell = cellAt(place, revision);
      const text = say(type === "put" ? ["PUT"] : ["DELETE", "DEL"], cell.width - 4, "on-strong", true);
      return placeIn(badge(text, { height: Math.min(24, cell.height), padding: 5, fill: "asking" }), cell);
    }),
  ];
}

function leaseMarks(lesson: Lesson, { scene, rowAt, say }: Grid, lease: LeaseView): Mark[] {
  const {
    view,
    model,
    language: { lang },
  } = scene;
  const messages = LESSON_WORDS[lang];
  const known = lease.endedAt === null ? lease : ({ ...lease, state: "expiring" } as const);
  const content = leaseContent(leaseModel(lease.id, known, latestLeader(view) !== null), view.at, lang);
  const stopped = content.lease?.status === "uncounted" ? messages.uncounted : content.left;
  const left = content.draining ? messages.counted(content.left[0] ?? "", storeName(model)) : stopped;
  const middle = rowAt(3);
  const renewal = say(renewalOf(lesson, lease, view.at, lang), middle.width / 3, "keeping-ink", true);
  const name = row(4, sign("lease", 14, "ink-2"), say(messages.lease(lease.id, lease.ttl), middle.width - 20, "ink-2"));
  return [
    ...placeIn(name, rowAt(2), "start"),
    ...leaseBar(content, { ...middle, y: middle.y + middle.height / 4, height: middle.height / 2 }, view.at, true),
    ...placeIn(say(left, middle.width - renewal.width - 8, "ink", true), rowAt(4), "start"),
    ...placeIn(renewal, rowAt(4), "end"),
  ];
}

const storeName = ({ store: { member }, nameOf }: StackModel): string => (member ? nameOf(member) : "");
