/** Loaded with the engine, because a poster does not need the index of locks. */
import { type Coordinator, type RunSpec, systemOfRun } from "../../../engine/index.ts";

type Calls = Required<Coordinator>;
type SpecsOf<Name extends keyof Calls> = (...given: Parameters<Calls[Name]>) => readonly RunSpec[];

const ofRun = ({ spec }: { readonly spec: RunSpec }): readonly RunSpec[] => [spec];

/** The runs that a call simulates. Any other call is about a run that is already open, or needs only Raft. */
const SPECS: { readonly [Name in keyof Calls]?: SpecsOf<Name> } = {
  open: (_runId, spec) => [spec],
  markMessages: (spec) => [spec],
  commandsOf: ofRun,
  prepareRun: ofRun,
  hasSecrets: ofRun,
  divergesOnThisRuntime: ofRun,
  rerunCommands: ofRun,
  recordReplay: ofRun,
  recordingAt: ofRun,
  recordExcerpt: ofRun,
  compare: (runs) => runs.flatMap(ofRun),
};

export function systemsOfCall(name: keyof Calls, given: readonly unknown[]): readonly string[] {
  const specsOf = SPECS[name] as ((...all: readonly unknown[]) => readonly RunSpec[]) | undefined;
  return specsOf?.(...given).map(systemOfRun) ?? [];
}
