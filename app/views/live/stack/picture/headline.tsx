/** What is true now in one line. Under it stand the steps of the cause that the picture shows, or else one sentence. */
import { type ReactNode, useEffect } from "react";
import type { Question } from "../../../../../engine/explain.ts";
import type { LogEntryView } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { isMoving, isStepping, politenessOf } from "../../../../playback/store/selectors.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { useStepNote } from "../../debugger/step-note.ts";
import { useStopWhenOver } from "../../lock/headline.tsx";
import { type Chain, isAtLastStage } from "../../../stage/stack/chain.ts";
import { STACK_MESSAGES } from "../../../stage/stack/messages.ts";
import { flag, rem } from "../../../stage/stack/picture/style.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { shownHeads } from "../../../stage/stack/shown-head.ts";
import { Steps } from "../../../stage/stack/steps.tsx";
import { useSuggestion } from "../../../why-button/suggestion.tsx";
import { WhyButton } from "../../../why-button/why-button.tsx";
import { useStepText } from "../stepping.tsx";
import type { LayerProps } from "../use-layers.ts";
import { type HeadFacts, type HeadText, headText } from "./head-text.ts";
import { headlineFace } from "./headline-face.ts";
import css from "./headline.module.css";
import { LIVE_MESSAGES } from "./messages.ts";
import type { Measures } from "./measures.ts";
import { noteIn } from "./use-cause.ts";

export interface Aside {
  /** It is hidden while the headline needs the room. */
  readonly width: number;
  /** It has two lines, so it reaches down beside the steps. */
  readonly isTall?: boolean;
  readonly content: ReactNode;
}

export interface HeadlineProps extends HeadFacts {
  readonly layers: LayerProps;
  readonly measures: Measures;
  readonly width: number;
  readonly aside: Aside | null;
  readonly canAct: boolean;
}

/** A request that is stuck before it has an entry is explained by what has happened to the member that it went to. */
function questionOf(
  entry: LogEntryView | undefined,
  holder: string | undefined,
  stuck: Chain | undefined,
): Question | null {
  if (entry && holder) return { about: "entry", id: holder, index: entry.index };
  const member = stuck?.legs[0]?.to;
  return member === undefined ? null : { about: "process", id: member };
}

function useShownHead({ layers, chain }: HeadFacts, { title, detail, stages = [] }: HeadText): void {
  const player = usePlayer();
  const { lang } = useLanguage();
  const showsEveryWrite = useRunState(isStepping);
  const { at } = layers.view;
  useEffect(() => {
    shownHeads.set(player, { title, detail, steps: stages, at, lang, hasChain: chain !== null, showsEveryWrite });
    return () => void shownHeads.delete(player);
  });
}

export function PictureHeadline(props: HeadlineProps) {
  const { layers, measures, width, aside: offered, canAct } = props;
  const language = useLanguage();
  const ruler = useRuler();
  const player = usePlayer();
  const lastNote = useStepNote();
  const note = useRunState((state) => noteIn(state, lastNote));
  const remark = useStepText();
  const politeness = useRunState(politenessOf);
  const isPaused = useRunState((state) => !isMoving(state));
  const { hidesRaft } = layers.system;
  const suggested = useSuggestion();
  const suggestion = hidesRaft && suggested?.question.about === "refused-vote" ? undefined : suggested;
  useStopWhenOver();
  const { view, model } = layers;
  const said = headText(props, note, language);
  const shown = remark === undefined ? said : { title: said.title, detail: remark, isAlarm: said.isAlarm ?? false };
  useShownHead(props, shown);
  const { title, detail, stages, chain, entry, isAlarm, isReason = false }: HeadText = shown;
  const { stopFollowing } = LIVE_MESSAGES[language.lang];
  const { nextStage } = STACK_MESSAGES[language.lang];
  const { title: titleSize, line: size } = measures;

  const isFollowing = model.followed !== null && canAct;
  const hasNext =
    canAct && entry !== undefined && !isAtLastStage(entry) && (isPaused || model.followed?.id === entry.id);
  const face = headlineFace(ruler, shown, {
    measures: offered?.isTall ? { ...measures, hasTallAside: true } : measures,
    width,
    actions: [canAct && "Why?", hasNext && nextStage, isFollowing && stopFollowing].flatMap((label) => label || []),
    suggestion: suggestion?.label ?? "",
    asideWidth: offered?.width ?? null,
  });
  const holder = entry && view.memberIds.find((id) => cellAt(view.logs.get(id), entry.index)?.term === entry.term);
  // Beside the steps of a read, "Why?" would seem to ask about that read.
  const fallback = chain?.kind === "read" ? undefined : suggestion?.question;
  const question = (hidesRaft ? null : questionOf(entry, holder, isReason ? chain : undefined)) ?? fallback;
  const step = (one: LogEntryView): void => {
    // A newer entry may be proposed on the way, and must not take this one's place.
    focusOn(player, { followed: { kind: "entry", id: one.id } });
    void player.step(`stage:${one.id}`);
  };
  return (
    <div
      className={css["headline"]}
      style={{ height: rem(measures.head) }}
      data-alarm={flag(isAlarm)}
      data-own-row={flag(face.hasActionRow)}
      data-reason={flag(isReason)}
    >
      <div role="status" aria-live={politeness}>
        <h2
          style={{
            fontSize: rem(face.title.type.size),
            maxWidth: rem(face.title.room),
            "--size": rem(titleSize),
          }}
          title={title}
          data-wraps={flag(face.title.lines > 1)}
        >
          {title}
        </h2>{" "}
        <p
          className={stages && !isReason ? "sr-only" : undefined}
          style={{ fontSize: rem(face.detail.type.size) }}
          title={detail}
        >
          {detail}
        </p>
      </div>
      {face.steps && (
        <div className={css["steps"]}>
          <Steps
            kind={chain?.kind ?? "write"}
            label={chain || !entry ? undefined : STACK_MESSAGES[language.lang].entry(entry.index)}
            face={face.steps}
          />
        </div>
      )}
      {canAct && (
        <span
          className={css["actions"]}
          style={{ fontSize: rem(detail === "" && !stages ? size : Math.min(15, size)) }}
        >
          {question && (
            <WhyButton question={question}>{detail === "" && !stages ? suggestion?.label : undefined}</WhyButton>
          )}
          {hasNext && (
            <button type="button" onClick={() => step(entry)}>
              {nextStage}
            </button>
          )}
          {isFollowing && (
            <button type="button" aria-keyshortcuts="Escape" onClick={() => focusOn(player, { followed: undefined })}>
              {stopFollowing}
            </button>
          )}
        </span>
      )}
      {offered && (
        <div className={face.aside ? css["aside"] : "sr-only"} data-row={face.aside}>
          {offered.content}
        </div>
      )}
    </div>
  );
}
