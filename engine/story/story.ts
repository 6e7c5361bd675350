/**
 * The story format: a run, its scripted steps, its alternative branches and its narration. See
 * docs/internals/writing-stories.md.
 */
import type { Micros } from "../base/units.ts";
import type { StoryStep } from "../labs/case.ts";
import type { TimerRule } from "../raft/timer-rule.ts";
import type { RunSpec } from "../run/config.ts";
import type { Command, ProcessId, Recorded } from "../bus/command.ts";
import type { PicturedSystem } from "../systems/all/views.ts";
import type { RecordField } from "../trace/close-up.ts";
import type { SceneClaim } from "./claims.ts";
import type { Fact } from "./facts.ts";

/**
 * `{leader}`, `{term}` and `{asker}` are filled in from the run's state at the start of the scene. An empty string
 * falls back to the other language.
 */
export type Localized = readonly [english: string, chinese: string];

/** A time in seconds on the story's clock, or a fact, which stands for the next time at which it holds. */
export type SceneTime = number | Fact;

/** A run's configuration and the steps that are applied to it. */
export interface Plot {
  readonly spec: RunSpec;
  /** The simulation time at which the story's clock shows 0. */
  readonly startsAt: Micros;
  readonly steps: readonly StoryStep[];
  /** In seconds of the story. */
  readonly endsAt: number;
  /** The replay records `nextIndex` and `matchIndex`, so that claims can name them. */
  readonly isDetailed?: true | undefined;
  /** The replay records what `show: "stack"` and `opensMembers` need. The run must have a picture. */
  readonly hasStack?: true | undefined;
  /** The system whose picture `show: "stack"` loads. Default: etcd. */
  readonly picture?: PicturedSystem | undefined;
  /** The values of writes that only set the scene. The fact `call` leaves them out. */
  readonly unlistedWrites?: readonly string[] | undefined;
  /** The replay records every message, note and vote. */
  readonly hasProtocol?: true;
  /**
   * For a run with the steady writer, whose every instant would take megabytes. The replay has its notable events, a few
   * moments of each second, and all of the `exact` spans, which are in seconds. No write is seen to travel.
   */
  readonly sampling?: { readonly exact: readonly (readonly [from: number, to: number])[] } | undefined;
  /** The replay records what a scene with `isFigure` needs. */
  readonly figure?: { readonly compared?: ComparedPlot | undefined } | undefined;
  /** For a user's own run: its commands, and the story time from which its replay is recorded. */
  readonly recorded?: { readonly commands: readonly Recorded[]; readonly from: Micros } | undefined;
}

/** The run that stands below the story's own in its figure. */
export type ComparedPlot = Pick<Plot, "spec" | "startsAt"> & { readonly name: Localized } & (
    | Pick<Plot, "steps">
    | { readonly commands: readonly Recorded[] }
  );

export interface Story extends Plot {
  readonly id: string;
  /** The second of the story at which the sandbox opens it. Default: 0. */
  readonly opensAt?: number;
  /** Branches: alternative steps for the same run, by name. */
  readonly branches: Readonly<Record<string, readonly StoryStep[]>>;
  /** Branches that need a different run, such as another client program or other servers, by name. */
  readonly reruns?: Readonly<Record<string, Plot>>;
  /** The narration. A story without a script is a case: a run with an outcome, shown in the sandbox. */
  readonly script?: StoryScript;
}

export interface StoryScript {
  /** The story's column in the catalogue. */
  readonly category: "lock" | "raft" | "etcd" | "running" | "today";
  /** A newline marks the preferred line break. */
  readonly title: Localized;
  /** The outcome that the title states, as claims about the whole run. Empty if the title states none. */
  readonly titleClaims: readonly SceneClaim[];
  /** The technical term for the topic. It replaces a title or heading whose outcome the user has prevented. */
  readonly topic: Localized;
  /** The time of the poster frame, which an embed shows before playback starts, in seconds. */
  readonly poster: number;
  /** The base speed: simulated seconds per second of playback, outside slowed and fast-forwarded segments. */
  readonly speed: number;
  readonly scenes: readonly StoryScene[];
  /** In a user's own story: its Start and its End, unless a caption stands at that moment. */
  readonly edges?: Readonly<Partial<Record<Edge, EdgeScene>>>;
  readonly staging?: Staging;
  /** Related cases or stories, by id, each with a short label. */
  readonly cases?: Readonly<Record<string, Localized>>;
  /** The sliders that belong to the story: the question that each answers, by name. */
  readonly controls?: Readonly<Record<string, Localized>>;
  /** Set if the script is a slider's. Scene `i` is then a chapter of its own, which shows `control.values[i]`. */
  readonly control?: RecordedSlider;
}

/** A slider with the outcome of a run at each of its values. */
export interface RecordedSlider {
  readonly name: string;
  /** The id of the story that the slider belongs to. */
  readonly story: string;
  /** The index of the value whose replay is shipped. */
  readonly initial: number;
  readonly values: readonly SliderValue[];
  /** The span of the lanes that the first and last values mark, in seconds, if a value is a time on the lanes. */
  readonly extent?: readonly [number, number];
  /** For the election experiment: the results at the initial value. */
  readonly downtimes?: Downtimes;
}

/** The time without a leader after a crash, in milliseconds. Null if none was elected within the limit. */
export type Downtime = number | null;
/** The result of each trial under each rule. */
export type Downtimes = Readonly<Record<TimerRule, readonly Downtime[]>>;

export interface SliderValue {
  readonly value: number;
  /** A phrase that contains the value, such as "A is paused for 18 s". */
  readonly label: Localized;
  /** The value with its unit, for the scale. */
  readonly tick: string;
  readonly tone: "good" | "warn" | "bad";
  /** Values with the same outcome have the same tag. */
  readonly outcome: string;
  /** Whether a talk stops at this value. */
  readonly isStop: boolean;
}

/** A slider is shipped as a story with this id. */
export const sliderStoryId = (name: string): string => `control-${name}`;

/** A step of the course is a story, by its id, or a challenge. */
export const challengeStepId = (id: string): string => `challenge=${id}`;

/** The stories that others have replaced in the course. They keep their links. */
const SUCCESSORS: ReadonlyMap<string, string> = new Map([
  ["figure-8", "figure-8-paper"],
  ["pause-open-write", "fencing"],
  ["whole-stack", "tour"],
]);

/** The step that a story completes. */
export const stepOfStory = (id: string): string => SUCCESSORS.get(id) ?? id;

/** The path of a step's page from the site's root. After the last step comes Learn. */
export const pathOfStep = (step: string | undefined): string =>
  step === undefined ? "stories/" : `?${step.includes("=") ? "" : "story="}${step}`;

/** The leader's `commitIndex`, and the `matchIndex` and `nextIndex` that it keeps for each follower. */
export type RaftIndex = "commit" | "match" | "next";

/** Optional extras that the stage shows. */
export interface Staging {
  /** Every scene without a `focus` is about the clients, so the picture folds its servers into one strip. */
  readonly folds?: true;
  /** The client program as up to six short lines, each with the program steps that it stands for. */
  readonly lines?: readonly { readonly text: Localized; readonly steps: readonly string[] }[];
  /** The label of the number that orders the queue. If set, the queue is shown for three or more clients. */
  readonly order?: Localized;
  /**
   * A detail that the story teaches.
   * - `key-names`: in the picture, each key has its real name, its watchers and its latest renewal.
   * - `transaction`: the same, and the If, Then and Else of the clients' transaction stand beside the key.
   * - `revision-table`: in the picture, a table of each key's revisions takes the place of the list of keys.
   * - `key-numbers`: the same, and the table has the first key's three numbers and marks a read of the past.
   * - `watches`: in ZooKeeper's picture, each client has its latest list of znodes, and each znode its watchers.
   * - `commands`: in Redis's picture, each client has its latest command and the answer.
   */
  readonly detail?: "key-numbers" | "key-names" | "transaction" | "revision-table" | "watches" | "commands";
  /** The indexes that Raft's own picture names, and marks in the logs. A scene that comes before their explanation `hides` them. */
  readonly indexes?: readonly RaftIndex[];
  /** The bar offers the faults and the "Why?" that concern this, and has the others in its menu. Default: everything. */
  readonly subject?: "clients" | "servers" | "store";
  /** The client that the first fault button crashes instead of the leader. */
  readonly victim?: ProcessId;
  /** Draws the logs as the Raft paper does: whole, and with only each entry's term. */
  readonly isPaper?: true;
  readonly labels?: PartLabels;
  /** A table of several runs' outcomes, which takes the picture's place in the story's last scenes. */
  readonly outcomes?: OutcomeTable;
  /** The picture has neither the console nor the store. A plot with `sampling` records nothing of them. */
  readonly hasOnlyMembers?: true;
  /** Draws the parts inside each etcd member. The story needs `hasStack`, and must send only one request. */
  readonly opensMembers?: true;
  /** The page offers its own actions, and any of them may fill the logs. */
  readonly isChallenge?: true;
}

/** The labels that stand beside short names, such as `{ n2: "etcd-2", A: "billing" }`. The resource's key is `file`. */
export type PartLabels = Readonly<Record<string, string>>;

/** Puts the same questions to several runs. */
export interface OutcomeTable {
  /** The names of the runs. The last is the one that is playing. */
  readonly columns: readonly string[];
  readonly rows: readonly OutcomeRow[];
}

export interface OutcomeRow {
  /** The index of the first scene that shows the row. */
  readonly fromScene: number;
  readonly question: Localized;
  /** The moment of each run that the question is about. */
  readonly when: SceneTime;
  readonly answers: readonly OutcomeAnswer[];
  /** The English labels of the answers of runs that are not playing, by column. A test records them from those runs. */
  readonly recorded: readonly string[];
}

export interface OutcomeAnswer {
  readonly label: Localized;
  readonly fact: Fact;
  readonly isBad?: true;
}

/** The rows that a scene shows in place of its picture. An aside has no index, and tells of what the picture shows. */
export const outcomeRowsIn = (staging: Staging | undefined, index: number | null | undefined): OutcomeRow[] =>
  staging?.outcomes?.rows.filter(({ fromScene }) => fromScene <= (index ?? -1)) ?? [];

export interface StoryScene {
  readonly when: SceneTime;
  readonly title: Localized;
  readonly text: Localized;
  /** `caption` is a one-sentence summary, shown instead of `text`. `note` is a speaker note. */
  readonly caption?: Localized;
  readonly note?: Localized;
  /** The claims that the scene's text makes about the run. The scene is shown only while they all hold. */
  readonly claims: readonly SceneClaim[];
  /** The moment that the text describes, where time stops. Default: when the last `eventually` claim comes true. */
  readonly still?: SceneTime;
  /** After the still, the picture does not slow down for calls and hops, which would only delay the next scene. */
  readonly hurriesOn?: true;
  /** `servers` stands for the picture, or for the close-up of a lock that has none. See `in-picture.ts`. */
  readonly show: "lock" | "servers" | "stack";
  /** The incident's figure takes the stage. The plot needs `figure`. An aside goes back to what `show` names. */
  readonly isFigure?: true;
  /**
   * The parts of the picture that the story has yet to introduce.
   * - `lock` and `keys`: the clients and the store of the unfolded picture.
   * - `logs`, `indexes` and the tally's `majority`: in Raft's own picture.
   * - `details`: keys, leases, revisions, terms and the numbered steps. A lock on etcd that protects the counter then
   *   has the tour's picture, which can hide its `servers` and their `logs` too.
   */
  readonly hides?: readonly ("lock" | "keys" | "logs" | "indexes" | "majority" | "details" | "servers")[];
  /**
   * What the text names in Raft's own picture, and the picture therefore spells out.
   * - `timeouts`: each follower has the length of its election timeout.
   * - `heartbeats`: they carry their name.
   * - `appends`: they carry their name, and the entries that a follower compares are marked.
   */
  readonly names?: readonly ("timeouts" | "heartbeats" | "appends")[];
  /** The stack gives every write its time and its trail, also a lease's grant. */
  readonly showsEveryWrite?: true;
  /** The scene is about the clients, so the picture folds or dims Raft, draws no trail, and names the clients' calls. */
  readonly dimsRaft?: true;
  /** `clients` folds the picture. `logs` unfolds it, and leaves only the lanes in a low frame. */
  readonly focus?: "clients" | "logs";
  /** The member whose store the picture shows. Default: one with the newest. */
  readonly storeOf?: ProcessId;
  /** The part of the lock's record that the text is about, which the close-up highlights. */
  readonly field?: RecordField;
  /** The decisive spans, which play in slow motion. */
  readonly pace?: readonly SlowMotion[];
  /** Makes the scene the start of a chapter that the user can choose. The chapter ends before the next such scene. */
  readonly chapter?: ChapterStart;
  /** On a chapter's first scene: the name of the branch (in `branches` or `reruns`) that the chapter plays. */
  readonly branch?: string;
  /** In seconds. On a chapter's last scene: how far the run plays after a reader's action, and a link can reach. */
  readonly until?: number;
  readonly turn?: UserTurn;
  /** Asked on the still of the scene before this one, which must be in the same chapter. */
  readonly ask?: Prediction;
  /** Set in a user's own story, where a scene describes one moment: its still frame. */
  readonly moment?: SceneMoment;
}

export type Edge = "start" | "end";

/** An unnumbered scene that shows the story's title. */
export interface EdgeScene extends Pick<StoryScene, "show" | "isFigure" | "focus" | "hurriesOn" | "pace"> {
  /** In seconds. */
  readonly at: number;
  readonly moment: SceneMoment;
}

/** What a scene asks of the picture. */
export type PictureHints = Pick<
  StoryScene,
  "isFigure" | "hides" | "names" | "showsEveryWrite" | "dimsRaft" | "focus" | "storeOf" | "field"
>;

export interface SceneMoment {
  /** A person wrote the text. It is shown as theirs, and exactly as they typed it. */
  readonly isAuthored: boolean;
  /** The part of the stage to point at; see `highlightsOf`. */
  readonly highlight?: string;
}

export interface ChapterStart {
  readonly label: Localized;
  readonly topic: Localized;
  readonly heading: Localized;
  /** The outcome that the heading states. See `StoryScript.titleClaims`. */
  readonly headingClaims: readonly SceneClaim[];
}

export interface SlowMotion {
  /** Default: the start of the scene. */
  readonly from?: SceneTime;
  readonly to: SceneTime;
  /** The playback time that the span takes. */
  readonly seconds: number;
}

/** A question about what the run will do in a scene. */
export interface Prediction {
  readonly question: Localized;
  /** Two or three. */
  readonly choices: readonly PredictionChoice[];
}

export interface PredictionChoice {
  readonly label: Localized;
  /** The choice is right if this holds at the scene's still. */
  readonly fact: Fact;
  /** One sentence that explains this outcome. A reader's fault may lead to a choice without one, and nothing is asked. */
  readonly why?: Localized;
}

/** A point at which the user is asked to act. Any actions that lead to the outcome solve the turn. */
export interface UserTurn {
  /** The action has taken effect, and the script continues. */
  readonly until: Fact;
  /** The outcome that the scene asks for, if that comes later. Default: `until`. */
  readonly goal?: Fact;
  readonly hint: Localized;
  /** The action that "Show me" takes: a fault applied to the leader, or an explicit command. */
  readonly solve: "crash" | "pause" | "cut-off" | Command;
}

export type ScriptedStory = Story & { readonly script: StoryScript };

/** The fields that decide a replay, without those that a story adds. */
export function barePlot(plot: Plot): Plot {
  const { spec, startsAt, steps, endsAt, isDetailed, hasStack, unlistedWrites, sampling, figure, recorded } = plot;
  return { spec, startsAt, steps, endsAt, isDetailed, hasStack, unlistedWrites, sampling, figure, recorded };
}

export function plotOf(story: Story, branch = ""): Plot {
  return story.reruns?.[branch] ?? barePlot({ ...story, steps: story.branches[branch] ?? story.steps });
}
