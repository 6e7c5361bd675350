/** The terminals of a lock run's system. Their input is recorded as commands, so links replay it. */
import { type KeyboardEvent, type SyntheticEvent, useState } from "react";
import type { LabConsole, ProcessId } from "../../../../../engine/index.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Transcript } from "../../../stage/console/transcript.tsx";
import shared from "../etcd/console.module.css";
import css from "./terminals.module.css";

const ROWS_MAX = 8;
const MESSAGES = defineMessages({
  en: { run: "Run", cancel: "Cancel", output: "output", examples: "Examples" },
  zh: { run: "执行", cancel: "取消", output: "输出", examples: "示例" },
});

export default function TerminalsPanel({ tool }: { readonly tool: LabConsole }) {
  const { find } = useLanguage();
  return (
    <div className={css["terminals"]}>
      <p className={shared["still"]}>{find(`lab.console.${tool.name}`)}</p>
      {tool.terminals.map((id, i) => (
        <Terminal key={id} id={id} name={`${tool.name} ${i + 1}`} tool={tool} examples={i === 0 ? tool.examples : []} />
      ))}
    </div>
  );
}

interface Props {
  readonly id: ProcessId;
  readonly name: string;
  readonly tool: LabConsole;
  readonly examples: readonly string[];
}

function Terminal({ id, name, tool, examples }: Props) {
  const strings = useMessages(MESSAGES);
  const player = usePlayer();
  const { lines, prompt = tool.prompt } = useView(({ lab }) => lab?.terminals?.[id]) ?? {};
  const { text, setText, remember, onKeyDown } = useHistory();
  const send = (input: { do: "line"; text: string } | { do: "interrupt" }): void =>
    void player.dispatch({ type: "console", client: id, input }).then(() => player.play());
  const enter = (line: string): void => {
    remember(line);
    send({ do: "line", text: line });
  };
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (text.trim() !== "") enter(text);
  };
  return (
    <div className={css["terminal"]}>
      <Transcript
        model={{
          lines:
            lines?.map(({ event, isEcho, text }) => ({ n: event, stream: isEcho ? "typed" : "stdout", text })) ?? [],
          isBusy: prompt === null,
          prompt: "",
        }}
        label={`${name}: ${strings.output}`}
        isInteractive
      />
      <form className={shared["prompt"]} onSubmit={submit}>
        <span>{prompt ?? "…"}</span>
        {/* An input would join pasted lines, and a comment would then swallow the lines after it. */}
        <textarea
          rows={Math.min(ROWS_MAX, text.split("\n").length)}
          enterKeyHint="send"
          aria-label={name}
          placeholder={name}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={(event) =>
            event.key === "Enter" && !event.shiftKey && !event.nativeEvent.isComposing
              ? submit(event)
              : onKeyDown(event)
          }
          autoCapitalize="off"
          autoComplete="off"
          spellCheck={false}
        />
        <Button type="button" onClick={prompt === null ? () => send({ do: "interrupt" }) : submit}>
          {prompt === null ? strings.cancel : strings.run}
        </Button>
      </form>
      {examples.length === 0 ? null : (
        <ul className={shared["try"]} aria-label={strings.examples}>
          {examples.map((line) => (
            <li key={line}>
              <button type="button" onClick={() => enter(line)}>
                <code>{line}</code>
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** The arrow keys bring back earlier entries, from the first or last line of the text. */
function useHistory() {
  const [text, setText] = useState("");
  const [{ earlier, at }, setHistory] = useState({ earlier: [] as readonly string[], at: 0 });
  const remember = (line: string): void => {
    setHistory({ earlier: [...earlier, line], at: earlier.length + 1 });
    setText("");
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { selectionStart } = event.currentTarget;
    if ((event.key === "ArrowUp" ? text.slice(0, selectionStart) : text.slice(selectionStart)).includes("\n")) return;
    const to = at + Number(event.key === "ArrowDown") - Number(event.key === "ArrowUp");
    if (to === at || to < 0 || to > earlier.length) return;
    event.preventDefault();
    setHistory({ earlier, at: to });
    setText(earlier[to] ?? "");
  };
  return { text, setText, remember, onKeyDown };
}
