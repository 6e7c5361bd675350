/** Keeps the latest drafts in `localStorage`. Only their text and times are stored: the run itself is in the URL. */
import * as v from "valibot";
import { type Annotation, type TimedAnnotation, withTimes } from "../../../engine/annotate.ts";
import type { RunSpec } from "../../../engine/index.ts";
import { AnnotationSchema, misplacedTime } from "./annotation-schema.ts";
import type { SharedRun } from "./link.ts";
import { readStored, writeStored } from "../storage.ts";

const NAME = "lockstep-drafts";
const DRAFTS_MAX = 20;
const FIRST_ENGINE_WITH_DRAFTS = 9;

const SavedSchema = v.object({ key: v.string(), setup: v.string(), story: AnnotationSchema });
type Saved = v.InferOutput<typeof SavedSchema>;

export class SavedDrafts {
  readonly #run: SharedRun;
  /** Identifies the run and the text that it came with, but not the shared moment. */
  readonly #key: string;
  readonly #setup: string;

  constructor(run: SharedRun) {
    const { commands, story: { title, captions } = {} } = run;
    const spec = withoutEngine(run.spec);
    this.#run = run;
    this.#key = fingerprint([spec, commands.map(({ at, command }) => [at, command]), title, captions]);
    this.#setup = fingerprint(spec);
  }

  /** The draft of this very run. */
  own(): TimedAnnotation | undefined {
    return this.#latest(({ key }) => key === this.#key);
  }

  /** The latest captions for the same seed and settings. The writer may have gone back to add one more fault. */
  related(): TimedAnnotation | undefined {
    return this.#latest(
      ({ key, setup, story }) => key !== this.#key && setup === this.#setup && (story.captions ?? []).length > 0,
    );
  }

  /** @returns false if storage is blocked or full */
  save(story: TimedAnnotation): boolean {
    const others = read().filter(({ key }) => key !== this.#key);
    return writeStored(
      "localStorage",
      NAME,
      [{ key: this.#key, setup: this.#setup, story }, ...others].slice(0, DRAFTS_MAX),
    );
  }

  #latest(matches: (saved: Saved) => boolean): TimedAnnotation | undefined {
    const story = read().find(matches)?.story;
    const timed = story && withTimes({ ...this.#run, story });
    return timed && misplacedTime(timed, this.#run.at) === null ? timed : undefined;
  }
}

/** Whether the editor in this browser has saved exactly this story. Storage decides it, so no URL or file can claim it. */
export function isWrittenHere(spec: RunSpec, story: Annotation | undefined): boolean {
  const parsed = v.safeParse(AnnotationSchema, story);
  if (!parsed.success) return false;
  const { labels = {}, ...rest } = parsed.output;
  const setup = fingerprint(withoutEngine(spec));
  return read().some((saved) => {
    const { labels: savedLabels, ...savedRest } = saved.story;
    // A link leaves out the label of a member that joins after the story's end.
    const hasLabels = Object.entries(labels).every(([part, label]) => savedLabels?.[part] === label);
    // The schema gives both stories' fields the same order.
    return saved.setup === setup && hasLabels && JSON.stringify(savedRest) === JSON.stringify(rest);
  });
}

/** A run's spec names its engine only once a newer one exists, and that must not change the key of its draft. */
function withoutEngine(spec: RunSpec): RunSpec {
  const { engine, ...unversioned } = spec;
  return engine === undefined || engine >= FIRST_ENGINE_WITH_DRAFTS ? unversioned : spec;
}

/** Damaged entries are skipped. */
function read(): Saved[] {
  const stored = readStored("localStorage", NAME);
  return (Array.isArray(stored) ? stored : [])
    .map((entry) => v.safeParse(SavedSchema, entry))
    .flatMap((entry) => (entry.success ? entry.output : []));
}

/** FNV-1a. A collision only restores the wrong draft, and 32 bits reveal nothing of a run's values. */
function fingerprint(value: unknown): string {
  const text = JSON.stringify(value);
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}
