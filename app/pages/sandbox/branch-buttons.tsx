/** The buttons beside the sandbox's playback controls that open other branches, and offer "What if" branches when a story ends. */
import { MESSAGES } from "../../features/branches/messages.ts";
import WhatIfButtons from "../../features/branches/what-if-buttons.tsx";
import { useMessages } from "../../i18n/store.ts";
import { usePlayback, usePlaybackValue } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";

export default function SandboxBranches() {
  const [strings, playback] = [useMessages(MESSAGES), usePlayback()];
  const count = usePlaybackValue((current) => current.info().branches);
  return (
    <>
      <WhatIfButtons isMenu />
      {count > 0 ? <Button onClick={() => playback.compare(count - 1)}>{strings.others(count)}</Button> : null}
    </>
  );
}
