/**
 * Decides what a screen reader hears of a live run.
 *
 * An event is one of the run's scenes. Scenes are numbered, so each is announced once, and a second crash is news again
 * although it has the same words. The headline describes a state, and adds only the sentences that have not been heard
 * since the user's last action. A step announces its own event, however small that is.
 */
import { isPartOfSiteEvent } from "../../../../engine/api/narrator.ts";
import { isFault, type Micros, type RunScene, SECOND } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { earliestOf } from "../../../playback/live/lab-run.ts";
import type { RunState } from "../../../playback/store/run-state.ts";
import { isStepping, originOf } from "../../../playback/store/selectors.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { noteText } from "../../picture/headline/note-text.ts";
import type { Headline } from "../../picture/headline/rule.ts";
import { costText } from "../../picture/headline/trouble.ts";
import type { StepNote } from "../debugger/step-note.ts";
import { ANNOUNCEMENT_MESSAGES } from "./messages.ts";
import { hasNumber, sentencesOf } from "./sentences.ts";
import { smallEvent } from "./small-event.ts";

export interface Moment {
  readonly state: RunState;
  /** The view on screen, which may be a little older than the state's. */
  readonly view: Mirror;
  readonly headline: Pick<Headline, "title" | "detail" | "topic">;
  /** The last step of a client in the whole stack. */
  readonly clientStep: StepNote | null;
  /** The last step was the debugger's, which has a live region of its own. */
  readonly isInDebugger: boolean;
}

export interface Heard {
  readonly moment: Moment;
  /** The sentences that are no longer news. */
  readonly sentences: ReadonlySet<string>;
}

export interface Announcement {
  /** Empty if there is nothing new. */
  readonly text: string;
  readonly heard: Heard;
}

/** This covers an election, or the expiry of a lease. */
const CONSEQUENCES_LAST: Micros = 10 * SECOND;
/** A seek or a fast run passes more scenes than anyone could listen to. */
const SCENES_MAX = 8;
/** A terminal's own live region announces its command and its output. */
const IN_TERMINAL: ReadonlySet<string> = new Set(["call-sent", "call-told", "call-told-else", "call-refused"]);

export function announce(heard: Heard | undefined, now: Moment, language: Language): Announcement {
  const isSameRun = heard?.moment.state.spec === now.state.spec;
  // The events that a link replays while it loads are no news.
  const last = isSameRun && heard.moment.state.goal === null ? heard : startOf(now);
  // A client's step is announced when it is over, and a step back into the servers' warm-up is about to be corrected.
  if (now.clientStep?.kind === "running" || now.view.at < earliestOf(now.state)) return { text: "", heard: last };
  const before = last.moment;
  const isFresh = now.state.actionTimes !== before.state.actionTimes || isBefore(now.view, before.view);
  const known = isFresh ? new Set(headlineSentences(before)) : last.sentences;
  const isNew = (sentence: string): boolean => !known.has(sentence);
  const said = stepNews(before, now, isNew, language) ?? runNews(before, now, isNew, language);
  return {
    text: said.join(ANNOUNCEMENT_MESSAGES[language.lang].space),
    heard: { moment: now, sentences: new Set([...known, ...said, ...headlineSentences(now)]) },
  };
}

/** Whether the run has gone back, or been replaced, since something was announced. That may then never happen. */
export function isUndone(announcedIn: RunState, { spec, view, frozen }: RunState): boolean {
  return spec !== announcedIn.spec || isBefore(frozen ?? view, announcedIn.view);
}

/** Whether unannounced events have followed an announcement, or the headline has dropped one of its sentences. */
export function isSuperseded(text: string, then: Moment, now: Moment): boolean {
  if (scenesBetween(then.view, now.view).some(({ at }) => !isAttended(now, at))) return true;
  const [said, current] = [sentencesOf(text, now.view.topology), headlineSentences(now)];
  return headlineSentences(then).some((sentence) => said.includes(sentence) && !current.includes(sentence));
}

/** What a run has done before it is first seen is no news, unless the user has caused it. */
function startOf(moment: Moment): Heard {
  const [firstAction = Infinity] = moment.state.actionTimes;
  const view = { ...moment.view, scenes: moment.view.scenes.filter(({ at }) => at < firstAction) };
  return { moment: { ...moment, view }, sentences: new Set(headlineSentences(moment)) };
}

type IsNew = (sentence: string) => boolean;

/** Null unless the user has taken a step. */
function stepNews(before: Moment, now: Moment, isNew: IsNew, language: Language): string[] | null {
  const { state, view, headline, clientStep } = now;
  if (state.playing) return null;
  const { backAt, timeIs } = ANNOUNCEMENT_MESSAGES[language.lang];
  const isBack = isBefore(view, before.view);
  const time = language.seconds(view.at - originOf(state));
  if (state.lastStep !== before.state.lastStep && !now.isInDebugger) {
    if (isBack) return stepBackNews(before.view, now, backAt(time), language);
    const isViolated = view.violation !== null && before.view.violation === null;
    const event = eventBetween(before.view, view, now, language) ?? timeIs(time);
    return [event, ...(isViolated ? headlineSentences(now) : [])];
  }
  if (clientStep !== null && clientStep !== before.clientStep)
    return [
      ...sentencesOf(headline.title, view.topology),
      ...sentencesOf(headline.detail, view.topology).filter(isNew),
    ];
  return isBack && isStepping(state) ? [backAt(time), ...headlineSentences(now).filter(isNew)] : null;
}

/** A short step names the event that it has undone. A longer one undoes many, so it says where it has arrived. */
function stepBackNews(from: Mirror, now: Moment, arrival: string, language: Language): string[] {
  const { state, view } = now;
  if (state.lastStep?.kind === "event" || state.lastStep?.kind === "message") {
    const event = eventBetween(view, from, now, language);
    return [event === null ? arrival : ANNOUNCEMENT_MESSAGES[language.lang].undone(event)];
  }
  const scene = view.scenes.at(-1);
  return scene?.at === view.at ? [arrival, titleOf(scene, now, language)] : [arrival];
}

function eventBetween(earlier: Mirror, later: Mirror, now: Moment, language: Language): string | null {
  const scenes = scenesBetween(earlier, later);
  // One step may pass a fault and its first effects.
  const scene = scenes.findLast((one) => isFault(one) && !isPartOfSiteEvent(one, accountFor(later))) ?? scenes.at(-1);
  return scene ? titleOf(scene, now, language) : smallEvent(earlier, later, language);
}

function runNews(before: Moment, now: Moment, isNew: IsNew, language: Language): string[] {
  const scenes = scenesBetween(before.view, now.view);
  const events = scenes
    .filter(({ at, what }) => isAttended(now, at) && !IN_TERMINAL.has(what))
    .filter((scene) => !isPartOfSiteEvent(scene, accountFor(now.view)))
    .slice(-SCENES_MAX)
    .map((scene) => titleOf(scene, now, language));
  const added = isAttended(now, now.view.at) ? headlineNews(now, scenes.at(-1)) : [];
  const cost = isAttended(now, now.view.at) ? costNews(before.view, now.view, language) : [];
  return [...new Set([...events, ...added.filter(isNew), ...cost])];
}

/** The cost has numbers that change, so it is announced once, when a stall ends. */
function costNews(earlier: Mirror, later: Mirror, language: Language): string[] {
  const end = [...later.cost.stalls.values()].at(-1)?.to ?? 0;
  const cost = later.etcd !== null && end > earlier.at ? costText(later, language) : null;
  return cost === null ? [] : [cost];
}

/** The part of the headline that says more than the scene that has come with it. */
function headlineNews({ state, view, headline }: Moment, scene: RunScene | undefined): string[] {
  const isAlarm = headline.topic === "alarm";
  // A number is a count or a countdown, which changes too often to be heard.
  const isSteady = (sentence: string): boolean => isAlarm || !hasNumber(sentence, view.topology);
  const title = sentencesOf(headline.title, view.topology);
  const detail = sentencesOf(headline.detail, view.topology).filter(isSteady);
  // A violated invariant has no scene.
  if (isAlarm && view.violation !== null) return [...title, ...detail];
  // The title restates an event, but it gives the consequences of a fault. Who holds the lock has scenes of its own.
  if ((scene && !isFault(scene)) || (headline.topic === "lock" && state.playing)) return detail;
  if (scene) return [...title.filter(isSteady), ...detail];
  // Without its title, a detail would have no subject. In a paused run, a number stands still.
  return !state.playing || title.every(isSteady) ? [...title, ...detail] : [];
}

/** An endless run always has news, so while it plays, only what follows the user's actions is announced. */
function isAttended({ state, view }: Moment, at: Micros): boolean {
  const followsAction = state.actionTimes.some((action) => action <= at && at - action < CONSEQUENCES_LAST);
  return followsAction || !state.playing || view.lab?.isEndless !== true;
}

function isBefore(view: Mirror, other: Mirror): boolean {
  return view.n < other.n || view.at < other.at;
}

function scenesBetween(earlier: Mirror, later: Mirror): RunScene[] {
  const last = earlier.scenes.at(-1)?.n ?? 0;
  return later.scenes.filter(({ n }) => n > last);
}

function titleOf(scene: RunScene, { state }: Moment, language: Language): string {
  return noteText(scene, accountFor(state.furthest), language, state.actionTimes.includes(scene.at)).title;
}

function headlineSentences({ headline, view }: Moment): string[] {
  return [headline.title, headline.detail].flatMap((text) => sentencesOf(text, view.topology));
}
