/** The clients' code, and whether the user wants to see it. */
import { create } from "zustand";
import { useMessages } from "../../../../i18n/store.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { CONTROL_MESSAGES } from "../messages.ts";

export const Code = lazyPanel(() => import("./code.tsx"));

/** Null until the user has chosen. */
const useWantsCode = create<boolean | null>(() => null);

export const showCode = (isOn: boolean): void => useWantsCode.setState(isOn, true);

export function useShowsCode(byDefault = false): boolean {
  return useWantsCode() ?? byDefault;
}

export function CodeButton({ byDefault = false }: { readonly byDefault?: boolean }) {
  const { code } = useMessages(CONTROL_MESSAGES);
  const isOn = useShowsCode(byDefault);
  return (
    <Button aria-pressed={isOn} onClick={() => showCode(!isOn)}>
      {code}
    </Button>
  );
}
