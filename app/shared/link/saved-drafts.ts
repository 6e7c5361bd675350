/**
 * Keeps the caption editor's drafts in `localStorage`, until their author deletes them. Only their text and times are
 * stored: the run itself is in the URL.
 */
import * as v from "valibot";
import { type Annotation, type TimedAnnotation, withTimes } from "../../../engine/api/annotate.ts";
import { bodyOf, FILE_LIMITS, isEqual, type RunSpec, type RunToShare } from "../../../engine/index.ts";
import { fingerprint } from "../fingerprint.ts";
import { readStored, writeStored } from "../storage.ts";
import { AnnotationSchema, misplacedTime } from "./annotation-schema.ts";
import { parseRun, type SharedRun } from "./link.ts";

type StoryRun = RunToShare & Pick<SharedRun, "story">;

const NAME = "lockstep-drafts";
/** Begins the key of a text that was set aside, to which no link leads. */
const COPY = "copy-";
const FIRST_ENGINE_WITH_DRAFTS = 9;

const SavedSchema = v.object({
  /** The key of the link from which the draft was begun. */
  key: v.string(),
  /** Identifies the run's seed and settings. */
  setup: v.string(),
  /** The keys and setups of the story's other links: its masked form, and each version that was published. */
  aliases: v.optional(v.array(v.string()), []),
  story: AnnotationSchema,
  typed: v.optional(v.array(v.record(v.string(), v.string()))),
  savedAt: v.optional(v.number()),
});
export type Saved = v.InferOutput<typeof SavedSchema>;

/** `typed` has the text of refused fields: first the story's, and then each caption's. */
export type DraftText = TimedAnnotation & Pick<Saved, "typed">;

/** The drafts as one editor sees them. */
export class SavedDrafts {
  readonly #run: SharedRun;
  readonly #key: string;
  readonly #setup: string;
  /** The keys and setups of every link that is known to lead to this story. */
  readonly #names: Set<string>;
  readonly #keys: Set<string>;
  /** What this editor last read or wrote. Any other stored text comes from another tab. */
  #seen: string | undefined;

  /** @param masked the run as the editor's URL has it after a reload */
  constructor(run: SharedRun, masked: SharedRun = run) {
    const names = namesOf(masked);
    [this.#run, [this.#key, this.#setup]] = [run, names];
    this.#names = new Set(names);
    this.#keys = new Set([this.#key, keyOf(run)]);
  }

  /** The draft of this story. A later `save` replaces it. */
  own(): DraftText | undefined {
    const saved = read().find((one) => this.isOwn(one));
    const text = saved && this.#textOf(saved);
    this.#seen = text && contentOf(saved);
    return text;
  }

  /** The draft of this story, if another tab has changed it. */
  changed(): DraftText | undefined {
    const saved = read().find((one) => this.isOwn(one));
    return saved && contentOf(saved) !== this.#seen ? this.#textOf(saved) : undefined;
  }

  /** The latest comes first. */
  list(): Saved[] {
    return read();
  }

  isOwn({ key, aliases }: Saved): boolean {
    return [key, ...aliases].some((name) => this.#keys.has(name));
  }

  /** The text of another draft with the same seed and settings. The writer may have gone back to add one more fault. */
  related(saved: Saved): DraftText | undefined {
    const isRelated = !this.isOwn(saved) && (hasSetup(saved, this.#setup) || hasSetup(saved, setupOf(this.#run.spec)));
    return isRelated ? this.#textOf(saved) : undefined;
  }

  /**
   * A stored text that this editor has not seen is kept as a draft of its own.
   *
   * @returns false if storage is blocked or full
   */
  save({ typed, ...story }: DraftText): boolean {
    const all = read();
    const before = all.find((one) => this.isOwn(one));
    const { key = this.#key, setup = this.#setup, aliases = [] } = before ?? {};
    const parsed = v.safeParse(SavedSchema, this.#named({ key, setup, aliases, story, typed, savedAt: Date.now() }));
    if (!parsed.success) return false;
    const content = contentOf(parsed.output);
    const isUnseen = before !== undefined && ![this.#seen, content].includes(contentOf(before));
    const copies = isUnseen ? [{ ...before, key: COPY + fingerprint(before), setup: this.#setup, aliases: [] }] : [];
    const others = all.filter((one) => one !== before && !(one.key.startsWith(COPY) && contentOf(one) === content));
    const isSaved = write([parsed.output, ...copies, ...others]);
    if (isSaved) this.#seen = content;
    return isSaved;
  }

  /** Makes the next `save` keep the present text as a draft of its own. */
  setAside(): void {
    this.#seen = undefined;
  }

  /** Makes a link or a file of this run lead back to the draft. */
  addLink(run: StoryRun): void {
    const [key, setup] = namesOf(run);
    this.#names.add(key).add(setup);
    const all = read();
    const saved = all.find((one) => this.isOwn(one));
    if (saved !== undefined) write(all.with(all.indexOf(saved), this.#named(saved)));
    // Even an unedited story may leave with another key, and only a draft can connect the two.
    else if (!this.#keys.has(key)) this.save(withTimes({ ...this.#run, story: run.story }));
  }

  remove({ key }: Saved): void {
    write(read().filter((one) => one.key !== key));
  }

  #named(saved: Saved): Saved {
    return { ...saved, aliases: [...new Set([...saved.aliases, ...this.#names])] };
  }

  #textOf({ story, typed }: Saved): DraftText | undefined {
    const timed = withTimes({ ...this.#run, story });
    return misplacedTime(timed, this.#run.at) === null ? { ...timed, ...(typed && { typed }) } : undefined;
  }
}

/** Whether the editor in this browser has saved exactly this story. Storage decides it, so no URL or file can claim it. */
export function isWrittenHere(spec: RunSpec, story: Annotation | undefined): boolean {
  const parsed = v.safeParse(AnnotationSchema, story);
  if (!parsed.success) return false;
  const { labels = {}, ...rest } = parsed.output;
  const setup = setupOf(spec);
  return read().some((saved) => {
    const { labels: savedLabels, ...savedRest } = saved.story;
    // A link leaves out the label of a member that joins after the story's end.
    const hasLabels = Object.entries(labels).every(([part, label]) => savedLabels?.[part] === label);
    return hasSetup(saved, setup) && hasLabels && isEqual(savedRest, rest);
  });
}

const hasSetup = ({ setup, aliases }: Saved, wanted: string): boolean => setup === wanted || aliases.includes(wanted);

const contentOf = ({ story, typed }: Saved): string => JSON.stringify([story, typed]);

const setupOf = (spec: RunSpec): string => fingerprint(withoutEngine(spec));

/** Identifies the run and the text that it came with, but not the shared moment. */
function keyOf({ spec, commands, story: { title, captions } = {} }: StoryRun): string {
  return fingerprint([withoutEngine(spec), commands.map(({ at, command }) => [at, command]), title, captions]);
}

/** A fingerprint depends on the order of fields, so the run is read as a link's would be. */
function namesOf(given: StoryRun): readonly [key: string, setup: string] {
  const parsed = parseRun(bodyOf(given), FILE_LIMITS);
  const run = parsed.ok ? parsed.value : given;
  return [keyOf(run), setupOf(run.spec)];
}

/** A run's spec names its engine only once a newer one exists, and that must not change the key of its draft. */
function withoutEngine(spec: RunSpec): RunSpec {
  const { engine, ...unversioned } = spec;
  return engine === undefined || engine >= FIRST_ENGINE_WITH_DRAFTS ? unversioned : spec;
}

function entries(): unknown[] {
  const stored = readStored("localStorage", NAME);
  return Array.isArray(stored) ? stored : [];
}

function read(): Saved[] {
  return entries()
    .map((entry) => v.safeParse(SavedSchema, entry))
    .flatMap((entry) => (entry.success ? entry.output : []));
}

/** An entry that cannot be read stays, because a newer release may have written it. */
function write(drafts: readonly Saved[]): boolean {
  return writeStored("localStorage", NAME, [...drafts, ...entries().filter((entry) => !v.is(SavedSchema, entry))]);
}
