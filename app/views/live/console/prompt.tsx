/** The console's input line, with history and completion. Each terminal keeps its own draft. */
import { type ClipboardEvent, type KeyboardEvent, useEffect, useRef, useState } from "react";
import {
  completions,
  EMPTY_HISTORY,
  entered,
  type ShellHistory,
  shownLine,
  walked,
} from "../../../../engine/api/console.ts";
import { CONSOLE_TEXT_MAX, type ProcessId, terminalName, terminalsOf } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { isFastSpeed, type Speed } from "../../../shared/speed.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { setUnsaved } from "../../../shared/unsaved.ts";
import css from "../panels/etcd/console.module.css";
import { ETCD_MESSAGES } from "../panels/etcd/messages.ts";
import type { ConsoleControls } from "../panels/etcd/use-console.ts";
import { MemberIds } from "./member-ids.tsx";
import { longestBlocked } from "./terminals.ts";

/** The number of pasted lines that are kept in the history. */
const PASTED_KEPT = 50;
/** With this many lines queued, the run switches to maximum speed. Auto waits longer, to show a block's last write. */
const QUEUED_FOR_MAX_SPEED = { usual: 20, auto: 150 };

/** A prompt goes when its terminal loses its place, so the drafts and the history are kept outside it. */
export interface PromptMemory {
  readonly drafts: Readonly<Record<string, string>>;
  readonly setDraft: (terminal: ProcessId, text: string) => void;
  readonly history: ShellHistory;
  readonly setHistory: (history: ShellHistory) => void;
}

export function usePromptMemory(): PromptMemory {
  const [drafts, setDrafts] = useState<PromptMemory["drafts"]>({});
  const [history, setHistory] = useState(EMPTY_HISTORY);
  const setDraft: PromptMemory["setDraft"] = (id, text) => setDrafts((before) => ({ ...before, [id]: text }));
  return { drafts, setDraft, history, setHistory };
}

export const PROMPT_ID = "console-line";

interface Props {
  readonly console: ConsoleControls;
  readonly memory: PromptMemory;
  /** The terminal's name, if several share this prompt. */
  readonly name?: string;
  /** Tells this prompt from the page's main one. */
  readonly otherName?: string | undefined;
  /** Is typed already, until the user changes it. */
  readonly offered?: string;
  /** What the running command does. */
  readonly status?: string;
}

export function Prompt({ console, memory, name = "", otherName, offered = "", status = "" }: Props) {
  const messages = useMessages(ETCD_MESSAGES);
  const { id, busy, waiting, isOpen } = console.view;
  const release = useRunState(({ spec }) => spec.config.etcd?.release);
  useFullSpeed(waiting);
  const { drafts, setDraft, history, setHistory } = memory;
  const typed = drafts[id] ?? offered;
  const isUntouched = drafts[id] === undefined;
  const inputId = otherName === undefined ? PROMPT_ID : `${PROMPT_ID}-${id}`;
  /** The completions, or the reason that a line was rejected. */
  const [hints, setHints] = useState<readonly string[]>([]);

  const onTyped = useUnsentLine(typed);

  const change = (to: string): void => {
    setDraft(id, to);
    onTyped(to);
    setHints([]);
  };
  /** A line that was pasted and then entered comes from an article, like a block. */
  const pasted = useRef("");
  const enter = (
    line: string,
    send = line !== "" && line.trim() === pasted.current ? console.paste : console.line,
  ): void => {
    if (line.length > CONSOLE_TEXT_MAX) return setHints([messages.consoleTooLong(CONSOLE_TEXT_MAX)]);
    send(line);
    setHistory(line.split("\n").slice(-PASTED_KEPT).reduce(entered, history));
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
    } else if (key === "Enter" && !event.nativeEvent.isComposing) enter(typed);
    // On a slide, this gives the keys back to the deck.
    else if (key === "Escape" && window.parent !== window) currentTarget.blur();
    else if (key === "ArrowUp") recall(-1);
    else if (key === "ArrowDown") recall(1);
    else if (key !== "Tab" || shiftKey || !complete()) return;
    event.preventDefault();
  };
  /** A multi-line paste runs at once. A single line can be edited first. */
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const text = event.clipboardData.getData("text");
    pasted.current = text.trim();
    if (!/[\r\n]/.test(text.trimEnd())) return;
    event.preventDefault();
    // Trailing empty lines are kept, because they end a transaction.
    const { selectionStart, selectionEnd } = event.currentTarget;
    const [before, after] = [typed.slice(0, selectionStart ?? undefined), typed.slice(selectionEnd ?? typed.length)];
    const block = text.replace(/\r?\n$/, "");
    enter(isUntouched ? block : before + block + after, console.paste);
  };

  return (
    <>
      {otherName === undefined && <MemberIds />}
      {/* This is no form, because an embed's sandboxed frame cannot submit one. */}
      <div className={css["prompt"]} data-busy={busy ? "" : undefined}>
        <label htmlFor={inputId} className="sr-only">
          {busy ? messages.consoleInput : messages.consoleLine} {otherName}
        </label>
        <span aria-hidden="true">
          {name}
          {busy ? "›" : isOpen ? ">" : "$"}
        </span>
        <input
          type="text"
          id={inputId}
          value={typed}
          placeholder={busy ? status || messages.consoleBusy : messages.consolePlaceholder}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          onChange={(event) => change(event.target.value)}
          onFocus={({ target }) => isUntouched && target.select()}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
        />
        {busy || isOpen ? (
          <Button onClick={console.interrupt} aria-keyshortcuts="Control+C">
            {messages.consoleInterrupt}
          </Button>
        ) : typed === "" ? null : (
          <Button look="solid" onClick={() => enter(typed)}>
            {messages.consoleEnter}
          </Button>
        )}
      </div>
      {waiting === 0 ? null : (
        <p className={css["hints"]} role="status">
          {messages.consoleWaiting(waiting)}
        </p>
      )}
      {console.view.isParked && <StopOldest />}
      {hints.length === 0 ? null : (
        <p className={css["hints"]} role="status">
          {hints.join("  ")}
        </p>
      )}
    </>
  );
}

/**
 * A line that has not run may hold a password, so it is not stored, and the browser asks before the user leaves. An embed
 * never holds up its host page.
 *
 * @returns a function that takes the user's text, since the page offers lines too
 */
function useUnsentLine(shown: string): (typed: string) => void {
  const [typed, setTyped] = useState("");
  const isUnsent = shown === typed && typed.trim() !== "";
  useEffect(() => {
    const line = Symbol("line");
    setUnsaved(line, isUnsent && window.parent === window);
    return () => setUnsaved(line, false);
  }, [isUnsent]);
  return setTyped;
}

/** Lines wait because every terminal is busy. They run by themselves once a command has ended. */
function StopOldest() {
  const { consoleStopOldest } = useMessages(ETCD_MESSAGES);
  const player = usePlayer();
  const client = useView(({ etcd }) => etcd && longestBlocked(terminalsOf(etcd)));
  if (!client) return null;
  const stop = (): void => {
    void player.dispatch({ type: "console", client, input: { do: "interrupt" } });
    player.play();
  };
  return (
    <p className={css["hints"]}>
      <Button onClick={stop}>{consoleStopOldest(terminalName(client))}</Button>
    </p>
  );
}

/** Runs a long queue of lines at maximum speed, and then restores the previous speed. */
function useFullSpeed(waiting: number): void {
  const player = usePlayer();
  const speed = useRunState((state) => state.speed);
  const before = useRef<Speed | null>(null);
  useEffect(() => {
    if (
      waiting >= QUEUED_FOR_MAX_SPEED[speed === "auto" ? "auto" : "usual"] &&
      before.current === null &&
      !isFastSpeed(speed)
    ) {
      before.current = speed;
      player.setSpeed("max");
    } else if (waiting === 0 && before.current !== null) {
      // A speed that the user chose in the meantime is kept.
      if (speed === "max") player.setSpeed(before.current);
      before.current = null;
    }
  }, [waiting, speed, player]);
}

function commonPrefix(words: readonly string[]): string {
  let [common = ""] = words;
  for (const word of words) while (!word.startsWith(common)) common = common.slice(0, -1);
  return common;
}
