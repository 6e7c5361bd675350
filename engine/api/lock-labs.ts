/** Engine entry point for the lock labs. The app loads it when it shows one. */
export {
  LAB_CLIENTS_MAX,
  LAB_SERVERS_MAX,
  LAB_SYSTEMS,
  type LabClientSpec,
  type LabConfig,
  optionsOf,
  serverOptionsOf,
  releaseOf,
} from "../labs/config.ts";
export { formatValue } from "../labs/time-limits.ts";
export { checkLab, type LabProblem, labProblem } from "../labs/validation.ts";
export { COMPARISONS, type Comparison } from "../labs/compare.ts";
export { DECLARED, backingSystemOf } from "../labs/catalog.ts";
export {
  type LabOverride,
  overridesOf,
  fieldsOf,
  withClients,
  withCluster,
  withOptions,
  without,
  withoutCluster,
  withParams,
  withProgram,
  withResource,
  withServers,
} from "../labs/form.ts";
export type { LabField } from "../labs/lock.ts";
export type { Option, OptionSpecs, OptionValue, OptionValues } from "../systems/contract/options.ts";
export { SYSTEM_INFO } from "../systems/all/about.ts";
export { LAB_CASES } from "../labs/all-cases.ts";
export { labRunConfig } from "../run/labs.ts";
export {
  languagesOf,
  type ListingFiles,
  LANGUAGES,
  listingIn,
  type ListingLanguage,
  type ListingLine,
  variantsIn,
} from "../labs/listings/listings.ts";
export { linesOfMove, movesOf, verdictOf } from "../labs/listings/stops.ts";
export { isBlocked, mainThreadOf, moveKey } from "../labs/threads.ts";
export { ALL_STORIES } from "../story/catalog.ts";
export { declarationOf, type DeclaredProgram, hasResource, usualProgramOf } from "../labs/catalog.ts";
export { sampleOf } from "../story/recorders/program-sample.ts";
export { STEP_SPAN } from "../run/debug-request.ts";
export {
  type Fencing,
  FENCINGS,
  clientIds,
  fencingOf,
  lockOf,
  paramsOf,
  programOf,
  withFencing,
} from "../labs/config.ts";
export { withCounterLines } from "../labs/listings/counter.ts";
export { switchedOffIn } from "../labs/listings/switched-off.ts";
export {
  confirmed,
  driverOffset,
  type Files,
  guessesIn,
  isDraft,
  joinSource,
  type Place,
  placeOf,
  splitSource,
} from "../labs/own/driver.ts";
export { isVariableName, type LabSource, lineOfStep, type Untested } from "../labs/own/source.ts";
export {
  isOtherRuntime,
  markedRedlock,
  PACKAGES,
  packagesIn,
  REDLOCK_VERSIONS,
  versionsIn,
  withRedlock,
} from "../systems/all/libraries.ts";
export { lineKey } from "../labs/threads.ts";
export { usesSentinel } from "../labs/own/sentinel.ts";
