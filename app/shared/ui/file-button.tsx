import { useRef } from "react";
import { present } from "../../../engine/index.ts";
import { Button } from "./button.tsx";

interface Props {
  readonly label: string;
  /** Default: a run file. */
  readonly accept?: string;
  readonly onFile: (file: File) => void;
}

export function FileButton({ label, accept = ".json", onFile }: Props) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        accept={accept}
        hidden
        onChange={({ target }) => {
          onFile(present(target.files?.[0], "a file"));
          // The same file can then be chosen again, after it has changed on disk.
          target.value = "";
        }}
      />
    </>
  );
}
