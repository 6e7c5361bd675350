import { type ReactNode, useState } from "react";
import { type Candidacy, majority, type MemberState, type Micros } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { labelOf, type Labels } from "../../../shared/link/labels.ts";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";
import css from "./tally.module.css";
import {
  blamesCheckQuorum,
  type Elections,
  explainIgnoredElection,
  explainLateVotes,
  isLate,
} from "../../stage/raft/tally-causes.ts";
import {
  explainGrants,
  explainVotes,
  isInVain,
  latestElection,
  named,
  resultText,
  slotsOf,
  type Traffic,
} from "../../stage/raft/tally.ts";

const SIGNS = {
  self: "✓",
  granted: "✓",
  saving: "…",
  "in-flight": "…",
  unasked: "",
  denied: "✕",
  ignored: "",
  "no-reply": "",
} as const;
/** With more voters than this, the slots are too narrow for captions. */
const CAPTIONED_MAX = 5;

/** The votes of the latest election. It stays on screen until the next one starts. */
export function TallyCard({
  elections,
  view,
  members,
  now,
  isCompact = false,
  labels,
  explainsGrants = false,
  offer,
}: {
  readonly labels?: Labels | undefined;
  readonly explainsGrants?: boolean;
  /** Shown while the card says that CheckQuorum made a voter ignore a request. */
  readonly offer?: ReactNode;
  /** It fills a box of the picture, and scrolls if the reasons are longer than that. */
  readonly isCompact?: boolean;
  readonly elections: Elections;
  readonly view: Traffic;
  readonly members: readonly MemberState[];
  /** Of several rivals, the one that gets an answer or wins at this instant is shown. */
  readonly now?: Micros;
}) {
  const language = useLanguage();
  const messages = useMessages(RAFT_MESSAGES);
  const [chosen, setChosen] = useState<number | null>(null);
  const { candidacies } = elections;
  const rivals = latestElection(candidacies);
  const isNews = ({ outcome, to, votes }: Candidacy): boolean =>
    (outcome === "won" && to === now) || Object.values(votes).some(({ at }) => at === now);
  const shown = rivals.find(({ id }) => id === chosen) ?? rivals.find(isNews) ?? rivals[0];
  const hopeless = candidacies.findLast((one) => one.outcome === "open" && isInVain(one, candidacies));
  return (
    <section
      className={css["tally"]}
      aria-label={messages.votes}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Many reasons make it scroll.
      tabIndex={isCompact ? 0 : undefined}
      data-outcome={shown?.outcome}
      data-compact={isCompact ? "" : undefined}
    >
      <div>
        {shown === undefined && <p>{messages.noElection}</p>}
        {shown?.halves.map((_, half) => (
          <Half
            key={half}
            candidacy={shown}
            half={half}
            view={view}
            labels={labels}
            member={members.find(({ id }) => id === shown.candidate)}
          />
        ))}
        {shown && blamesCheckQuorum(shown, elections) && offer}
      </div>
      <div>
        {shown &&
          [
            explainLateVotes(language.lang, shown, elections),
            explainsGrants && explainGrants(language, shown, labels),
            ...explainVotes(language, shown, view, labels, !isLate(shown, elections)),
            explainIgnoredElection(language.lang, shown, elections),
          ].map((sentence) => sentence && <p key={sentence}>{sentence}</p>)}
        {hopeless && <p>{messages.inVain(hopeless.candidate)}</p>}
        {rivals.length < 2 ? null : (
          <div className={css["rivals"]}>
            {messages.rivals}
            {rivals
              .toSorted((a, b) => a.id - b.id)
              .map(({ id, candidate }) => (
                <button key={id} type="button" aria-pressed={id === shown?.id} onClick={() => setChosen(id)}>
                  {candidate}
                </button>
              ))}
          </div>
        )}
      </div>
    </section>
  );
}

interface HalfProps {
  readonly candidacy: Candidacy;
  /** The index of the voter set. Only a joint configuration has a second one. */
  readonly half: number;
  readonly view: Traffic;
  readonly member: MemberState | undefined;
  readonly labels: Labels | undefined;
}

function Half({ candidacy, half, view, member, labels }: HalfProps) {
  const messages = useMessages(RAFT_MESSAGES);
  const { candidate, term, pre, halves } = candidacy;
  const slots = slotsOf(candidacy, halves[half] ?? [], view);
  const needed = majority(slots.length);
  const granted = slots.filter(({ state }) => state === "self" || state === "granted").length;
  const result = resultText(candidacy, half, useLang(), member);
  const isCaptioned = slots.length <= CAPTIONED_MAX && halves.length === 1;
  return (
    <>
      <header>
        {half === 0 ? <h3>{messages.votesFor(named(labels, candidate), term, pre)}</h3> : null}
        <span>
          {halves.length > 1 ? messages.halves[half] : null} <b>{messages.count(granted, slots.length)}</b> · {result}
        </span>
      </header>
      <ul>
        {slots.map(({ id, state }, i) => (
          <li
            key={id}
            data-state={state}
            data-majority={i === needed - 1 ? "" : undefined}
            title={messages.slot[state]}
          >
            <b>
              <span aria-hidden>{SIGNS[state]}</span>
              {id}
            </b>{" "}
            {labelOf(labels, id) && (
              <span className={css["label"]} title={labelOf(labels, id)}>
                {labelOf(labels, id)}
              </span>
            )}
            <span className={isCaptioned ? undefined : "sr-only"}>{messages.slot[state]}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
