import type { ProcessId } from "../../../../engine/index.ts";
import { useRunId } from "../../../playback/live/use.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { interactionOf, useInteraction } from "./interaction.ts";

export const loadMenu = () => import("./process-menu.tsx");
const ProcessMenu = lazyPanel(loadMenu);

/**
 * The menu of the member that the user has right-clicked or long-pressed. A page renders it once.
 * @param onWrite shows the write field. Without it, the menu has no entry for writing.
 */
export function OpenMenu({ onWrite }: { readonly onWrite?: (() => void) | undefined }) {
  const interaction = interactionOf(useRunId());
  const menu = useInteraction((state) => state.menu);
  if (menu === null) return null;
  const { member, ...at } = menu;
  const writeAt = (id: ProcessId | null): void => {
    interaction.setState(({ writeFocusCount }) => ({ writeThrough: id, writeFocusCount: writeFocusCount + 1 }));
    onWrite?.();
  };
  return (
    <ProcessMenu
      key={member}
      id={member}
      {...at}
      onClose={() => interaction.setState({ menu: null })}
      onWrite={onWrite === undefined ? null : writeAt}
    />
  );
}
