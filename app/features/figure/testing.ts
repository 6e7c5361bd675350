/** Figures of scripted runs, for tests. */
import { stageIncident } from "../../../engine/incidents/stage.ts";
import type { IncidentId } from "../../../engine/api/staged-incidents.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { Lang } from "../../i18n/lang.ts";
import { computeInPage } from "../../playback/testing.ts";
import { ScriptedRun } from "../../views/picture/testing.ts";
import { choiceFor, type FigureRun, type MadeFigure, makeFigure } from "./figure.ts";

export async function scriptedRun(script: string): Promise<FigureRun> {
  const { spec, run, view } = await ScriptedRun.of(script);
  return { spec, commands: run.commands, at: view.at, view: {} };
}

/** The page after an incident's cure has played. */
export function curedRun(settings: string, id: IncidentId): FigureRun {
  const { spec } = new ScriptedRun(settings);
  const incident = { ...stageIncident(ALL_SYSTEMS, id, spec), isCured: true } as const;
  const { config, commands, until } = incident.runs[1];
  return { spec: { ...spec, config }, commands, at: until, view: { incident } };
}

export async function figureOfRun(given: FigureRun, lang: Lang = "en"): Promise<MadeFigure> {
  const { run, usual } = choiceFor(given, lang);
  const made = await makeFigure(run, usual, lang, computeInPage);
  if (made === null) throw new Error("The run has no figure.");
  return made;
}
