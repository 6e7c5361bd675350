/** The layout of every sandbox page: header, cluster stage, side panels and playback controls. */
import { Suspense, useCallback, useState } from "react";
import { useText } from "../../i18n/use-text.ts";
import { mayNeedRecovery } from "../../playback/store/selectors.ts";
import { useStarted, useView } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { Stage } from "../../views/cluster/stage.tsx";
import LatestEvents from "../../views/panels/latest-events.tsx";
import { Notices } from "../../views/panels/notices.tsx";
import { Transport } from "../../views/panels/transport.tsx";
import { Header } from "./header.tsx";
import { usePageKeys } from "./page-keys.ts";
import css from "./pages.module.css";
import { type Panel, SidePanels } from "./side.tsx";
import { useChoice } from "./use-choice.ts";
import { usePanels } from "./use-panels.tsx";

const Problems = lazyPanel(() => import("../../views/cluster/panics.tsx"));
const RulesOff = lazyPanel(() => import("../../views/panels/rules-off.tsx"));
/** The timeline is empty until the first leader is elected. */
const Timeline = lazyPanel(() => import("../../views/panels/timeline.tsx"));
const StageTools = lazyPanel(() => import("../../views/cluster/stage-tools.tsx"));
const Announcer = lazyPanel(() => import("../../views/panels/scenes/announcer.tsx"));
const WhySuggestion = lazyPanel(() => import("../../views/why-button/suggestion.tsx"));
const BranchStrip = lazyPanel(() => import("../../features/branches/strip.tsx"));
const Branches = lazyPanel(() => import("./branch-buttons.tsx"));
const HelpDialog = lazyPanel(() => import("./help-dialog.tsx"));

/** Must match the style sheets' breakpoint for the one-column layout. */
const NARROW = "(max-width: 56rem)";

interface Props {
  /** This page's own panels. `usePanels` adds the common ones. */
  readonly panels: readonly Panel[];
  readonly first: string;
  /** The id of the panel in which the user writes values. */
  readonly writesIn?: string;
}

export function Frame({ panels: own, first, writesIn }: Props) {
  const text = useText();
  const narrow = useMedia(NARROW);
  const [help, setHelp] = useState(false);
  const [keys, setKeys] = useState(true);
  const [tall, setTall] = useState(false);
  const panels = usePanels(own);
  const [choice, choose] = useChoice();
  const started = useStarted();
  const needsRecovery = useView(mayNeedRecovery);
  const hasDisabledRules = useView((view) => view.settings.broken.length > 0);
  const openHelp = useCallback(() => setHelp(true), []);
  const show = useCallback((id: string) => choose(id, "page"), [choose]);
  const toWriting = useCallback(() => choose(writesIn, "page"), [choose, writesIn]);

  usePageKeys(keys, openHelp);
  return (
    <div className={css["page"]} data-tall={narrow && tall ? "" : undefined}>
      <Header onHelp={openHelp} />
      <main className={css["main"]}>
        <div className={css["scene"]}>
          <Stage onWrite={writesIn === undefined ? undefined : toWriting} />
          <Notices />
        </div>
        <Suspense fallback={null}>
          {hasDisabledRules ? <RulesOff /> : null}
          {needsRecovery ? <Problems onTab={show} /> : null}
        </Suspense>
        <div className={css["hands"]}>
          <Suspense fallback={null}>{started ? <StageTools /> : null}</Suspense>
          <Suspense fallback={null}>{started ? <Branches /> : null}</Suspense>
          <HintLine />
          <Suspense fallback={null}>{started ? <WhySuggestion stacked /> : null}</Suspense>
        </div>
        <LatestEvents />
      </main>
      <aside className={css["side"]} aria-label={text("tab.list")}>
        {narrow ? (
          <span className={css["taller"]}>
            <Button
              look="quiet"
              square
              aria-pressed={tall}
              aria-label={text("tab.taller")}
              onClick={() => setTall(!tall)}
            >
              <Icon name="taller" />
            </Button>
          </span>
        ) : null}
        <ShowPanel value={show}>
          <SidePanels {...{ panels, first, choice, choose }} />
        </ShowPanel>
        <Suspense fallback={null}>{started ? <Announcer /> : null}</Suspense>
      </aside>
      <footer className={css["foot"]}>
        <Transport />
        <Suspense fallback={null}>{started ? <Timeline Branches={BranchStrip} /> : null}</Suspense>
      </footer>
      {help ? (
        <Suspense fallback={null}>
          <HelpDialog keys={keys} onKeys={setKeys} onClose={() => setHelp(false)} />
        </Suspense>
      ) : null}
    </div>
  );
}

function HintLine() {
  const text = useText();
  const coarse = useMedia("(pointer: coarse)");
  return <p className={css["hint"]}>{text(coarse ? "stage.hint.touch" : "stage.hint")}</p>;
}
