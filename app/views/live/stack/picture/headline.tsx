/** What is true now in one line. Under it stand the steps of the cause that the picture shows, or else one sentence. */
import type { ReactNode } from "react";
import type { EntryView } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { focusOn } from "../../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { isMoving, politenessOf } from "../../../../playback/store/selectors.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { type StepNote, useStepNote } from "../../debugger/step-note.ts";
import { useStopWhenOver } from "../../lock/headline.tsx";
import type { Headline } from "../../../stage/headline/rule.ts";
import { stated } from "../../../stage/headline/stated.ts";
import { type Chain, currentStep } from "../../../stage/stack/chain.ts";
import { STACK_MESSAGES } from "../../../stage/stack/messages.ts";
import type { Incident } from "../../../stage/stack/picture/incident.ts";
import { flag, rem } from "../../../stage/stack/picture/style.ts";
import { sized, widthOf } from "../../../stage/stack/picture/text-fit.ts";
import { Steps } from "../../../stage/stack/steps.tsx";
import { useSuggestion } from "../../../why-button/suggestion.tsx";
import { WhyButton } from "../../../why-button/why-button.tsx";
import { isAtLastStage } from "../log-facts.ts";
import { useStepText } from "../stepping.tsx";
import type { LayerProps } from "../use-layers.ts";
import { type FollowedText, followedText } from "./followed-text.ts";
import css from "./headline.module.css";
import { LIVE_MESSAGES } from "./messages.ts";
import type { Measures } from "./measures.ts";
import { stepNews } from "./step-news.ts";
import { noteIn } from "./use-cause.ts";

export interface Aside {
  /** It is hidden while the headline needs the room. */
  readonly width: number;
  readonly content: ReactNode;
}

export interface HeadlineProps {
  readonly layers: LayerProps;
  readonly chain: Chain | null;
  /** Its rows take the place of a chain's steps. */
  readonly incident: Incident | null;
  /** What the rules say about this moment. */
  readonly headline: Headline;
  readonly measures: Measures;
  readonly width: number;
  readonly aside: Aside | null;
  readonly canAct: boolean;
}

interface Text extends FollowedText {
  readonly isAlarm?: boolean;
}

const TITLE_MIN = 15;

/** An alarm comes first, then what the user follows, then what the last step did, and then the state of things. */
function textOf({ layers, chain, headline }: HeadlineProps, note: StepNote | null, language: Language): Text {
  const { view, etcd, model } = layers;
  const { topic } = headline;
  const { title, detail } = stated(headline, language.lang);
  const news = note?.kind === "done" ? stepNews(note.before, view, note.client, language.lang) : null;
  const steps = { ...(chain && { stages: model.steps }), ...(chain?.entry && { entry: chain.entry }) };
  if (topic === "saved") return { title, detail };
  if (topic === "alarm") return { title, detail: news?.did ?? detail, isAlarm: true, ...(!news && steps) };
  const followed = followedText(view, etcd, model, language);
  if (followed !== null) return followed;
  const isAlarm = topic === "lock" && model.cards.some(({ card }) => card.isTrue === false);
  if (news === null) return { title, isAlarm, detail, ...steps };
  const said = {
    title: news.did + LIVE_MESSAGES[language.lang].step.next,
    detail: news.remark ?? (chain && currentStep(chain)?.state === "failed" ? headline.detail : title),
  };
  return news.remark === null ? { ...said, ...steps } : said;
}

function stepsOf({ rows }: Incident): NonNullable<Text["stages"]> {
  return rows.map(({ step, fate }) => ({ state: fate === "stale" ? "failed" : "done", text: step }));
}

/** A title may shrink to this part of its size for what stands at its right. */
const TITLE_SHARE_MIN = 0.8;
/** With this much room, the usual titles fit, and a longer one keeps its size. */
const TITLE_ROOM_AMPLE = 640;

/** The row beside which the aside has room, if any. */
function asideRow(room: number, title: number, line: number, { hasTallAside }: Measures): "title" | "line" | null {
  const least = title * (room < TITLE_ROOM_AMPLE || !hasTallAside ? TITLE_SHARE_MIN : 1);
  if (hasTallAside) return Math.max(least, line) <= room ? "title" : null;
  return least <= room ? "title" : line <= room ? "line" : null;
}

export function PictureHeadline(props: HeadlineProps) {
  const { layers, chain, incident, measures, width, aside: offered, canAct } = props;
  const language = useLanguage();
  const player = usePlayer();
  const lastNote = useStepNote();
  const note = useRunState((state) => noteIn(state, lastNote));
  const remark = useStepText();
  const politeness = useRunState(politenessOf);
  const isPaused = useRunState((state) => !isMoving(state));
  const suggestion = useSuggestion();
  useStopWhenOver();
  const { view, model } = layers;
  const said = textOf(props, note, language);
  const own = incident === null || model.followed !== null ? said : { ...said, stages: stepsOf(incident) };
  const { title, detail, stages, entry, isAlarm } =
    remark === undefined ? own : { ...own, detail: remark, stages: undefined };
  const { stopFollowing } = LIVE_MESSAGES[language.lang];
  const { nextStage } = STACK_MESSAGES[language.lang];
  const { title: titleSize, line: size, lines } = measures;
  const titleType = { size: titleSize, isBold: true };

  const isFollowing = model.followed !== null && canAct;
  const hasNext =
    canAct && entry !== undefined && !isAtLastStage(entry) && (isPaused || model.followed?.id === entry.id);
  const actions = [canAct && "Why? ", hasNext && nextStage, isFollowing && stopFollowing].filter(Boolean);
  const actionsWidth = widthOf(actions.join("  "), { size: 15 }) + 14 * actions.length;
  const stepsWidth = (stages ?? []).reduce((sum, { text }) => sum + widthOf(text, { size }) + 3.2 * size, 2 * size);
  const hasAllWords = actionsWidth + stepsWidth <= width;
  const briefWidth = Math.max(0, ...(stages ?? []).map(({ text }) => widthOf(text, { size, isBold: true }))) + 9 * size;
  const textWidth = widthOf(detail || (suggestion?.label ?? ""), { size });
  const lineWidth = actionsWidth + (stages ? (hasAllWords ? stepsWidth : briefWidth) : textWidth);
  const aside = offered && asideRow(width - offered.width - 16, widthOf(title, titleType), lineWidth, measures);
  const titleRoom = aside === "title" ? width - (offered?.width ?? 0) - 16 : width;
  const holder = entry && view.memberIds.find((id) => cellAt(view.logs.get(id), entry.index)?.term === entry.term);
  const question =
    entry && holder ? ({ about: "entry", id: holder, index: entry.index } as const) : suggestion?.question;
  // A long title on a phone takes one of the lines under it.
  const titleLines = lines > 2 && widthOf(title, { ...titleType, size: TITLE_MIN }) > width ? 2 : 1;
  const oneLine = sized(detail, { size }, width - actionsWidth);
  const fitsOneLine = widthOf(detail, { size: oneLine }) + actionsWidth <= width;
  const step = (one: EntryView): void => {
    // A newer entry may be proposed on the way, and must not take this one's place.
    focusOn(player, { followed: { kind: "entry", id: one.id } });
    void player.step(`stage:${one.id}`);
  };
  const isChain = chain !== null && stages === model.steps;
  const isStuck = chain !== null && ["stuck", "failed"].includes(currentStep(chain)?.state ?? "");
  return (
    <div
      className={css["headline"]}
      style={{ height: rem(measures.head) }}
      data-alarm={flag(isAlarm)}
      data-own-row={flag(lines > 2 && titleLines === 1 && stages !== undefined)}
    >
      <div role="status" aria-live={politeness}>
        <h2
          style={{
            fontSize: rem(sized(title, titleType, titleRoom * (titleLines > 1 ? 1.7 : 1), 13)),
            maxWidth: rem(titleRoom),
            "--size": rem(titleSize),
          }}
          title={title}
          data-wraps={flag(titleLines > 1)}
        >
          {title}
        </h2>{" "}
        <p
          className={stages ? "sr-only" : undefined}
          style={{ fontSize: rem(fitsOneLine ? oneLine : 13) }}
          title={detail}
        >
          {detail}
        </p>
      </div>
      {stages && (
        <div className={css["steps"]} style={{ fontSize: rem(size) }} title={isStuck ? detail : undefined}>
          <Steps
            kind={isChain ? chain.kind : "write"}
            label={isChain || !entry ? undefined : STACK_MESSAGES[language.lang].entry(entry.index)}
            steps={stages}
            hasAllWords={hasAllWords}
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
        <div className={aside ? css["aside"] : "sr-only"} data-row={aside}>
          {offered.content}
        </div>
      )}
    </div>
  );
}
