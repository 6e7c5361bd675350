/** The fault budget, and the actions that spend it. */
import { useEffect, useRef, useState } from "react";
import {
  type Action,
  actionsOf,
  type BreakChallenge,
  costOf,
  isUsualAction,
  type Offer,
  offerOf,
} from "../../../../engine/api/challenge.ts";
import { type ProcessId, processName } from "../../../../engine/index.ts";
import type { Replay } from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { localize } from "../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { ChallengeMark } from "../../../shared/ui/challenge-mark.tsx";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import { formatInstant } from "../../../views/stage/words/strings.ts";
import type { ServerClick } from "../../../views/story/stage/server-click.ts";
import css from "./board.module.css";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import { useChallenge, useChallengeValue } from "./use.ts";

const verbOf = ({ label, do: name }: Action, lang: Lang): string =>
  label ? localize(label, lang) : isUsualAction(name) ? CHALLENGE_MESSAGES[lang].verbs[name] : name;

const nameOf = ({ action, on }: Offer, lang: Lang): string =>
  `${verbOf(action, lang)} ${on === undefined ? "" : processName(on)}`.trim();

export function bestKnown(challenge: BreakChallenge): number | undefined {
  const actions = challenge.solution && actionsOf(challenge, challenge.solution);
  return Array.isArray(actions) ? costOf(challenge, actions) : undefined;
}

export function Faults() {
  const [messages, strings] = [useMessages(CHALLENGE_MESSAGES), useStoryStrings()];
  const [{ challenge }, { replay, at: now }] = [useChallenge(), useReplayFrame()];
  const used = replay.userActions.flatMap(({ at, command }) => {
    const offer = at <= now ? offerOf(challenge, command) : undefined;
    return offer ? Array.from({ length: offer.action.cost }, () => ({ at, name: nameOf(offer, strings.lang) })) : [];
  });
  const best = bestKnown(challenge);
  if (challenge.faults === 0) return null;
  return (
    <section className={css["faults"]} aria-label={messages.faults}>
      <h2>
        {messages.faults} <small>{messages.used(used.length, challenge.faults)}</small>{" "}
        {best !== undefined && <small>{messages.best(best)}</small>}
      </h2>
      <ul>
        {used.map(({ name, at }, i) => (
          <li key={i} title={`${name} · ${formatInstant(strings, at, 2)}`}>
            <ChallengeMark kind="break" /> <span>{name}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** An action with several targets first asks for one. `replay` is the run in which it asked. */
interface Question {
  readonly action: Action;
  readonly opener: HTMLElement;
  readonly replay: Replay;
}

interface Asking {
  readonly question: Question | null;
  readonly ask: (question: Question | null) => void;
}

/** The buttons and the stage can both answer the question. */
export function useTargetQuestion(): Asking & { readonly clickOn: ((server: ProcessId) => ServerClick) | null } {
  const [player, lang, messages] = [useChallenge(), useLang(), useMessages(CHALLENGE_MESSAGES)];
  const [asked, ask] = useState<Question | null>(null);
  // Undo and Start again replace the run, which withdraws the question.
  const isOpen = useChallengeValue(({ state, isSolved }) => state.replay === asked?.replay && !isSolved);
  const question = isOpen ? asked : null;
  const clickOn = (action: Action, server: ProcessId): ServerClick => {
    const offer = offersOf(action).find(({ on }) => on === server);
    if (offer === undefined)
      return { label: messages.obstacles.forbidden, run: () => player.objection.setState("forbidden") };
    const run = (): void => {
      if (player.obstacleTo(offer) === null) ask(null);
      void player.dispatch(offer.command);
    };
    return { label: nameOf(offer, lang), run };
  };
  return { question, ask, clickOn: question && ((server) => clickOn(question.action, server)) };
}

const offersOf = (action: Action): Offer[] => action.choices.map((choice) => ({ action, ...choice }));

/** The question of a target covers the actions' buttons, so nothing moves. */
export function Actions({ question, ask }: Asking) {
  const messages = useMessages(CHALLENGE_MESSAGES);
  const lang = useLang();
  const player = useChallenge();
  const { replay, pending } = useReplayFrame();
  const targets = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    if (question === null) return;
    targets.current?.querySelector<HTMLElement>("button:not([aria-disabled=true])")?.focus();
    return () => question.opener.focus();
  }, [question]);
  const closeQuestion = (): void => ask(null);
  const take = ({ command }: Offer): void => {
    closeQuestion();
    void player.dispatch(command);
  };
  return (
    <section className={css["actions"]} aria-label={messages.actions} aria-busy={pending !== null}>
      <h2>{messages.actions}</h2>
      <div inert={question !== null}>
        {player.challenge.actions.map((action) => {
          const offers = offersOf(action);
          const obstacles = offers.map((offer) => player.obstacleTo(offer));
          const only = offers.length === 1 ? offers[0] : undefined;
          const obstacle = obstacles.every(Boolean) && obstacles[0];
          const choose = (opener: HTMLElement): void => {
            player.pause();
            if (only) take(only);
            else ask({ action, opener, replay });
          };
          return (
            <button
              key={action.do}
              type="button"
              aria-disabled={Boolean(obstacle)}
              onClick={({ currentTarget }) => obstacle || choose(currentTarget)}
            >
              <span>{only ? nameOf(only, lang) : `${verbOf(action, lang)}…`}</span>{" "}
              <small>{obstacle ? messages.obstacles[obstacle] : messages.cost(action.cost)}</small>
            </button>
          );
        })}
      </div>
      {question && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape bubbles up from its buttons
        <fieldset
          ref={targets}
          aria-label={verbOf(question.action, lang)}
          onKeyDown={({ key }) => key === "Escape" && closeQuestion()}
        >
          <b aria-hidden>{verbOf(question.action, lang)}…</b>
          {offersOf(question.action).map((offer) => {
            const obstacle = player.obstacleTo(offer);
            return (
              <button
                key={offer.on}
                type="button"
                aria-label={nameOf(offer, lang)}
                aria-disabled={obstacle !== null}
                onClick={() => obstacle ?? take(offer)}
              >
                {processName(offer.on ?? "")}
              </button>
            );
          })}
          <button type="button" onClick={closeQuestion}>
            {messages.cancel}
          </button>
        </fieldset>
      )}
    </section>
  );
}
