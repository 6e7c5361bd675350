import { type ReactNode, useCallback } from "react";
import type { Question } from "../../engine/api/explain.ts";
import { askWhy } from "../features/why/ask.ts";
import type { Playback } from "../playback/playback.ts";
import { PlaybackContext } from "../playback/use.ts";
import { AskWhyContext } from "../views/why-button/why-button.tsx";

/** Gives the views inside it their run, and connects their "Why?" buttons to the diagram. */
export function PlaybackProvider({
  playback,
  children,
}: {
  readonly playback: Playback;
  readonly children: ReactNode;
}) {
  const ask = useCallback((question?: Question) => askWhy(playback, question), [playback]);
  return (
    <PlaybackContext value={playback}>
      <AskWhyContext value={ask}>{children}</AskWhyContext>
    </PlaybackContext>
  );
}
