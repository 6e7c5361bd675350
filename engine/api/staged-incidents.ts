/** Engine entry point for the incidents that a page stages. The worker does the staging. */
export { fitsOwnCluster } from "../incidents/clusters.ts";
export {
  FAULT_FIGURES,
  INCIDENT_IDS,
  type IncidentId,
  STAGED_RUN_MAX,
  type StagedIncident,
  type StagedRun,
  startOf,
  TUNED_TIMERS,
} from "../incidents/incident.ts";
export { type Side, sideOf } from "../incidents/side.ts";
export { HARMS, hasHappened, hasHelped } from "../incidents/verdict.ts";
