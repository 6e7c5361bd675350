/** Redis's scenes. A lesson can add each client's latest command, with its answer. */
import type { ProcessId } from "../../../../engine/index.ts";
import { lockScenes } from "./folded/lock-scenes.ts";
import { type Lesson, ROW } from "./lesson/lesson.ts";
import { noteMarks, STAMP_ROOM } from "./lesson/notes.ts";
import type { Box } from "../marks/geometry.ts";
import type { Counts } from "../scene/layout.ts";
import type { Mark } from "../marks/marks.ts";
import type { Additions, SceneContent } from "../scene-content.ts";
import type { ReplayMoment, SceneMaker } from "../replayed-scene.ts";
import { deadlineIn } from "../systems/redis/facts.ts";
import { redisDetails } from "./redis-details.ts";
import { redisStack } from "../systems/redis/stack.ts";
import { clockText } from "../systems/redis/store.ts";

/** In a narrower picture, a command's value needs a row of its own. */
const TWO_ROWS_FROM = 1_200;

export const redisFooters = ({ staging }: Pick<Lesson, "staging">, width: number): Pick<Counts, "footer"> =>
  staging.detail === "commands" ? { footer: (width < TWO_ROWS_FROM ? 3 : 2) * ROW + STAMP_ROOM } : {};

export const redisScenes: SceneMaker = lockScenes(redisStack, (moment, _cause, width) => {
  const { staging = {} } = moment;
  const additions: Additions = { cardFooter: (...given) => commandMarks(moment, ...given), keyFooter: () => [] };
  return {
    options: staging.detail === "commands" ? { additions } : {},
    footers: redisFooters({ staging }, width),
    details: redisDetails(moment),
  };
});

function commandMarks({ replay, at }: ReplayMoment, scene: SceneContent, id: ProcessId, box: Box): readonly Mark[] {
  const wire = replay.programs.find((program) => program.id === id)?.wire ?? [];
  const asked = wire.findLast((message) => message.requestName !== null && message.at <= at);
  if (asked === undefined || box.height === 0) return [];
  const answer = wire.find(
    (message) =>
      message.at > asked.at && message.server === asked.server && !message.lost && message.at + message.duration <= at,
  );
  const readable = (word: string): string => {
    const deadline = deadlineIn(word);
    return deadline === null ? word : clockText(scene.view, deadline, scene.language.lang);
  };
  const [name = "", ...args] = asked.summary.split(" ").map(readable);
  const [key = "", value = "", ...options] = name === "EVAL" ? [] : args;
  const result = answer === undefined ? "" : `→ ${readable(answer.summary.split(" ")[0] ?? "")}`;
  const line = (...parts: string[]): string => parts.join(" ").trim();
  const flags = options.filter((word) => /\D/.test(word));
  const rows =
    scene.layout.width < TWO_ROWS_FROM
      ? [[line(name, ...flags), name], [value || key, ""], [result]]
      : [
          [line(name, key, value), line(name, value), name],
          [line(...options, result), result],
        ];
  return rows.flatMap((wordings, place) => noteMarks(scene, { wordings, paint: "cause" }, box, place));
}
