/** Measures the time to seek to an arbitrary position in a long recording. */
import { present } from "../../engine/base/assert.ts";
import { MS } from "../../engine/base/units.ts";
import { DEFAULT_CONFIG } from "../../engine/run/config.ts";
import { Run } from "../../engine/run/run.ts";
import { clientIds } from "../../engine/systems/contract/cluster.ts";
import { type Measurement, median, stopwatch } from "./benchmark.ts";

const EVENTS = 100_000;
const MOMENTS = 60;
const TIMES = 5;

/** Reports the slowest of many positions, each the median of several tries. Long and short seeks alternate. */
export async function measureSeek(): Promise<Measurement> {
  const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
  const client = present(clientIds(DEFAULT_CONFIG)[0], "a client");
  for (let i = 0; run.position.n < EVENTS; i += 1) {
    run.command({ type: "write", client, member: null, value: `value ${i}` });
    await run.advance(run.position.at + 100 * MS);
  }
  const end = run.head.at;
  const moments = Array.from({ length: MOMENTS }, (_, i) => Math.floor((end * ((i * 37) % MOMENTS)) / MOMENTS));
  const tries = moments.map((): number[] => []);
  for (let time = 0; time < TIMES; time += 1) {
    for (const [i, moment] of moments.entries()) {
      const spent = stopwatch();
      run.seek(moment);
      run.delta();
      tries[i]?.push(spent());
    }
  }
  const costs = tries.map((one) => median(one));
  const summary = `${run.head.n} events, ${(end / 1_000_000).toFixed(0)} virtual s, ${run.commands.length} commands`;
  return {
    value: Math.max(...costs),
    note: `worst of ${MOMENTS} moments; their median ${median(costs).toFixed(1)} ms; ${summary}`,
  };
}
