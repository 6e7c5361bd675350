/** The form in which a teacher types the logs of an exercise. */
import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { create } from "zustand";
import { majority } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { startFromLogs } from "../../../playback/live/stack.ts";
import { FIRST_SPEC } from "../../../playback/live/subjects.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { KeptWork } from "../../../shared/kept-work.ts";
import { readStored, writeStored } from "../../../shared/storage.ts";
import { Button } from "../../../shared/ui/button.tsx";
import controls from "../../../shared/ui/controls.module.css";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import { impossibleElection } from "./elections.ts";
import css from "./logs.module.css";
import { LOGS_MESSAGES } from "./messages.ts";
import { formatLogs, parseLogs } from "./parse.ts";
import { Preview } from "./preview.tsx";

const DRAFT_KEY = "lockstep-typed-logs";
const EXAMPLE = "(a) 1 1 2\n(b) 1 1\n(c) []";
const FIGURE_7 = `1 1 1 4 4 5 5 6 6 6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`;

const asText = (stored: unknown): string | undefined => (typeof stored === "string" ? stored : undefined);

/** The browser has the tables of all tabs, and each tab remembers its own. */
const kept = new KeptWork(DRAFT_KEY, asText);

/** The text outlasts the dialog. It is undefined until the user types. */
const useDraft = create<{ readonly draft: string | undefined; readonly isSaved: boolean }>(() => {
  const draft = asText(readStored("sessionStorage", DRAFT_KEY));
  kept.show(draft);
  return { draft, isSaved: true };
});

function setDraft(draft: string): void {
  writeStored("sessionStorage", DRAFT_KEY, draft);
  useDraft.setState({ draft, isSaved: kept.save(draft.trim() === "" ? undefined : draft) });
}

function switchTo(draft: string): void {
  kept.show(draft);
  writeStored("sessionStorage", DRAFT_KEY, draft);
  useDraft.setState({ draft });
}

export default function LogsDialog({ onClose }: { readonly onClose: () => void }) {
  const messages = useMessages(LOGS_MESSAGES);
  const { close } = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const { initialLogs = [], timing, checkQuorum, preVote, timerRule } = useRunState(({ spec }) => spec.config);
  const labels = useRunState((state) => state.labels) ?? [];
  const { draft, isSaved } = useDraft();
  const text = draft ?? formatLogs({ logs: initialLogs, labels });
  const earlier = isSaved ? kept.other() : undefined;
  // A line that is still being typed is often wrong, so a problem is an alert only once the user tries to start.
  const [hasTried, setTried] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const note = useId();
  useEffect(() => field.current?.focus(), []);
  const typed = parseLogs(text);
  const isRefused = hasTried && "why" in typed;
  const logs = "why" in typed ? [] : typed.logs;
  const needed = majority(logs.length);
  const election = impossibleElection(logs);

  const start = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    if ("why" in typed) return goToLine(field.current, typed.line);
    // A teacher who has chosen the paper's rules expects the exercise to follow them too.
    const rules = !checkQuorum && timerRule === "paper" ? { checkQuorum, preVote, timerRule } : {};
    const config = { ...FIRST_SPEC.config, ...rules, timing, members: typed.logs.length, initialLogs: typed.logs };
    void startFromLogs(player, { ...FIRST_SPEC, config }, typed.labels);
    onClose();
  };

  return (
    <Dialog title={messages.heading} close={close} onClose={onClose}>
      <form className={css["form"]} onSubmit={start}>
        <p>{messages.help}</p>
        <textarea
          ref={field}
          className={controls["input"]}
          rows={7}
          wrap="off"
          value={text}
          placeholder={EXAMPLE}
          spellCheck={false}
          autoCapitalize="off"
          aria-label={messages.field}
          aria-invalid={isRefused}
          aria-describedby={note}
          onChange={({ target }) => setDraft(target.value)}
        />
        <p id={note} className={controls[isRefused ? "problem" : "what"]} role={isRefused ? "alert" : undefined}>
          {"why" in typed ? messages.problem(typed) : messages.read(logs.length, needed, Math.max(0, ...logs.flat()))}
        </p>
        {!("why" in typed) && <Preview reading={typed} />}
        <div role="status">
          {election && <p className={css["warning"]}>{messages.impossible(election, logs.length, needed)}</p>}
        </div>
        {!isSaved && (
          <p className={controls["problem"]} role="alert">
            {messages.notSaved}
          </p>
        )}
        <div className={css["buttons"]}>
          <Button type="submit" look="solid">
            {messages.start}
          </Button>
          {earlier !== undefined && <Button onClick={() => switchTo(earlier)}>{messages.earlier}</Button>}
          {text.trim() === "" && <Button onClick={() => setDraft(FIGURE_7)}>{messages.figure7}</Button>}
        </div>
      </form>
    </Dialog>
  );
}

/** The field has no line numbers, so its caret goes to the end of the line. A selection could be typed over. */
function goToLine(field: HTMLTextAreaElement | null, line: number): void {
  const end = field?.value.split("\n").slice(0, line).join("\n").length ?? 0;
  field?.focus();
  field?.setSelectionRange(end, end);
}
