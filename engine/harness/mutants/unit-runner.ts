/**
 * Runs unit tests on a mutated copy of the sources. A bundler's plugin could not apply these mutants, because Node loads
 * the engine in tests, and esbuild reads the guest's files from the disk.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, symlinkSync, unlinkSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { execPath } from "node:process";
import { mutatedSource, sourceOf } from "./runner.ts";
import type { UnitMutant } from "./unit-catalogue.ts";

const ROOT = join(import.meta.dirname, "../../..");
const SOURCES = /^(?:app|bin|e2e|engine|examples|scripts|.*\.(?:json|ts))$/;
const TIMEOUT_MS = 300_000;

interface TestResult {
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

export class UnitRunner {
  readonly #copy: string;

  private constructor(copy: string) {
    this.#copy = copy;
  }

  static async create(folder: string): Promise<UnitRunner> {
    const copy = join(folder, "sources");
    for (const name of readdirSync(ROOT).filter((one) => SOURCES.test(one)))
      await cp(join(ROOT, name), join(copy, name), { recursive: true });
    symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"), "junction");
    return new UnitRunner(copy);
  }

  /** @returns the first of the mutants' tests that is missing or fails without a mutant, or null */
  checkBaseline(mutants: readonly UnitMutant[]): string | null {
    const passed = this.#run(mutants).filter(({ status }) => status === "passed");
    const failing = mutants.find(({ meant }) => !passed.some(({ title }) => title === meant));
    return failing === undefined ? null : `${failing.testFile}: ${failing.meant}`;
  }

  /** @returns the assertion that fails with the mutant, or null. A crash or a timeout does not count. */
  failureWith(mutant: UnitMutant): string | null {
    const file = join(this.#copy, "engine", mutant.file);
    writeFileSync(file, mutatedSource(mutant));
    try {
      const test = this.#run([mutant]).find(({ title }) => title === mutant.meant);
      return /^AssertionError: (.*)/.exec(test?.failureMessages[0] ?? "")?.[1] ?? null;
    } finally {
      writeFileSync(file, sourceOf(mutant));
    }
  }

  #run(mutants: readonly UnitMutant[]): TestResult[] {
    const report = join(this.#copy, "report.json");
    const vitest = join(ROOT, "node_modules/vitest/vitest.mjs");
    const files = mutants.map(({ testFile }) => testFile);
    const titles = mutants.map(({ meant }) => meant.replaceAll(/[^\w ]/g, "\\$&")).join("|");
    const flags = ["--maxWorkers=1", "--reporter=json", `--outputFile=${report}`];
    const { stderr, error } = spawnSync(execPath, [vitest, "run", ...files, "-t", titles, ...flags], {
      cwd: this.#copy,
      encoding: "utf8",
      timeout: TIMEOUT_MS,
    });
    if (!existsSync(report)) throw new Error(`Vitest wrote no report: ${error?.message ?? stderr}`);
    const { testResults } = JSON.parse(readFileSync(report, "utf8")) as {
      testResults: { assertionResults: TestResult[] }[];
    };
    unlinkSync(report);
    return testResults.flatMap(({ assertionResults }) => assertionResults);
  }
}
