/** Draws the figure of a source's incident. */
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { runPlot } from "../../../engine/story/run-plot.ts";
import { SECOND } from "../../../engine/index.ts";
import { choiceFor, type FigureRun, makeFigure } from "../../features/figure/figure.ts";
import { figureImage } from "../../views/figure/draw.ts";
import { drawStyleOf } from "../../views/image/style.ts";
import type { ImageRequest } from "./arguments.ts";
import { uncaptionedRun } from "./image-source.ts";
import { compute, readSource, type Source } from "./source.ts";

function runOf(source: Source): FigureRun {
  if (source.kind === "story") {
    const { spec, startsAt } = source.story;
    const { commands, endsAt } = runPlot(ALL_SYSTEMS, source.story, []);
    return { spec, commands, at: endsAt, story: { origin: startsAt / SECOND } };
  }
  const { spec, at, story } = source.run;
  // Another release's commands are repeated by their times, and the runs that it compares cannot be.
  return source.isApproximate
    ? { spec, at, commands: uncaptionedRun(source).commands, story: story && { ...story, compared: undefined } }
    : source.run;
}

export async function figureSvg(request: ImageRequest): Promise<string> {
  const { run, usual } = choiceFor(runOf(await readSource(request.source, request.prepare)), request.lang);
  const made = await makeFigure(run, usual, request.lang, compute);
  if (made === null)
    throw new Error("This run has no fault, so it has no figure. Leave out --figure for an image of one moment.");
  return figureImage(drawStyleOf(request), made.figure);
}
