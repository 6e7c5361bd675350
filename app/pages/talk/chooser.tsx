/** The story picker, shown when a talk's URL names no valid story. */
import { TOPICS } from "virtual:stories/topics";
import { useState } from "react";
import { sliderStoryId } from "../../../engine/api/replay.ts";
import { oneLine } from "../../i18n/messages.ts";
import { Button } from "../../shared/ui/button.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { SLIDER_NAMES } from "../load-slider.ts";
import { KeyList } from "./speaker.tsx";
import { useTalkStrings } from "./messages.ts";
import type { NoTalk } from "./stories.ts";
import css from "./speaker.module.css";

export function Chooser({ reason }: { readonly reason: NoTalk }) {
  const [strings, talkStrings] = [useStoryStrings(), useTalkStrings()];
  const [chosen, choose] = useState<readonly string[]>([]);
  const toggle = (id: string): void =>
    choose(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id]);
  const unknown = "unknown" in reason ? reason.unknown.join().slice(0, 60) : "";
  const problem =
    "why" in reason ? describeFileProblem(strings.lang, reason, "link") : unknown && talkStrings.unknown(unknown);
  return (
    <main className={css["chooser"]}>
      <h1>{talkStrings.choose}</h1>
      {problem === "" ? null : <p role="alert">{problem}</p>}
      {unknown.includes(sliderStoryId("")) ? <p>{`${strings.slider} ${SLIDER_NAMES.join(", ")}`}</p> : null}
      <p>{talkStrings.chooseHow}</p>
      <div>
        {TOPICS.map(({ id, topic, title }) => (
          <label key={id}>
            <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
            <b>{chosen.indexOf(id) + 1 || null}</b>
            <span>
              {strings.of(topic)} <small>{`${oneLine(strings.of(title))} · ${id}`}</small>
            </span>
          </label>
        ))}
      </div>
      <footer>
        <Button
          look="solid"
          disabled={chosen.length === 0}
          onClick={() => location.assign(`#story=${chosen.join()}&lang=${strings.lang}`)}
        >
          {talkStrings.begin}
        </Button>
        <KeyList />
      </footer>
    </main>
  );
}
