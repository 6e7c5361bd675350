/**
 * The runs of the etcd page's incidents, as plots whose first fault comes at 1 s. A test compares them with what
 * `engine/incidents` stages.
 */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import type { Command } from "../../../bus/command.ts";
import { at } from "../../../labs/cases/parts.ts";
import { cluster } from "../../../run/cases/case.ts";
import type { RunConfig } from "../../../run/config.ts";
import type { SiteConfig } from "../../../systems/contract/topology.ts";
import type { CostFact, CostSoFar } from "../../facts/costs.ts";
import type { ChapterStart, Localized, Plot, Staging, Story, StoryScene } from "../../story.ts";

export const { config: USUAL } = cluster(7, {
  system: "etcd",
  timing: "etcd",
  preVote: true,
  clients: 0,
  etcd: { console: true, services: false, writer: true },
});

export interface IncidentRun {
  readonly config?: Partial<RunConfig>;
  /** The simulation time of the first fault, which is 3 s after the cluster has its first leader. */
  readonly faultAt?: Micros;
  readonly commands: readonly (readonly [seconds: number, command: Command])[];
  readonly endsAt: number;
  /** The elections whose votes are seen to travel. */
  readonly elections?: readonly (readonly [from: number, to: number])[];
}

export function incidentPlot({ config, faultAt = 4_550 * MS, commands, endsAt, elections = [] }: IncidentRun): Plot {
  return {
    spec: { seed: 7, config: { ...USUAL, ...config } },
    startsAt: faultAt - SECOND,
    steps: commands.map(([seconds, command]) => at(seconds, command)),
    endsAt,
    hasStack: true,
    sampling: { exact: elections },
    figure: {},
  };
}

/** The incident is the story's own run. Its reruns are the `cure`, and the `figure` of both. */
export function withCure(incident: IncidentRun, cure: IncidentRun, name: Localized): Omit<Story, "id"> {
  const [harmed, cured] = [incidentPlot(incident), incidentPlot(cure)];
  const figure = { ...harmed, figure: { compared: { ...cured, name } } };
  return { ...harmed, branches: {}, reruns: { cure: cured, figure } };
}

export function sites(...sizes: readonly number[]): Partial<RunConfig> {
  const all = sizes.map(
    (members, i): SiteConfig => ({
      name: `zone-${"abc"[i]}`,
      members,
      latencies: Array.from({ length: i }, () => 20 * MS),
    }),
  );
  return { members: sizes.reduce((sum, size) => sum + size), topology: { names: [], sites: all } };
}

export const cost = (values: Omit<CostSoFar, "is">): CostSoFar => ({ is: "cost", ...values });
export const STALLED: CostFact = { is: "stalled" };

export const STAGING: Staging = { hasOnlyMembers: true, subject: "servers" };
/** The picture shows a cause, and the figure what the client has got. */
export const MEMBERS = { show: "stack" } as const;
export const FIGURE = { show: "stack", isFigure: true, hurriesOn: true } as const;

export const cureChapter = (label: Localized, topic: Localized): Pick<StoryScene, "chapter" | "branch"> => ({
  chapter: { label, topic, heading: label, headingClaims: [] },
  branch: "cure",
});

const BOTH_COSTS: ChapterStart = {
  label: ["Compare the costs", "比较代价"],
  topic: ["Both runs in one figure", "两次运行，一张图"],
  heading: ["Without the cure,\nand with it.", "没有对策，\n和有对策。"],
  headingClaims: [],
};

/** The last scene. The figure grows until the end of the run, at which the costs are claimed. */
export function figureScene(
  { reruns }: Pick<Story, "reruns">,
  words: Pick<StoryScene, "title" | "text">,
  ...costs: readonly CostSoFar[]
): StoryScene {
  const end = reruns?.["figure"]?.endsAt ?? 0;
  const claims = costs.map((one) => ({ ...one, isFinal: true }) as const);
  return { chapter: BOTH_COSTS, branch: "figure", when: 0, ...words, claims, ...FIGURE, still: end, until: end };
}
