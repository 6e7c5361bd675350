/** The diagram's page: the question and its answer above, the diagram or its lists, the tools. */
import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { Brand } from "../../shared/ui/brand.tsx";
import { Button } from "../../shared/ui/button.tsx";
import type { Charted, Inquiry } from "./inquiry.ts";
import { Lists } from "./lists.tsx";
import { Plot } from "./plot.tsx";
import { Tools } from "./tools.tsx";
import css from "./view.module.css";
import type { Words } from "./words/voice.ts";

interface Props {
  readonly inquiry: Inquiry;
  readonly words: Words;
}

export function View({ inquiry, words, onClose }: Props & { readonly onClose: () => void }) {
  const charted = useStore(inquiry.store, (look) => look.charted);
  const answer = useStore(inquiry.store, (look) => look.answer);
  const checked = useStore(inquiry.store, (look) => look.checked);
  const [isList, setList] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const [title, gist] =
    answer && charted ? [charted.voice.say(answer.title), charted.voice.say(answer.gist)] : [words.title, words.hint];
  // The button that asked is gone with the answer.
  useEffect(() => {
    if (answer !== null)
      (heading.current?.closest("dialog")?.querySelector("canvas") ?? heading.current)?.focus({ preventScroll: true });
    heading.current?.closest("dialog")?.scrollTo(0, 0);
  }, [answer]);
  return (
    <>
      <div className={css["head"]}>
        <Brand /> <b>Lockstep</b> <span>{words.diagram}</span>
        <Button look="quiet" onClick={onClose}>
          {words.back}
        </Button>
      </div>
      <div className={css["question"]}>
        <div aria-live="polite">
          <h2 ref={heading} tabIndex={-1}>
            {title}
          </h2>
          <p>{gist}</p>
          {answer && charted && <p className={css["faults"]}>{checked && charted.voice.faults(checked)}</p>}
        </div>
        {charted && <Offers inquiry={inquiry} charted={charted} but={title} />}
      </div>
      <Notice inquiry={inquiry} words={words} />
      {charted &&
        (isList ? <Lists inquiry={inquiry} charted={charted} /> : <Plot inquiry={inquiry} charted={charted} />)}
      {charted && <Tools inquiry={inquiry} charted={charted} isList={isList} onList={() => setList(!isList)} />}
    </>
  );
}

const OFFERED = 3;

function Offers({
  inquiry,
  charted: { voice },
  but,
}: {
  readonly inquiry: Inquiry;
  readonly charted: Charted;
  readonly but: string;
}) {
  const offers = useStore(inquiry.store, (look) => look.offers).filter(({ title }) => voice.say(title) !== but);
  return (
    <div role="group" aria-label={voice.words.questions} className={css["offers"]}>
      {offers.slice(0, OFFERED).map(({ title, question }) => (
        <Button key={title.says} onClick={() => void inquiry.ask(question)}>
          {voice.say(title)}
        </Button>
      ))}
    </div>
  );
}

function Notice({ inquiry, words }: Props) {
  const notice = useStore(inquiry.store, ({ progress, trouble, charted }) => {
    if (trouble !== null) return words[trouble];
    if (progress !== null || charted === null) return words.working(Math.floor(100 * (progress ?? 0)));
    const [{ detail, endsAt }, { voice }] = [charted.reader.chart, charted];
    const isWhole = detail.from === 0 && detail.to > endsAt;
    return isWhole ? null : words.summary(voice.instant(detail.from, 0), voice.instant(Math.min(detail.to, endsAt), 0));
  });
  return (
    <p role="status" className={css["notice"]}>
      {notice}
    </p>
  );
}
