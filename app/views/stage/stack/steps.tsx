/** A chain's numbered steps on one line. Where their words do not all fit, only the current step has them. */
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Chain } from "./chain.ts";
import type { StepModel } from "./step-text.ts";
import css from "./steps.module.css";

const MESSAGES = defineMessages({ en: { steps: "Steps" }, zh: { steps: "步骤" } });

interface Props {
  readonly kind: Chain["kind"];
  readonly steps: readonly Pick<StepModel, "state" | "text">[];
  /** The steps that have room for their words. */
  readonly words: "all" | "current" | "none";
  /** Default: "Steps". */
  readonly label?: string | undefined;
}

export function Steps({ kind, steps, words, label }: Props) {
  const messages = useMessages(MESSAGES);
  const current = steps.find(({ state }) => state !== "done") ?? steps.at(-1);
  return (
    <ol className={css["steps"]} aria-label={label ?? messages.steps} data-chain={kind}>
      {steps.map((step, i) => (
        <li key={step.text} data-state={step.state} aria-current={step === current ? "step" : undefined}>
          <b aria-hidden>{i + 1}</b>
          <span
            className={words === "all" || (words === "current" && step === current) ? undefined : "sr-only"}
            title={step.text}
          >
            {step.text}
          </span>
        </li>
      ))}
    </ol>
  );
}
