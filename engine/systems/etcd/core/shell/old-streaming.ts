/** Which pipes the engines without `streamsBySubcommand` treat as endless. Their stored runs must replay unchanged. */
import { type Job, pipeOf } from "./job.ts";
import type { ShellParts } from "./parts.ts";

/** Even a key with one of these names made its command count as one that never ends. */
const ENDLESS = /^(?:watch|keep-alive|lock|elect)$/;

const wasStreamed = ([name = "", ...args]: readonly string[]): boolean =>
  /^(?:cut|awk|jq)$/.test(name) ||
  (/^[ef]?grep$/.test(name) && !args.some((arg) => /^-[a-z]*[cqnm]|^--count/.test(arg)));

/** The filters after the job's command. Null in a newer engine, and for a pipe that waits for its command's end. */
export function filtersByOldRule({ rules, values }: ShellParts, job: Job): (readonly string[])[] | null {
  if (!rules.hasFilters || rules.streamsBySubcommand) return null;
  const [source = [], ...filters] = pipeOf(job)
    .slice(job.stage)
    .map((simple) => values.previewOf(simple));
  return source.some((word) => ENDLESS.test(word)) && filters.every(wasStreamed) ? filters : null;
}
