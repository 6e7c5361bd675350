import { type Chart, OPEN, type TraceFormat } from "../../../engine/api/explain.ts";
import { type Micros, SECOND } from "../../../engine/index.ts";
import { saveFile } from "../../shared/ui/save-file.ts";
import { Charts, type RunRecord } from "./charts.ts";

/** Saves the trace up to `at`. For a long run it saves only the chart's detailed interval, named in the file name. */
export async function saveTrace(
  { spec, commands, at }: RunRecord & { readonly at: Micros },
  format: TraceFormat,
  chart?: Chart,
): Promise<void> {
  const charts = new Charts();
  try {
    const { detail } = chart ?? (await charts.chart({ spec, commands, until: at, around: at }));
    const [from, to] = [detail.from, Math.min(detail.to - 1, at)];
    const part = from === 0 && detail.to === OPEN ? "" : `-${Math.floor(from / SECOND)}s-to-${Math.ceil(to / SECOND)}s`;
    const file = await charts.trace({ spec, commands }, { from, to }, format);
    saveFile(file, `lockstep-trace${part}.${format === "shiviz" ? "shiviz.log" : format}`);
  } finally {
    charts.close();
  }
}
