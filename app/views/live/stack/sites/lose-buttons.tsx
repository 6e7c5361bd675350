/** A button for each site that can be lost. The bar itself offers to bring one back. */
import type { ReactNode } from "react";
import { useLang } from "../../../../i18n/store.ts";
import { useView } from "../../../../playback/live/use.ts";
import { CommandButton } from "../fault-buttons.tsx";
import { siteOffers } from "./offers.ts";

export default function LoseSiteButtons(): ReactNode {
  const lang = useLang();
  const view = useView((whole) => whole);
  return siteOffers(view, lang)
    .filter(({ command }) => command.type === "lose-site")
    .map(({ name, label, command }) => (
      <CommandButton key={name} command={command}>
        {label}
      </CommandButton>
    ));
}
