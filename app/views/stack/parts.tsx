/** The small parts that both layouts of the live stack have. */
import { create } from "zustand";
import { useMessages } from "../../i18n/store.ts";
import { useView } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { CONTROL_MESSAGES } from "./messages.ts";

export const Code = lazyPanel(() => import("./code.tsx"));
export const LockSettings = lazyPanel(() => import("./lock-settings.tsx"));

const useWantsCode = create<boolean>(() => false);

export const useHasLab = (): boolean => useView(({ lab }) => lab !== null);

export function useShowsCode(): boolean {
  const wantsCode = useWantsCode();
  return useHasLab() && wantsCode;
}

export function CodeButton() {
  const { code } = useMessages(CONTROL_MESSAGES);
  const isOn = useWantsCode();
  return (
    <Button aria-pressed={isOn} onClick={() => useWantsCode.setState(!isOn, true)}>
      {code}
    </Button>
  );
}
