import { useEffect, useRef, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import { saveFile } from "../../shared/ui/save-file.ts";
import { MESSAGES } from "./messages.ts";

export type ExportJob = (onProgress: (part: number) => void) => Promise<Blob>;

/** Runs one export at a time. A new export, Stop, or closing the dialog cancels it. */
export function useExportJob() {
  const strings = useMessages(MESSAGES);
  const [state, setState] = useState<{ readonly status: string; readonly part?: number }>({ status: "" });
  const job = useRef<AbortController>(null);
  useEffect(() => () => job.current?.abort(), []);
  const stop = (status = ""): void => {
    job.current?.abort();
    setState({ status });
  };
  const save = async (name: string, make: ExportJob): Promise<void> => {
    stop(strings.working);
    job.current = new AbortController();
    const { signal } = job.current;
    try {
      const content = await make((part) => {
        signal.throwIfAborted();
        setState({ status: strings.working, part });
      });
      signal.throwIfAborted();
      saveFile(content, name);
      setState({ status: strings.saved(name) });
    } catch (error) {
      if (!signal.aborted) setState({ status: strings.failed(error instanceof Error ? error.message : String(error)) });
    }
  };
  return { ...state, stop, save };
}
