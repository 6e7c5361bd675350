import { useRef } from "react";
import { present } from "../../../engine/index.ts";
import { Button } from "./button.tsx";

/** Lets the user pick a run file. */
export function FileButton({ label, onFile }: { readonly label: string; readonly onFile: (file: File) => void }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        accept=".json"
        hidden
        onChange={({ target }) => onFile(present(target.files?.[0], "a file"))}
      />
    </>
  );
}
