/** A chain's numbered steps. A screen reader gets the words of all of them. */
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Chain } from "../model/chain.ts";
import type { StepsFace } from "../faces/steps.ts";
import { Marks } from "./paint.tsx";
import { boxStyle, sizeStyle } from "./style.ts";
import css from "./steps.module.css";

const MESSAGES = defineMessages({ en: { steps: "Steps" }, zh: { steps: "步骤" } });

interface Props {
  readonly kind: Chain["kind"];
  readonly face: StepsFace;
  /** Default: "Steps". */
  readonly label?: string | undefined;
}

export function Steps({ kind, face, label }: Props) {
  const messages = useMessages(MESSAGES);
  return (
    <ol className={css["steps"]} style={sizeStyle(face)} aria-label={label ?? messages.steps} data-chain={kind}>
      {face.steps.map(({ text, state, isCurrent, box, marks, words }) => (
        <li
          key={text}
          style={boxStyle(box)}
          title={text}
          data-state={state}
          aria-current={isCurrent ? "step" : undefined}
        >
          <span aria-hidden>
            <Marks of={marks} within={box} />
          </span>
          {words ? <Marks of={words.marks} within={box} /> : <span className="sr-only">{text}</span>}
        </li>
      ))}
    </ol>
  );
}
