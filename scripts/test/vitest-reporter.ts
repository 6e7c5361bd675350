import type { TestCase, TestModule } from "vitest/node";
import { write } from "../lib/files.ts";
import { result, sum } from "./results.ts";

/** Writes a `Result` to the file that TEST_REPORT names. Vitest's JSON report has neither skip reasons nor retries. */
export default class Reporter {
  onTestRunEnd(modules: readonly TestModule[]) {
    const tests = modules.flatMap(({ children }) => [...children.allTests()]);
    const timed = modules.map((module) => result({ times: [[module.relativeModuleId, module.diagnostic().duration]] }));
    write(process.env["TEST_REPORT"] ?? "", JSON.stringify(sum([...tests.map(resultOf), ...timed])));
  }
}

function resultOf(test: TestCase) {
  const outcome = test.result();
  if (outcome.state === "skipped") return result({ skipped: [outcome.note ?? `no reason given for "${test.name}"`] });
  if (outcome.state !== "passed") return result({ failed: 1 });
  return result(test.diagnostic()?.flaky ? { flaky: [test.fullName] } : { passed: 1 });
}
