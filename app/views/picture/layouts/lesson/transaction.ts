/** The If, Then and Else of the clients' transaction, with who has taken which branch since the key was created. */
import { comparisonText } from "../../../../../engine/index.ts";
import { changedNothing } from "../../systems/etcd/comparison.ts";
import { storeOf } from "../../systems/etcd/member-store.ts";
import { KEY_RADIUS } from "../../faces/key.ts";
import { leasesOf } from "../../faces/store.ts";
import type { Box } from "../../marks/geometry.ts";
import { CARD_EDGE, type Mark, type Paint, plate } from "../../marks/marks.ts";
import { column, placeIn, row, sign, words } from "../../marks/pieces.ts";
import { boxAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { namesOf } from "./calls.ts";
import { changesIn, type Lesson } from "./lesson.ts";
import { LESSON_WORDS } from "./messages.ts";

const LARGE_FROM = 360;
const FOUR_ROWS_FROM = 76;
const GAP = 5;

function sizesIn({ width, height }: Box): { readonly size: number; readonly padding: number } {
  if (width >= 2 * LARGE_FROM && height >= 108) return { size: 19, padding: 16 };
  return width >= LARGE_FROM && height >= 88 ? { size: 15, padding: 14 } : { size: 13, padding: 6 };
}

/** Without the quotes, "get lock" would read as acquiring it. */
const quoted = (operations: readonly string[]): string =>
  operations.map((one) => one.replace(/ (.+)/, ' "$1"')).join(", ");

export function transactionMarks(lesson: Lesson, scene: SceneContent, box: Box): readonly Mark[] {
  const { ruler, language, store, model } = scene;
  const messages = LESSON_WORDS[language.lang];
  // All clients send the same transaction, and the lesson shows it before the first of them does.
  const { txn, target } =
    changesIn(lesson)
      .flatMap(({ requests }) => requests?.changed ?? [])
      .find((one) => one.txn) ?? {};
  const [comparison] = txn?.comparisons ?? [];
  if (!txn || !comparison) return [];
  const [key] = store.keys;
  const failed = [...storeOf(scene.view, model.store.member).etcd.entries.values()].filter(
    (one) => one.index > (key?.entry ?? Infinity) && changedNothing(one),
  );
  const losers = [...new Set(failed.map(({ client }) => client))];

  const { size, padding } = sizesIn(box);
  const strong = { size, weight: 700 } as const;
  const width = box.width - 2 * padding;
  // In a low box, the waiters' leases give way.
  const rows = box.height >= FOUR_ROWS_FROM ? 4 : 3;
  const height = (box.height - padding) / rows;
  const rowAt = (place: number): Box => ({
    x: box.x + padding,
    y: box.y + padding / 2 + place * height,
    width,
    height,
  });
  const line = (place: number, keyword: string, code: string, outcome: Wordings, paint: Paint): readonly Mark[] => {
    const first = words(ruler, keyword, strong, "ink");
    const start = row(
      GAP,
      first,
      words(ruler, code, { size }, "ink", { room: width - first.width - GAP, isKey: true }),
    );
    const end = words(ruler, ruler.fit(outcome, strong, width - start.width - GAP), strong, paint);
    return [...placeIn(start, rowAt(place), "start"), ...placeIn(end, rowAt(place), "end")];
  };
  const { field, operator, operand } = comparison;
  const condition = ruler.fit(
    [comparisonText(comparison), `${field} ${operator} ${operand}`],
    { size },
    width - 3 * size,
  );
  const bay = boxAt(scene.layout.keys, 0);
  const absence = column(
    2,
    row(GAP, sign("key", 20, "ink-2"), words(ruler, comparison.key, strong, "ink-2")),
    words(ruler, messages.absent, { size }, "ink-2", { room: bay.width - 10, lines: 2 }),
  );
  return [
    ...placeIn(scene.keys.length === 0 && absence, bay),
    plate(box, { radius: KEY_RADIUS, fill: "raised", edge: CARD_EDGE }),
    ...line(0, "If", condition, messages.actual(key?.order ?? 0), "ink-2"),
    ...line(
      1,
      "Then",
      quoted(txn.success) + (target?.lease && box.width >= LARGE_FROM ? messages.withLease : ""),
      key ? messages.ran(namesOf([key.owner])) : [],
      "keeping-ink",
    ),
    ...line(2, "Else", quoted(txn.failure), losers.length > 0 ? messages.ran(namesOf(losers)) : [], "danger-ink"),
    ...placeIn(rows > 3 && leasesOf(scene, width), rowAt(3), "start"),
  ];
}
