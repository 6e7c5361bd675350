/** A sandbox's view in the live frame, with what only the page adds to that. */
import { type ReactNode, useMemo, useState } from "react";
import { picturedIn } from "../../../engine/index.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { useRunState, useView } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { queryParam } from "../../shared/url/location.ts";
import { siteUrl, storyPath } from "../../shared/url/site.ts";
import { mayNeedRecovery } from "../../shared/view/facts.ts";
import { awaitsEngine, showsLayers, subjectOf } from "../../playback/store/selectors.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { canDescribe } from "../../views/live/describe/can-describe.ts";
import { type PlainParts, PlainView } from "../../views/live/plain/view.tsx";
import { CONTROL_MESSAGES } from "../../views/live/stack/messages.ts";
import { LiveFrame } from "../../views/live/stack/frame/frame.tsx";
import type { FrameProps } from "../../views/live/stack/frame/headline-row.tsx";
import { LIVE_MESSAGES } from "../../views/live/stack/frame/messages.ts";
import { PictureView } from "../../views/live/stack/frame/view.tsx";
import { useRuler } from "../../views/picture/paint/use-ruler.ts";
import css from "./frame.module.css";
import EtcdStack from "../../views/live/stack/etcd/live-etcd.tsx";
import { IncidentsButton } from "./incidents-button.tsx";
import { usePanelState } from "./panel-state.ts";
import { useSession } from "./session.ts";

const Problems = lazyPanel(() => import("../../views/live/cluster/panics.tsx"));
const DisabledRulesBanner = lazyPanel(() => import("../../views/live/panels/disabled-rules-banner.tsx"));
const DescribeEntry = lazyPanel(() => import("./describe-entry.tsx"));
const IncidentsDialog = lazyPanel(() => import("../../views/live/incidents/dialog.tsx"));
const RequestedIncident = lazyPanel(() => import("./requested-incident.tsx"));
const IncidentPanel = lazyPanel(() => import("../../views/live/incidents/panel.tsx"));
const Branches = lazyPanel(() => import("./branch-buttons.tsx"));
const BranchesDialog = lazyPanel(() => import("../../features/branches/dialog.tsx"));

const BRANCHES = <Branches />;

interface Props {
  readonly plain: PlainParts | undefined;
  readonly loading: string | undefined;
  /** The header's controls, if it has no room for them. */
  readonly tools: ReactNode;
  readonly show: (panel: string) => void;
}

export function Main({ plain, loading, tools, show }: Props) {
  const kind = useRunState(subjectOf);
  const hasPicture = useRunState(showsLayers) && loading === undefined;
  // The home page says what this is, and links to the tour.
  const isInviting = useSession().isHome && kind === "labs" && hasPicture;
  const isDebugging = usePanelState((state) => state.isDebugging) && !hasPicture && plain?.isWide !== true;
  const lang = useLang();
  const { systems, tour, ...messages } = useMessages(CONTROL_MESSAGES);
  const pictured = useView(picturedIn);
  const introduction = messages.introduction(systems[pictured ?? "etcd"]);
  const { timeline } = useMessages(LIVE_MESSAGES);
  const isStarting = useRunState((state) => awaitsEngine(state) || state.status === "opening");
  const needsRecovery = useView(mayNeedRecovery) && !isStarting;
  // A link can open this dialog while its button is hidden under "More controls".
  const compared = useRunState((state) => state.compared);
  const hasDisabledRules = useView((view) => view.settings.broken.length > 0);
  const link = useMemo(() => <a href={siteUrl(storyPath("tour", lang))}>{tour}</a>, [lang, tour]);
  const ruler = useRuler();
  const aside = {
    width: ruler.roomFor(introduction, { size: 15 }),
    isTall: true,
    content: (
      <p>
        {introduction} {link}
      </p>
    ),
  };
  const topology = useRunState(({ view }) => view.topology);
  const incident = useRunState((state) => state.incident);
  const [isChoosing, setChoosing] = useState(false);
  const incidents = useMemo(() => <IncidentsButton onOpen={() => setChoosing(true)} />, []);
  // An incident may move the run to another cluster.
  const isStageable = useRunState(({ spec }) => canDescribe(spec.config));
  const more = (
    <>
      {kind !== "raft" && <DescribeEntry />}
      <Button onClick={() => show("timeline")}>{timeline}</Button>
      {tools}
      {tools && isInviting && link}
    </>
  );
  const viewIn = (frame: FrameProps): ReactNode => {
    if (hasPicture) return <PictureView {...frame} EtcdStack={EtcdStack} typing="invited" />;
    if (plain !== undefined) return <PlainView {...frame} {...plain} />;
    return (
      <p role="status" className={css["loading"]}>
        {loading}
      </p>
    );
  };
  return (
    <main
      className={css["main"]}
      data-sandbox={hasPicture ? "picture" : kind}
      data-debugging={isDebugging ? "" : undefined}
    >
      <div className={css["banner"]}>{hasDisabledRules ? <DisabledRulesBanner /> : null}</div>
      <LiveFrame
        aside={isInviting ? aside : null}
        branches={BRANCHES}
        canAct={loading === undefined}
        incidents={isStageable && (kind === "etcd" || pictured === "etcd") && incidents}
        more={loading === undefined && more}
      >
        {viewIn}
      </LiveFrame>
      <div className={css["emergency"]}>
        {incident && <IncidentPanel incident={incident} />}
        {needsRecovery ? <Problems onTab={show} /> : null}
      </div>
      {isChoosing && <IncidentsDialog onClose={() => setChoosing(false)} />}
      {queryParam("incident") !== null && <RequestedIncident />}
      {compared === undefined ? null : <BranchesDialog compared={compared} topology={topology} />}
    </main>
  );
}
