import { Fragment, type ReactNode } from "react";
import type { SentencePart } from "./language.ts";

/** Renders a translated sentence, with the parameters named in `strong` in bold. */
export function Sentence({
  parts,
  strong,
}: {
  readonly parts: readonly SentencePart[];
  readonly strong: ReadonlySet<string>;
}) {
  const pieces: ReactNode[] = parts.map((part, i) => {
    const key = `${i} ${typeof part === "string" ? "" : part.name}`;
    if (typeof part === "string") return <Fragment key={key}>{part}</Fragment>;
    return strong.has(part.name) ? <b key={key}>{part.value}</b> : <Fragment key={key}>{part.value}</Fragment>;
  });
  return <>{pieces}</>;
}
