/** The picture's headline: its words, and the questions and actions that go with its cause. */
import { useEffect } from "react";
import type { Question } from "../../../../../engine/api/explain.ts";
import type { LogEntryView } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { isMoving, isStepping } from "../../../../playback/store/selectors.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { useStepNote } from "../../debugger/step-note.ts";
import { useStopWhenOver } from "../../lock/use-stop-when-over.ts";
import { type Chain, isAtLastStage } from "../../../picture/model/chain.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { shownHeads } from "../../../picture/shown-head.ts";
import { useSuggestion } from "../../../why-button/suggestion.tsx";
import { useStepText } from "../stepping.tsx";
import type { LayerProps } from "../use-layers.ts";
import { type HeadFacts, type HeadText, headText } from "./head-text.ts";
import { type FrameProps, type HeadAction, HeadlineRow } from "./headline-row.tsx";
import { LIVE_MESSAGES } from "./messages.ts";
import { noteIn } from "./use-cause.ts";

export interface HeadlineProps extends HeadFacts, FrameProps {
  readonly layers: LayerProps;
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
  const { layers, measures, width, aside, canAct } = props;
  const language = useLanguage();
  const player = usePlayer();
  const lastNote = useStepNote();
  const note = useRunState((state) => noteIn(state, lastNote));
  const remark = useStepText();
  const isPaused = useRunState((state) => !isMoving(state));
  const { hidesRaft } = layers.system;
  const suggested = useSuggestion(layers.view.topology);
  const suggestion = hidesRaft && suggested?.question.about === "refused-vote" ? undefined : suggested;
  useStopWhenOver();
  const { view, model } = layers;
  const said = headText(props, note, language);
  const shown = remark === undefined ? said : { title: said.title, detail: remark, isAlarm: said.isAlarm ?? false };
  useShownHead(props, shown);
  const { chain, entry, isReason = false }: HeadText = shown;
  const holder = entry && view.memberIds.find((id) => cellAt(view.logs.get(id), entry.index)?.term === entry.term);
  // Beside the steps of a read, "Why?" would seem to ask about that read.
  const fallback = chain?.kind === "read" ? undefined : suggestion?.question;
  const question = (hidesRaft ? null : questionOf(entry, holder, isReason ? chain : undefined)) ?? fallback;

  const actions: HeadAction[] = [];
  if (entry !== undefined && !isAtLastStage(entry) && (isPaused || model.followed?.id === entry.id))
    actions.push({
      children: STACK_MESSAGES[language.lang].nextStage,
      onClick() {
        // A newer entry may be proposed on the way, and must not take this one's place.
        focusOn(player, { followed: { kind: "entry", id: entry.id } });
        void player.step(`stage:${entry.id}`);
      },
    });
  if (model.followed !== null)
    actions.push({
      children: LIVE_MESSAGES[language.lang].stopFollowing,
      "aria-keyshortcuts": "Escape",
      onClick: () => focusOn(player, { followed: undefined }),
    });
  return (
    <HeadlineRow
      {...{ measures, width, aside, canAct, question, actions }}
      text={shown}
      suggestion={suggestion?.label}
    />
  );
}
