import { useCallback } from "react";
import { useShallow } from "zustand/react/shallow";
import { useMessages } from "../../i18n/store.ts";
import { usePlayback, usePlaybackValue } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Disclosure } from "../../shared/ui/disclosure.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import css from "./branches.module.css";
import { MESSAGES } from "./messages.ts";
import { textOf } from "./names.ts";

/**
 * One button for each "What if" branch that the run offers.
 *
 * @param isMenu whether they are behind one button, whose size does not depend on them
 */
export default function WhatIfButtons({ isMenu = false }: { readonly isMenu?: boolean }) {
  const strings = useMessages(MESSAGES);
  const playback = usePlayback();
  const state = usePlaybackValue(useShallow((now) => [now.position().isOver, now.info().revision]));
  const all = useAsync(
    useCallback(() => playback.alternatives(), [playback]),
    state,
  );
  if (all === undefined || all instanceof Error || all.length === 0) return null;
  if (isMenu)
    return (
      <Disclosure name="what-if" opens="up" label={strings.whatIf}>
        {all.map(({ id, label }) => (
          <button key={id} type="button" onClick={() => void playback.whatIf(id)}>
            {textOf(label, strings)}
          </button>
        ))}
      </Disclosure>
    );
  return (
    <div className={css["offers"]} role="group" aria-label={strings.heading}>
      {all.map(({ id, label }) => (
        <Button key={id} onClick={() => void playback.whatIf(id)}>
          <svg width="14" height="12" fill="none" stroke="currentColor" strokeWidth="1.5" aria-hidden>
            <path d="M0 6h4c4 0 2-4.5 6-4.5h4M4 6c4 0 2 4.5 6 4.5h4" />
          </svg>
          {textOf(label, strings)}
        </Button>
      ))}
    </div>
  );
}
