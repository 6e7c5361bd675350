/** The contents of the "Why?" dialog: the question and its answer, the diagram or its tables, and the toolbar. */
import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { Brand } from "../../shared/ui/brand.tsx";
import { Button } from "../../shared/ui/button.tsx";
import type { DiagramProps, DiagramModel } from "./model.ts";
import { Lists } from "./lists.tsx";
import { Plot } from "./plot.tsx";
import { Tools } from "./tools.tsx";
import css from "./view.module.css";
import type { WhyStrings } from "./text/narrator.ts";

interface Props {
  readonly model: DiagramModel;
  readonly strings: WhyStrings;
}

export function DiagramView({ model, strings, onClose }: Props & { readonly onClose: () => void }) {
  const charted = useStore(model.store, (state) => state.charted);
  const answer = useStore(model.store, (state) => state.answer);
  const checked = useStore(model.store, (state) => state.checked);
  const [isList, setList] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const [title, gist] =
    answer && charted
      ? [charted.narrator.phrase(answer.title), charted.narrator.phrase(answer.gist)]
      : [strings.title, strings.hint];
  // The answer replaces the button that had the focus.
  useEffect(() => {
    if (answer !== null)
      (heading.current?.closest("dialog")?.querySelector("canvas") ?? heading.current)?.focus({ preventScroll: true });
    heading.current?.closest("dialog")?.scrollTo(0, 0);
  }, [answer]);
  return (
    <>
      <div className={css["head"]}>
        <Brand /> <b>Lockstep</b> <span>{strings.diagram}</span>
        <Button look="quiet" onClick={onClose}>
          {strings.back}
        </Button>
      </div>
      <div className={css["question"]}>
        <div aria-live="polite">
          <h2 ref={heading} tabIndex={-1}>
            {title}
          </h2>
          <p>{gist}</p>
          {answer && charted && <p className={css["faults"]}>{checked && charted.narrator.faults(checked)}</p>}
        </div>
        {charted && <Suggestions model={model} charted={charted} but={title} />}
      </div>
      {charted?.reader.chart.account.isEnsemble && <p className={css["notice"]}>{strings.standIn}</p>}
      <Notice model={model} strings={strings} />
      {charted && (isList ? <Lists model={model} charted={charted} /> : <Plot model={model} charted={charted} />)}
      {charted && <Tools model={model} charted={charted} isList={isList} onList={() => setList(!isList)} />}
    </>
  );
}

const SUGGESTIONS_MAX = 3;

function Suggestions({ model, charted: { narrator }, but }: DiagramProps & { readonly but: string }) {
  const suggestions = useStore(model.store, (state) => state.suggestions).filter(
    ({ title }) => narrator.phrase(title) !== but,
  );
  return (
    <div role="group" aria-label={narrator.strings.questions} className={css["offers"]}>
      {suggestions.slice(0, SUGGESTIONS_MAX).map(({ title, question }) => (
        <Button key={title.kind} onClick={() => void model.ask(question)}>
          {narrator.phrase(title)}
        </Button>
      ))}
    </div>
  );
}

function Notice({ model, strings }: Props) {
  const notice = useStore(model.store, ({ progress, error, charted }) => {
    if (error !== null) return strings[error];
    if (progress !== null || charted === null) return strings.working(Math.floor(100 * (progress ?? 0)));
    const [{ detail, endsAt }, { narrator }] = [charted.reader.chart, charted];
    const isWhole = detail.from === 0 && detail.to > endsAt;
    return isWhole
      ? null
      : strings.summary(narrator.instant(detail.from, 0), narrator.instant(Math.min(detail.to, endsAt), 0));
  });
  return (
    <p role="status" className={css["notice"]}>
      {notice}
    </p>
  );
}
