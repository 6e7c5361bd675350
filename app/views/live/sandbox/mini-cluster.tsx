/** The cluster as a row of circles, for the header of the etcd and lock sandboxes. */
import { describeStatus, headlineDetails } from "../../picture/headline/cluster-text.ts";
import { requestProgress } from "../panels/scenes/request-progress.ts";
import { useMemo } from "react";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState, useView } from "../../../playback/live/use.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { headlineSelector } from "../../picture/headline/cluster-status.ts";
import { Member } from "../cluster/member.tsx";
import StageSummary from "../cluster/stage-summary.tsx";
import { useMemberNamer } from "../process-name.tsx";
import css from "./sandbox.module.css";

export function MiniCluster() {
  const language = useLanguage();
  const head = useView(useMemo(() => headlineSelector(), []));
  const name = useMemberNamer("title");
  const news = useRunState((state) => (head.status.is === "leads" ? requestProgress(language, state) : null));
  return (
    <>
      <h2 className={css["status"]} data-status={head.status.is}>
        {news ?? describeStatus(language, head.status, name)}
      </h2>
      <p className="sr-only">{headlineDetails(language, head, name)}</p>
      <div className={css["members"]}>
        {useView(memberIds).map((id) => (
          <Member key={id} id={id} />
        ))}
      </div>
      <StageSummary />
    </>
  );
}
