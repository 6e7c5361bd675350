/** The button that opens the description of a cluster, for the runs that can have one. */
import { useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { canDescribe } from "./can-describe.ts";
import { ENTRY_MESSAGES } from "./entry-messages.ts";

const DescribeDialog = lazyPanel(() => import("./dialog.tsx"));

/** @param onClose closes the menu that holds the button, and the dialog with it */
export function DescribeButton({ onClose }: { readonly onClose?: (() => void) | null }) {
  const { describe, edit } = useMessages(ENTRY_MESSAGES);
  const config = useRunState(({ spec }) => spec.config);
  const [isOpen, setOpen] = useState(false);
  if (!canDescribe(config)) return null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>{config.topology ? edit : describe}</Button>
      {isOpen && <DescribeDialog onClose={onClose ?? (() => setOpen(false))} />}
    </>
  );
}
