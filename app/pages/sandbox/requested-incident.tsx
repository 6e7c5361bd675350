/** Answers the URL parameter `incident` with the cluster's dialog, which then plays that incident. */
import { useEffect, useState } from "react";
import type { RunConfig } from "../../../engine/index.ts";
import { INCIDENT_IDS, type IncidentId } from "../../../engine/api/staged-incidents.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { awaitsEngine } from "../../playback/store/selectors.ts";
import { decodeFile } from "../../shared/link/run-file.ts";
import { queryParam, replaceUrl, withChanged } from "../../shared/url/location.ts";
import { invalidParameter } from "../../shared/url/parameters.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { canDescribe } from "../../views/live/describe/can-describe.ts";
import { loadRun } from "./saved-runs.ts";

const DescribeDialog = lazyPanel(() => import("../../views/live/describe/dialog.tsx"));

function removeParameter(): void {
  replaceUrl(location.pathname + withChanged(location.search, { incident: null }) + location.hash);
}

/** The home page and the lock sandbox have the dialog too, and keep their run in a slot of their own. */
async function clusterOfLocks(): Promise<RunConfig | undefined> {
  const saved = loadRun("labs");
  if (saved === null || !("file" in saved)) return undefined;
  const decoded = await decodeFile(new Blob([saved.file]));
  if (!decoded.ok) return undefined;
  const config = decoded.value.view?.incident?.base ?? decoded.value.spec.config;
  return config.topology && config;
}

interface Request {
  readonly incident: IncidentId;
  readonly earlier: RunConfig | undefined;
}

export default function RequestedIncident() {
  const player = usePlayer();
  // The dialog starts from the tab's own run, which may still be being restored.
  const isOpen = useRunState((state) => state.status === "open" && state.goal === null && !awaitsEngine(state));
  const isStageable = useRunState(({ spec }) => canDescribe(spec.config));
  const [request, setRequest] = useState<Request | null>(null);
  useEffect(() => {
    const value = queryParam("incident");
    if (!isOpen || value === null || request !== null) return;
    const incident = INCIDENT_IDS.find((id) => id === value);
    if (incident !== undefined && isStageable) {
      void clusterOfLocks().then((earlier) => setRequest({ incident, earlier }));
    } else {
      removeParameter();
      player.report(invalidParameter("incident", value));
    }
  }, [player, isOpen, isStageable, request]);
  const close = (): void => {
    removeParameter();
    setRequest(null);
  };
  return request && <DescribeDialog {...request} onClose={close} />;
}
