/** The headline of every live page: what is true now in one line, and under it a sentence or the steps of a cause. */
import type { ComponentProps, ReactNode } from "react";
import type { Question } from "../../../../../engine/api/explain.ts";
import { useLang } from "../../../../i18n/store.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { flag, rem } from "../../../picture/paint/style.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { Steps } from "../../../picture/paint/steps.tsx";
import { MESSAGES as WHY_MESSAGES } from "../../../why-button/messages.ts";
import { WhyButton } from "../../../why-button/why-button.tsx";
import { Announcements } from "../../announcements/region.tsx";
import type { HeadText } from "./head-text.ts";
import { headlineFace } from "./headline-face.ts";
import css from "./headline.module.css";
import type { Measures } from "./measures.ts";

export interface Aside {
  /** It is hidden while the headline needs the room. */
  readonly width: number;
  /** It has two lines, so it reaches down beside the steps. */
  readonly isTall?: boolean;
  readonly content: ReactNode;
}

/** What the frame decides about a view. */
export interface FrameProps {
  readonly measures: Measures;
  readonly width: number;
  readonly aside: Aside | null;
  readonly canAct: boolean;
}

export type HeadAction = ComponentProps<"button"> & { readonly children: string };

interface Props extends FrameProps {
  readonly text: HeadText;
  readonly question: Question | undefined;
  /** The question in words. It stands in the second line if that is empty. */
  readonly suggestion: string | null | undefined;
  /** The buttons after "Why?". */
  readonly actions?: readonly HeadAction[];
}

export function HeadlineRow({ text, question, suggestion, actions = [], ...frame }: Props) {
  const { measures, width, aside: offered, canAct } = frame;
  const { detail, stages, chain, entry, isAlarm, isReason = false } = text;
  const { title: titleSize, line: size } = measures;
  const lang = useLang();
  const face = headlineFace(useRuler(), text, {
    measures: offered?.isTall ? { ...measures, hasTallAside: true } : measures,
    width,
    actions: canAct ? [WHY_MESSAGES[lang].why, ...actions.map(({ children }) => children)] : [],
    suggestion: suggestion ?? "",
    asideWidth: offered?.width ?? null,
  });
  const isLineEmpty = detail === "" && !stages;
  return (
    <div
      className={css["headline"]}
      style={{ height: rem(measures.head) }}
      data-alarm={flag(isAlarm)}
      data-own-row={flag(face.hasActionRow)}
      data-reason={flag(isReason)}
    >
      <div data-headline="">
        <h2
          style={{ fontSize: rem(face.title.type.size), maxWidth: rem(face.title.room), "--size": rem(titleSize) }}
          title={face.title.text}
          data-wraps={flag(face.title.lines > 1)}
        >
          {face.title.text}
        </h2>{" "}
        <p
          className={stages && !isReason ? "sr-only" : undefined}
          style={{ fontSize: rem(face.detail.type.size) }}
          title={detail}
        >
          {detail}
        </p>
      </div>
      <Announcements headline={text} />
      {face.steps && (
        <div className={css["steps"]}>
          <Steps
            kind={chain?.kind ?? "write"}
            label={chain || !entry ? undefined : STACK_MESSAGES[lang].entry(entry.index)}
            face={face.steps}
          />
        </div>
      )}
      {canAct && (
        <span className={css["actions"]} style={{ fontSize: rem(isLineEmpty ? size : Math.min(15, size)) }}>
          {question && <WhyButton question={question}>{isLineEmpty ? suggestion : undefined}</WhyButton>}
          {actions.map((action) => (
            <button key={action.children} type="button" {...action} />
          ))}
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
