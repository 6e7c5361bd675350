/** Gives the live picture the layout of a described cluster, and makes each site's name a button. */
import { type ReactNode, useMemo } from "react";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { shownView } from "../../../../playback/store/selectors.ts";
import { layoutFor } from "../../../picture/layouts/sites/layout.ts";
import { boxStyle } from "../../../picture/paint/style.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import type { Scene } from "../../../picture/scene.ts";
import { commandOfClick } from "../../../stage/faults.ts";
import { SitesContext } from "./context.ts";
import { siteOffers } from "./offers.ts";
import css from "./with-sites.module.css";

/** The least size of a button. */
const TARGET = 24;

export default function WithSites({ children }: { readonly children: ReactNode }): ReactNode {
  const topology = useRunState((state) => shownView(state).topology);
  const ruler = useRuler();
  const sites = useMemo(() => ({ layOut: layoutFor(topology, ruler), SiteButtons }), [topology, ruler]);
  return <SitesContext value={sites}>{children}</SitesContext>;
}

function SiteButtons({ scene: { view, language, faces } }: { readonly scene: Scene }): ReactNode {
  const player = usePlayer();
  return siteOffers(view, language.lang).map(({ name, label, command }) => {
    const box = faces.raft.sites?.find(({ part }) => part?.[1] === name)?.box;
    const run = (clicks: number): void => void (commandOfClick(command, clicks) && player.dispatch(command));
    return (
      box && (
        <button
          key={name}
          type="button"
          className={css["site"]}
          style={boxStyle({ ...box, y: box.y - (TARGET - box.height) / 2, height: TARGET })}
          title={label}
          aria-label={label}
          data-site={name}
          onClick={({ detail }) => run(detail)}
        />
      )
    );
  });
}
