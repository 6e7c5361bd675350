/**
 * `npm run bench`: runs the benchmarks, alone or beside a peer or an earlier commit, and checks their budgets.
 *
 * A missed budget is reported in the table and is not a failure. The exit code is 1 only if a measurement failed.
 * Progress goes to stderr.
 */
import { log } from "../lib/log.ts";
import { rounded } from "./benchmark.ts";
import { Build, WORKING_TREE } from "./build.ts";
import { checkBenchmarks } from "./check.ts";
import { checkOut } from "./commit.ts";
import type { Benchmark, Measure } from "./definition.ts";
import { engineBenchmarks } from "./engine.ts";
import { exploreBenchmarks } from "./explore.ts";
import { gatewayBenchmarks } from "./gateway.ts";
import { COMPARISON_ROUNDS, readOptions, select, USAGE } from "./options.ts";
import { pageBenchmarks } from "./page.ts";
import { table } from "./report.ts";
import { type BenchmarkResult, type OtherSide, resultOf } from "./result.ts";
import { alternate, type Side } from "./rounds.ts";
import { scalingBenchmarks } from "./scaling.ts";

/** A peer or an earlier commit: how to measure it, or why it cannot be measured. */
interface Rival {
  readonly role: "peer" | "against";
  readonly name: string;
  readonly side: Side | string;
}

export async function bench(args: readonly string[]): Promise<number> {
  const options = readOptions(args);
  if (options.help) {
    process.stdout.write(`${USAGE}\n`);
    return 0;
  }
  const groups = [
    pageBenchmarks(options.long),
    engineBenchmarks(),
    gatewayBenchmarks(),
    exploreBenchmarks(),
    checkBenchmarks(),
    scalingBenchmarks(),
  ];
  const chosen = select(groups.flat(), options);
  const build = new Build(WORKING_TREE, null, log);
  const earlier = options.against === null ? null : await checkOut(options.against, WORKING_TREE, log);
  // Peers are prepared first, so that a missing one is reported before minutes of measuring.
  const plans = chosen.map((benchmark) => ({
    benchmark,
    rivals: [
      ...(options.peers ? peerOf(benchmark, build) : []),
      ...(earlier === null ? [] : [commitOf(benchmark, earlier)]),
    ],
  }));
  for (const { benchmark, rivals } of plans)
    for (const { name, side } of rivals)
      if (typeof side === "string") log(`${benchmark.name} runs without ${name}: ${side}`);

  const results: BenchmarkResult[] = [];
  let failed = false;
  for (const { benchmark, rivals } of plans) {
    log(`${benchmark.name} …`);
    const measured = rivals.flatMap(({ side }) => (typeof side === "string" ? [] : [side]));
    const sides = [sideOf(build.label, benchmark.unit, benchmark.measure, build), ...measured];
    const all = await alternate(sides, options.rounds ?? (measured.length > 0 ? COMPARISON_ROUNDS : 1));
    failed ||= all.some((samples) => samples instanceof Error);
    const [ours] = all;
    if (ours === undefined || ours instanceof Error) continue;
    const others = rivals.map(({ role, name, side }): [string, OtherSide] => {
      const samples = typeof side === "string" ? side : (all[sides.indexOf(side)] ?? []);
      return [
        role,
        { name, samples: samples instanceof Error ? `failed: ${samples.message.split("\n", 1)[0]}` : samples },
      ];
    });
    results.push(resultOf(benchmark, ours, Object.fromEntries(others)));
  }
  const method = describeMethod(options.peers ? chosen : [], earlier);
  if (options.json) process.stderr.write(method);
  process.stdout.write(options.json ? `${JSON.stringify(results)}\n` : table(results) + method);
  return failed ? 1 : 0;
}

function peerOf({ peer, unit }: Benchmark, build: Build): readonly Rival[] {
  if (peer === undefined) return [];
  const measure = peer.prepare(log);
  const side = typeof measure === "string" ? measure : sideOf(peer.name, unit, measure, build);
  return [{ role: "peer", name: peer.name, side }];
}

function commitOf({ name, unit, measure, requires = name }: Benchmark, earlier: Build): Rival {
  const rival = { role: "against", name: earlier.label } as const;
  if (requires === null) return { ...rival, side: "this benchmark can only measure the working tree" };
  if (!earlier.hasBenchmark(requires)) return { ...rival, side: "that commit predates this benchmark" };
  return { ...rival, side: sideOf(earlier.label, unit, measure, earlier) };
}

function sideOf(name: string, unit: string, measure: Measure, build: Build): Side {
  return async (round) => {
    try {
      const measured = await measure({ build, round, log: (line) => log(`  ${line}`) });
      log(`  round ${round + 1}, ${name}: ${rounded(measured.value)} ${unit} (${measured.note})`);
      return measured;
    } catch (error) {
      log(`  ${name} FAILED: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
      throw error;
    }
  };
}

/** Says what each side of the comparisons does. */
function describeMethod(withPeers: readonly Benchmark[], earlier: Build | null): string {
  const paragraphs = [...new Set(withPeers.flatMap(({ peer }) => (peer === undefined ? [] : [peer.method])))].map(
    (method) => {
      const users = withPeers.filter(({ peer }) => peer?.method === method);
      return [`${users.map(({ name }) => name).join(", ")}, beside ${users[0]?.peer?.name}:`, ...method];
    },
  );
  if (earlier !== null)
    paragraphs.push([
      `Against ${earlier.label}:`,
      "Its site and its gateway are built by its own scripts, and driven by today's benchmarks.",
      "The engine's benchmarks are its own, including its list of lock stories. Both sides use the same Chromium and Node.",
    ]);
  if (paragraphs.length > 0)
    paragraphs.unshift([
      "A ratio is Lockstep's value divided by the other side's in the same round: the median, and the range.",
    ]);
  return paragraphs.map((lines) => `\n${lines.join("\n  ")}\n`).join("");
}
