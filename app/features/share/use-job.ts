import { useEffect, useRef, useState } from "react";
import { saveFile } from "../../shared/ui/save-file.ts";
import type { MESSAGES } from "./messages.ts";

export type Make = (onPart: (part: number) => void) => Promise<Blob>;

/** One file is made at a time. Another one, Stop, or closing the dialog ends it. */
export function useJob(words: typeof MESSAGES.en) {
  const [state, setState] = useState<{ readonly said: string; readonly part?: number }>({ said: "" });
  const job = useRef<AbortController>(null);
  useEffect(() => () => job.current?.abort(), []);
  const stop = (said = ""): void => {
    job.current?.abort();
    setState({ said });
  };
  const save = async (name: string, make: Make): Promise<void> => {
    stop(words.working);
    job.current = new AbortController();
    const { signal } = job.current;
    try {
      const content = await make((part) => {
        signal.throwIfAborted();
        setState({ said: words.working, part });
      });
      signal.throwIfAborted();
      saveFile(content, name);
      setState({ said: words.saved(name) });
    } catch (error) {
      if (!signal.aborted) setState({ said: words.failed(error instanceof Error ? error.message : String(error)) });
    }
  };
  return { ...state, stop, save };
}
