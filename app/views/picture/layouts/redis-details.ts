/** What the folded picture says of Redis's locks. The lock with a deadline is decided by clocks and by GETSET's answer. */
import { type Micros, type ProcessId, readingOf, SECOND } from "../../../../engine/index.ts";
import type { Clock, Details, KeyNumber } from "./folded/details.ts";
import { FOLDED_WORDS } from "./folded/messages.ts";
import type { Lesson } from "./lesson/lesson.ts";
import type { Note } from "./lesson/notes.ts";
import type { KeyContent } from "../model/content.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import type { SceneContent } from "../scene-content.ts";
import { deadlineIn, redisOf } from "../systems/redis/facts.ts";
import { clockText } from "../systems/redis/store.ts";

type Played = Pick<Lesson, "replay" | "at">;

interface Call {
  readonly name: string;
  readonly result: string;
  readonly answeredAt: Micros;
}

export function redisDetails(played: Played): Details {
  const hasDeadlines = played.replay.programs.some(({ wire }) =>
    wire.some(({ requestName }) => requestName === "SETNX"),
  );
  return {
    numberOf,
    cardNotes: (scene, id) => decidingAnswer(scene, id, callsOf(played, id), played),
    keyNotes({ language }, key) {
      const isDeadline = deadlineIn(valueOfKey(key)) !== null;
      return key.is === "deleted"
        ? []
        : [{ wordings: isDeadline ? PICTURE_MESSAGES[language.lang].lastWriter(key.letter) : key.remark }];
    },
    ...(hasDeadlines && { clockOf }),
  };
}

/** The inverse of `keyIdOf`. */
const valueOfKey = ({ id }: KeyContent): string => id.split(" = ").at(-1) ?? "";

/** Without its unit, which two times side by side need not repeat. */
const secondsOf = ({ view }: SceneContent, reading: Micros): string =>
  ((reading - (view.lab?.startsAt ?? 0)) / SECOND).toFixed(1);

function numberOf({ view, language: { lang } }: SceneContent, key: KeyContent): KeyNumber | null {
  const deadline = deadlineIn(valueOfKey(key));
  return deadline === null ? null : { label: FOLDED_WORDS[lang].until, text: clockText(view, deadline, lang) };
}

function clockOf(scene: SceneContent, id: ProcessId): Clock {
  const { view, language } = scene;
  const reading = readingOf(redisOf(view).clocks.get(id), view.at);
  const off = Math.round((reading - view.at) / SECOND);
  return {
    reading: [clockText(view, reading, language.lang), secondsOf(scene, reading)],
    error: off === 0 ? [] : FOLDED_WORDS[language.lang].off(off),
  };
}

/** The calls that have been answered. PEXPIRE decides nothing, and would displace the answer that does. */
function callsOf({ replay, at }: Played, id: ProcessId): Call[] {
  const wire = replay.programs.find((program) => program.id === id)?.wire ?? [];
  // A restarted client has forgotten its earlier answers.
  const crash = replay.account.spans.findLast(
    ({ kind, process, to }) => kind === "down" && process === id && (to ?? Infinity) <= at,
  );
  return wire.flatMap(({ requestName: name, server, at: sentAt, lost }, i) => {
    if (name === null || name === "PEXPIRE" || lost || sentAt < (crash?.to ?? -Infinity)) return [];
    const next = wire.find((message, j) => j > i && message.at > sentAt && message.server === server);
    if (next?.requestName !== null || next.lost || next.at + next.duration > at) return [];
    return { name, result: next.summary.split(" ")[0] ?? "", answeredAt: next.at + next.duration };
  });
}

function decidingAnswer(scene: SceneContent, id: ProcessId, calls: readonly Call[], { at }: Played): Note[] {
  const messages = FOLDED_WORDS[scene.language.lang];
  const last = calls.at(-1);
  if (last === undefined) return [];
  const got = deadlineIn(last.result);
  const expected = deadlineIn(calls.findLast(({ name }) => name === "GET")?.result ?? "");
  if (got === null || expected === null)
    return [{ wordings: [`${last.name} → ${last.result}`, last.name], paint: "cause" }];
  if (last.name === "GET") {
    // The client judged the deadline when it got it, and sleeps until it asks again.
    const judgedAt = scene.view.at - (at - last.answeredAt);
    const hasPassedAt = (time: Micros): boolean => got < readingOf(redisOf(scene.view).clocks.get(id), time);
    const verdict = hasPassedAt(judgedAt) ? "passed" : hasPassedAt(scene.view.at) ? "wasAhead" : "ahead";
    return [{ wordings: messages[verdict](secondsOf(scene, got)), paint: "ink", isLarge: true }];
  }
  const first = messages.expected(secondsOf(scene, expected));
  const second = messages.got(secondsOf(scene, got));
  return [
    {
      wordings: [first + messages.comma + second, second],
      halves: [[first], [second]],
      isLarge: true,
      ...(got === expected ? { glyph: "tick", paint: "keeping-ink" } : { glyph: "cross", paint: "danger-ink" }),
    },
  ];
}
