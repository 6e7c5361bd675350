import { useState } from "react";
import { Button } from "../../../shared/ui/button.tsx";
import EmbedDialog, { type Props } from "./dialog.tsx";
import { WORDS } from "./messages.ts";

/** In Share: a narrow head has no room for it. */
export function EmbedButton(props: Omit<Props, "onClose">) {
  const [open, setOpen] = useState(false);
  return (
    <div>
      <Button onClick={() => setOpen(true)}>{WORDS[props.lang].heading}</Button>
      {open ? <EmbedDialog {...props} onClose={() => setOpen(false)} /> : null}
    </div>
  );
}
