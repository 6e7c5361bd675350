import { useEffect, useId, useRef, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import css from "./copy-field.module.css";
import { MESSAGES } from "./messages.ts";

interface Props {
  readonly label: string;
  readonly content: string;
  readonly rows?: number;
  /** Selects the text at once, so that one keystroke copies it. */
  readonly isSelected?: boolean;
}

/** Text with a Copy button. It stays selectable, because the clipboard may be unavailable. */
export function CopyField({ label, content, rows = 2, isSelected = false }: Props) {
  const messages = useMessages(MESSAGES);
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [status, setStatus] = useState("");
  useEffect(() => {
    if (isSelected) field.current?.select();
  }, [isSelected]);
  const copy = async (): Promise<void> => {
    field.current?.select();
    await navigator.clipboard.writeText(content);
    setStatus(messages.copied);
  };
  return (
    <div className={css["copy"]}>
      <label htmlFor={id}>{label}</label>
      <textarea ref={field} id={id} readOnly rows={rows} value={content} onFocus={(event) => event.target.select()} />
      <Button look="solid" onClick={() => void copy().catch(() => setStatus(messages.noClipboard))}>
        {messages.copy}
      </Button>
      <p role="status">{status}</p>
    </div>
  );
}
