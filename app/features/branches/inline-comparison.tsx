/** Compares two branches in place of a story's stage and timeline. */
import { useCallback, useEffect, useRef } from "react";
import { useMessages } from "../../i18n/store.ts";
import type { ComparedRuns } from "../../playback/branching.ts";
import { withMasks } from "../../playback/outgoing.ts";
import { useReturnFocus } from "../../shared/ui/focus.ts";
import { usePlayback } from "../../playback/use.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "./branches.module.css";
import { BranchComparison } from "./comparison.tsx";
import { type BranchStrings, MESSAGES } from "./messages.ts";
import { namesOf, textOf } from "./names.ts";
import { useComparison } from "./use-comparison.ts";

export default function InlineComparison({ branch }: { readonly branch: number }) {
  const [strings, playback] = [useMessages(MESSAGES), usePlayback()];
  const { compared, fork } = useComparison(branch);
  const names = compared
    ? namesOf(
        namedRuns(compared, strings),
        playback.position().origin,
        strings,
        playback.info().narration?.replay.account.topology,
      )
    : (["", ""] as const);
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const element = section.current;
    const onKey = ({ key }: KeyboardEvent): void => {
      if (key === "Escape") playback.compare(undefined);
    };
    element?.focus();
    element?.addEventListener("keydown", onKey);
    return () => element?.removeEventListener("keydown", onKey);
  }, [playback]);
  useReturnFocus();
  return (
    <section ref={section} className={css["inStory"]} tabIndex={-1} aria-label={strings.heading}>
      <BranchComparison {...{ fork, names, strings }}>
        <Button onClick={() => playback.compare(undefined)}>{strings.back}</Button>
        {compared?.canSwitch ? (
          <Button onClick={() => void playback.switchBranch(branch)}>{strings.watch}</Button>
        ) : null}
        {compared && <SandboxLink compared={compared} strings={strings} />}
      </BranchComparison>
    </section>
  );
}

function namedRuns({ runs: [one, other], labels }: ComparedRuns, strings: BranchStrings) {
  const [first, second] = labels?.map((label) => label && textOf(label, strings)) ?? [];
  return [
    { ...one, name: first },
    { ...other, name: second },
  ] as const;
}

/** A link that opens the same comparison in the sandbox. */
function SandboxLink({ compared, strings }: { readonly compared: ComparedRuns; readonly strings: BranchStrings }) {
  const playback = usePlayback();
  const link = useAsync(
    useCallback(async () => {
      const [one, other] = namedRuns(compared, strings);
      const { run } = await withMasks({ ...one, futures: [other] }, (task) => playback.compute(task));
      return await encodeLink({ ...run, view: { story: playback.info().view.story, compared: 0 } });
    }, [playback, compared, strings]),
  );
  if (link === undefined || link instanceof Error || !link.ok) return null;
  return (
    <a href={siteUrl(`#${link.value}`)} target="_blank">
      {strings.inSandbox}
    </a>
  );
}
