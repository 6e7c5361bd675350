/** The cluster as a row of circles, for the header of the etcd and lock sandboxes. It expands into the Raft view. */
import { requestProgress } from "../panels/scenes/request-progress.ts";
import { use, useMemo } from "react";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useRunState, useView } from "../../playback/live/use.ts";
import { memberIds } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { headlineSelector } from "../cluster/headline.ts";
import { describeStatus, headlineDetails } from "../cluster/labels.ts";
import { Member } from "../cluster/member.tsx";
import StageSummary from "../cluster/stage-summary.tsx";
import { FRAME_MESSAGES } from "./messages.ts";
import css from "./sandbox.module.css";

export function MiniCluster() {
  const language = useLanguage();
  const messages = useMessages(FRAME_MESSAGES);
  const show = use(ShowPanel);
  const head = useView(useMemo(() => headlineSelector(), []));
  const news = useRunState((state) => (head.status.is === "leads" ? requestProgress(language, state) : null));
  return (
    <>
      <h2 className={css["status"]} data-status={head.status.is}>
        {news ?? describeStatus(language, head.status)}
      </h2>
      <p className="sr-only">{headlineDetails(language, head)}</p>
      <div className={css["members"]}>
        {useView(memberIds).map((id) => (
          <Member key={id} id={id} />
        ))}
      </div>
      <Button look="quiet" square aria-label={messages.expand} onClick={() => show("log")}>
        <Icon name="expand" />
      </Button>
      <StageSummary />
    </>
  );
}
