import { useRunId } from "../../../playback/live/use.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { interactionOf, useInteraction } from "./interaction.ts";

export const loadMenu = () => import("./process-menu.tsx");
const ProcessMenu = lazyPanel(loadMenu);

/** The menu of the member that the user has right-clicked or long-pressed. A page renders it once. */
export function OpenMenu() {
  const interaction = interactionOf(useRunId());
  const menu = useInteraction((state) => state.menu);
  if (menu === null) return null;
  const { member, ...at } = menu;
  return (
    <ProcessMenu key={member} id={member} {...at} onClose={() => interaction.setState({ menu: null })} onWrite={null} />
  );
}
