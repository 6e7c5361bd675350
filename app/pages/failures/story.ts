/** Turns a run of the search into a story, with captions that lead from the fault to the failure. */
import { type Annotation, ANNOTATION_LIMITS, type Caption } from "../../../engine/api/annotate.ts";
import { narrate } from "../../../engine/api/narrator.ts";
import { clientName, type Micros, MS, type ProcessId, SECOND } from "../../../engine/index.ts";
import type { LabFailure, LabTrialRun } from "../../../engine/api/fault-search.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize } from "../../i18n/messages.ts";
import type { SharedRecording } from "../../playback/outgoing.ts";
import { LOCK_MESSAGES } from "../../views/stage/lock/messages.ts";
import { labOf, neighbourIn } from "../../views/report/causes.ts";
import { describeRun, faultClause, shownUntil, systemOf } from "../../views/report/describe.ts";
import { faultTitle } from "../../views/report/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import { RUN_MESSAGES } from "../../views/report/run-messages.ts";

interface Moment extends Omit<Caption, "at"> {
  readonly at: Micros;
}

/** The most captions that are neither the start, a fault nor the outcome. The latest ones are kept. */
const STEPS_MAX = 6;
/** A replay has about 3,000 frames, so a caption waits for this fraction of the story until a frame shows its event. */
const FRAME = 1 / 2_500;

export function storyOf(run: LabTrialRun, failure: LabFailure | undefined, title: string, lang: Lang): SharedRecording {
  const startsAt = labOf(run).warmUp;
  const end = shownUntil(run, failure) - startsAt;
  const frame = Math.ceil((end * FRAME) / MS) * MS;
  let before = -1;
  const captions = momentsOf(run, failure, lang).map(({ at, ...caption }): Caption => {
    before = Math.max(before + 1, at - startsAt + frame);
    return { ...caption, at: before / SECOND };
  });
  const story: Annotation = { title, origin: startsAt / SECOND, end: end / SECOND, captions };
  return { ...run.recording, view: {}, story };
}

function momentsOf(run: LabTrialRun, failure: LabFailure | undefined, lang: Lang): readonly Moment[] {
  const { sentence, starts, setup, passed, threw } = RUN_MESSAGES[lang];
  const { account, injected } = run;
  const endsAt = failure?.at ?? shownUntil(run, failure) - SECOND;
  const system = LOCK_MESSAGES[lang].systems[systemOf(run)].name;
  const [search, lab] = [SEARCH_MESSAGES[lang], labOf(run)];
  const faults = injected
    .filter(({ at }) => at <= endsAt)
    .map(
      (one): Moment => ({
        at: one.at,
        heading: sentence([faultTitle(search, lab, one.fault.kind)]),
        text: sentence([faultClause(run, one, lang)]),
        highlight: one.fault.target === "leader" ? one.targets[0] : clientName(one.fault.client),
      }),
    );
  const clients = failure === undefined ? account.clients.map(({ id }) => id) : [failure.client, failure.other];
  const steps = stepsOf(run, [...clients, ...injected.map(({ fault }) => fault.client)], lang)
    .filter(({ at }) => at < endsAt)
    .toSorted((a, b) => a.at - b.at)
    .slice(-STEPS_MAX);
  const thrower = run.troubles.find(({ ending }) => ending === "threw")?.client;
  const outcome: Moment = {
    at: endsAt,
    heading: sentence([failure ? search.outcomes[failure.kind] : thrower ? threw(clientName(thrower)) : passed]),
    ...(failure && {
      text: describeRun(run, failure, lang).join(LOCK_MESSAGES[lang].space).slice(0, ANNOTATION_LIMITS.text),
      highlight: failure.cause === "lost-increment" ? "file" : clientName(failure.client),
    }),
  };
  return [
    { at: lab.warmUp, heading: sentence([starts]), text: setup(account.clients.length, system) },
    ...[...steps, ...faults, ...neighbourMoments(run, failure, lang).filter(({ at }) => at < endsAt)].toSorted(
      (a, b) => a.at - b.at,
    ),
    outcome,
  ];
}

/** The hold of a lock with a similar name. It is not in the account's events, because it is another lock. */
function neighbourMoments(run: LabTrialRun, failure: LabFailure | undefined, lang: Lang): Moment[] {
  const { sentence, neighbour: words } = RUN_MESSAGES[lang];
  const neighbour = neighbourIn(run);
  const span = run.account.spans.find(({ kind }) => kind === "other-lock");
  if (neighbour === undefined || span === undefined) return [];
  const [highlight, { lock }] = [clientName(neighbour.client), neighbour];
  const text = failure?.cause === "not-first" ? words.isListed(labOf(run).lock, lock) : undefined;
  return [
    { at: span.from, heading: sentence([words.takes(highlight, lock)]), text, highlight },
    ...(span.to === null ? [] : [{ at: span.to, heading: sentence([words.releases(highlight, lock)]), highlight }]),
  ];
}

/** The account's events, as far as they concern these clients. The injected faults have captions of their own. */
function stepsOf({ account }: LabTrialRun, clients: readonly (ProcessId | null)[], lang: Lang): readonly Moment[] {
  return account.events.flatMap((event) => {
    const { title, text, rank } =
      (event.means !== "harm" && clients.includes(event.process) && narrate(event, account)) || {};
    if (title === undefined || rank === undefined) return [];
    return {
      at: event.at,
      heading: localize(title, lang),
      text: text && localize(text, lang),
      highlight: clientName(event.process ?? ""),
    };
  });
}
