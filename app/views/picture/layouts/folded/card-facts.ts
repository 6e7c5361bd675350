/** What a folded card says beside its sentence, whatever the system. */
import { isDown, type LabClientView, SECOND, spansAt } from "../../../../../engine/index.ts";
import { localize } from "../../../../i18n/messages.ts";
import { programSteps } from "../../../stage/lock/program-steps.ts";
import type { Lesson } from "../lesson/lesson.ts";
import type { Note } from "../lesson/notes.ts";
import type { CardContent } from "../../scene/card-content.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import type { CardFacts } from "./card.ts";
import type { Details } from "./details.ts";
import { FOLDED_WORDS } from "./messages.ts";

export function cardFacts(scene: SceneContent, card: CardContent, lesson: Lesson, details: Details): CardFacts {
  const { id, fault, isPaused, hasPadlock } = card;
  const { lab } = scene.view;
  const client = lab?.clients.find((one) => one.id === id);
  const token = tokenOf(scene, card, client);
  if (client === undefined || isDown(client.liveness)) return { notes: [], clock: null, token };
  const read = lab?.resource?.counter?.reads.findLast((one) => one.client === id)?.value ?? null;
  const own = details.cardNotes(scene, id);
  const step = currentStep(scene, lesson, card);
  const notes: (Note | false)[] = [
    ...(isPaused ? pauseNotes(scene, lesson, client, step) : []),
    !isPaused && fault !== null && { wordings: fault, paint: "danger-ink" },
    ...own,
    hasPadlock && read !== null && { wordings: FOLDED_WORDS[scene.language.lang].read(read) },
    !isPaused && step.length > 0 && { wordings: step, glyph: "arrow", paint: "ink" },
  ];
  return { notes: notes.filter((note) => note !== false), clock: details.clockOf?.(scene, id) ?? null, token };
}

/** A token means nothing until the resource checks it. A client that has lost the lock keeps the one that it has sent. */
function tokenOf({ view }: SceneContent, { id }: CardContent, client: LabClientView | undefined): string | null {
  const { resource, held = [] } = view.lab ?? {};
  if (resource?.fenced !== true) return null;
  const last = resource.writes.findLast((write) => write.client === id);
  const isOutdated = client !== undefined && isDown(client.liveness);
  const earlier = isOutdated
    ? held.findLast((hold) => hold.client === id)?.token
    : last?.fate === "refused" && last.token;
  return client?.token ?? (earlier || null);
}

/** The lines of the lesson's program that the client is at. */
function currentStep({ language }: SceneContent, { replay, staging, at }: Lesson, { id }: CardContent): Wordings {
  const program = replay.programs.find((one) => one.id === id);
  const steps = program === undefined ? [] : programSteps(staging.lines ?? [], program, at);
  const texts = steps.flatMap(({ text, state }) => (state === "now" ? localize(text, language.lang) : []));
  return texts.length === 0 ? [] : [texts.join(FOLDED_WORDS[language.lang].comma), ...texts.slice(0, 1)];
}

/** For how long the client has been paused, and at which step. */
function pauseNotes(scene: SceneContent, { replay, at }: Lesson, client: LabClientView, line: Wordings): Note[] {
  const messages = FOLDED_WORDS[scene.language.lang];
  const since = spansAt(replay.account, at, "paused").find(({ process }) => process === client.id)?.from ?? at;
  const pause: Note = {
    wordings: messages.pausedFor(Math.floor((at - since) / SECOND)),
    glyph: "pause",
    paint: "danger-ink",
  };
  const steps = client.threads.map(({ step }) => step);
  if (steps.includes("write")) {
    const write = messages.write[scene.view.lab?.resource?.counter ? "counter" : "file"];
    return [pause, { wordings: [...messages.before(write), messages.write.short], glyph: "arrow", paint: "ink" }];
  }
  const wordings = line.length > 0 ? line : steps.slice(0, 1).filter((step) => step !== null);
  return wordings.length === 0 ? [pause] : [pause, { wordings, glyph: "arrow", paint: "ink" }];
}
