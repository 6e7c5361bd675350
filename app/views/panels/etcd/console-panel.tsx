/**
 * The etcdctl console, with output, a prompt, history and completion. It uses ordinary elements instead of a terminal
 * emulator, so that it works with screen readers, text selection and phones.
 */
import { type ClipboardEvent, type FormEvent, type KeyboardEvent, useEffect, useMemo, useRef, useState } from "react";
import {
  completions,
  EMPTY_HISTORY,
  entered,
  type ShellHistory,
  shownLine,
  walked,
} from "../../../../engine/console.ts";
import { CONSOLE_TEXT_MAX } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import { memberIds } from "../../../playback/store/selectors.ts";
import { isFastSpeed, type Speed } from "../../../shared/speed.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { Transcript } from "../../stage/console/transcript.tsx";
import { RequestScenes } from "../scenes/request-scenes.tsx";
import css from "./console.module.css";
import { EXAMPLE_COMMANDS } from "./example-commands.ts";
import { ETCD_MESSAGES } from "./messages.ts";
import { lineText } from "./shell-messages.ts";
import { type ConsoleControls, useConsole } from "./use-console.ts";

/** The number of pasted lines that are kept in the history. */
const PASTED_KEPT = 50;
/** With this many lines queued, the run switches to maximum speed. */
const QUEUED_FOR_MAX_SPEED = 20;
const ALL_ENDPOINTS = "";

export default function ConsolePanel() {
  const console = useConsole();
  return console === null ? null : <Terminal console={console} />;
}

function Terminal({ console }: { readonly console: ConsoleControls }) {
  const { lang } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const { view } = console;
  const lines = useMemo(() => view.lines.map((line) => ({ ...line, text: lineText(line, lang) })), [view.lines, lang]);
  return (
    <section className={css["console"]} aria-label="etcdctl" data-panel="console" tabIndex={-1}>
      <header>
        <h3>etcdctl</h3>
        {view.lines.length === 0 ? null : <Endpoint console={console} />}
      </header>
      {view.lines.length === 0 ? (
        <div className={css["hint"]}>
          <p>{messages.consoleHint}</p>
          {EXAMPLE_COMMANDS.map((command) => (
            <code key={command}>{command}</code>
          ))}
        </div>
      ) : null}
      <Transcript model={{ lines, isBusy: view.busy }} label={messages.consoleOutput} isInteractive />
      <details className={css["request"]}>
        <summary>{messages.consoleRequest}</summary>
        <RequestScenes />
      </details>
      <PausedNotice />
      <Prompt console={console} />
    </section>
  );
}

function Prompt({ console }: { readonly console: ConsoleControls }) {
  const messages = useMessages(ETCD_MESSAGES);
  const { busy, waiting, isOpen } = console.view;
  const release = useRunState(({ spec }) => spec.config.etcd?.release);
  useFullSpeed(waiting);
  const [typed, setTyped] = useState("");
  const [history, setHistory] = useState<ShellHistory>(EMPTY_HISTORY);
  /** The completions, or the reason that a line was rejected. */
  const [hints, setHints] = useState<readonly string[]>([]);

  const change = (to: string): void => {
    setTyped(to);
    setHints([]);
  };
  const enter = (line: string): void => {
    if (line.length > CONSOLE_TEXT_MAX) return setHints([messages.consoleTooLong(CONSOLE_TEXT_MAX)]);
    console.line(line);
    setHistory((before) => line.split("\n").slice(-PASTED_KEPT).reduce(entered, before));
    change("");
  };
  const recall = (by: -1 | 1): void => {
    const to = walked(history, by, typed);
    setHistory(to);
    change(shownLine(to));
  };
  /** @returns whether there was anything to complete */
  const complete = (): boolean => {
    const found = busy || typed.trim() === "" ? [] : completions(typed, release);
    const common = commonPrefix(found);
    if (common === "") return false;
    const done = typed.slice(0, typed.search(/(?<!\S)\S*$/)) + common;
    change(found.length === 1 && !common.endsWith("=") ? `${done} ` : done);
    if (found.length > 1) setHints(found);
    return true;
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, ctrlKey, shiftKey, currentTarget } = event;
    const selected = currentTarget.selectionStart !== currentTarget.selectionEnd;
    if (ctrlKey && key === "c" && !selected) {
      if (busy || isOpen) console.interrupt();
      change("");
    } else if (ctrlKey && key === "d" && typed === "") {
      if (busy) console.eof();
    } else if (key === "ArrowUp") recall(-1);
    else if (key === "ArrowDown") recall(1);
    else if (key !== "Tab" || shiftKey || !complete()) return;
    event.preventDefault();
  };
  /** A multi-line paste runs at once. A single line can be edited first. */
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const text = event.clipboardData.getData("text");
    if (!/[\r\n]/.test(text.trimEnd())) return;
    event.preventDefault();
    // Trailing empty lines are kept, because they end a transaction.
    const { selectionStart, selectionEnd } = event.currentTarget;
    const [before, after] = [typed.slice(0, selectionStart ?? undefined), typed.slice(selectionEnd ?? typed.length)];
    enter(before + text.replace(/\r?\n$/, "") + after);
  };
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    enter(typed);
  };

  return (
    <>
      <form className={css["prompt"]} onSubmit={onSubmit}>
        <label htmlFor="console-line" className="sr-only">
          {busy ? messages.consoleInput : messages.consoleLine}
        </label>
        <span aria-hidden="true">{busy ? "›" : isOpen ? ">" : "$"}</span>
        <input
          type="text"
          id="console-line"
          value={typed}
          placeholder={busy ? messages.consoleBusy : messages.consolePlaceholder}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          onChange={(event) => change(event.target.value)}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
        />
        {busy || isOpen ? (
          <Button onClick={console.interrupt} aria-keyshortcuts="Control+C">
            {messages.consoleInterrupt}
          </Button>
        ) : typed === "" ? null : (
          <Button type="submit" look="quiet">
            {messages.consoleEnter}
          </Button>
        )}
      </form>
      {waiting === 0 ? null : (
        <p className={css["hints"]} role="status">
          {messages.consoleWaiting(waiting)}
        </p>
      )}
      {hints.length === 0 ? null : (
        <p className={css["hints"]} role="status">
          {hints.join("  ")}
        </p>
      )}
    </>
  );
}

/** Runs a long queue of lines at maximum speed, and then restores the previous speed. */
function useFullSpeed(waiting: number): void {
  const player = usePlayer();
  const speed = useRunState((state) => state.speed);
  const before = useRef<Speed | null>(null);
  useEffect(() => {
    if (waiting >= QUEUED_FOR_MAX_SPEED && before.current === null && !isFastSpeed(speed)) {
      before.current = speed;
      player.setSpeed("max");
    } else if (waiting === 0 && before.current !== null) {
      // A speed that the user chose in the meantime is kept.
      if (speed === "max") player.setSpeed(before.current);
      before.current = null;
    }
  }, [waiting, speed, player]);
}

/** Selects the member to talk to, by setting the console's variable for etcdctl's endpoints. */
function Endpoint({ console }: { readonly console: ConsoleControls }) {
  const messages = useMessages(ETCD_MESSAGES);
  const members = useView(memberIds);
  const [chosen, setChosen] = useState(ALL_ENDPOINTS);
  const options = [
    { value: ALL_ENDPOINTS, text: messages.consoleEndpointAll },
    ...members.map((id) => ({ value: String(id), text: `${id}:2379` })),
  ];
  const choose = (to: string): void => {
    setChosen(to);
    const ids = to === ALL_ENDPOINTS ? members : [to];
    console.run(`ETCDCTL_ENDPOINTS=${ids.map((id) => `${id}:2379`).join(",")}`);
  };
  return <Select bare label={messages.consoleEndpoint} value={chosen} options={options} onChange={choose} />;
}

function PausedNotice() {
  const messages = useMessages(ETCD_MESSAGES);
  return useRunState((state) => state.playing) ? null : <p className={css["still"]}>{messages.consoleStill}</p>;
}

function commonPrefix(words: readonly string[]): string {
  let [common = ""] = words;
  for (const word of words) while (!word.startsWith(common)) common = common.slice(0, -1);
  return common;
}
