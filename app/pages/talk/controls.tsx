/** The buttons that appear over a slide while the pointer moves, and the list of keys. */
import { Fragment, useEffect, useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import css from "./controls.module.css";
import { useTalkStrings } from "./messages.ts";
import { type Talk, toggleFullScreen } from "./talk.ts";

const SHOWN_MS = 2_500;

function usePointerIsActive(): boolean {
  const [isActive, setActive] = useState(false);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const listening = new AbortController();
    const show = (): void => {
      setActive(true);
      clearTimeout(timer);
      timer = setTimeout(setActive, SHOWN_MS, false);
    };
    // A finger does not move before it taps. The buttons appear after the tap, which would otherwise land on one.
    addEventListener("click", show, listening);
    addEventListener("pointermove", show, listening);
    return () => {
      clearTimeout(timer);
      listening.abort();
    };
  }, []);
  return isActive;
}

export function TalkControls({ talk }: { readonly talk: Talk }) {
  const { controls } = useTalkStrings();
  const isActive = usePointerIsActive();
  const showsKeys = useStore(talk.store, (screens) => screens.showsKeys);
  const button = (label: string, key: string, act: () => unknown) => (
    <Button aria-keyshortcuts={key} title={key} onClick={act}>
      {label}
    </Button>
  );
  return (
    <>
      <nav className={css["controls"]} aria-label={controls.label} data-shown={isActive ? "" : undefined}>
        {button(controls.previous, "PageUp", () => talk.navigate("back"))}
        {button(controls.next, "PageDown", () => talk.navigate("next"))}
        {button(controls.notes, "N", () => talk.openNotes())}
        {document.fullscreenEnabled && button(controls.fullScreen, "F", toggleFullScreen)}
        {button(controls.keys, "?", () => talk.showKeys(true))}
        {talk.canLeave && button(controls.exit, "Escape", () => talk.leave())}
      </nav>
      {showsKeys && <KeysDialog talk={talk} />}
    </>
  );
}

function KeysDialog({ talk }: { readonly talk: Talk }) {
  const { controls, allKeys, escape } = useTalkStrings();
  const rows = [...allKeys, ["Escape", talk.canLeave ? escape.leaves : escape.returns]];
  return (
    <Dialog wide title={controls.keys} close={controls.close} onClose={() => talk.showKeys(false)}>
      <dl className={css["keys"]}>
        {rows.map(([keys, effect]) => (
          <Fragment key={keys}>
            <dt>{keys}</dt>
            <dd>{effect}</dd>
          </Fragment>
        ))}
      </dl>
    </Dialog>
  );
}
