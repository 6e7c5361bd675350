import { write } from "../lib/files.mjs";
import { result, sum } from "./results.mjs";

/** Writes a `Result` to the file that TEST_REPORT names. Vitest's JSON report has neither skip reasons nor retries. */
export default class Reporter {
  /** @param {readonly import("vitest/node").TestModule[]} modules */
  onTestRunEnd(modules) {
    const tests = modules.flatMap(({ children }) => [...children.allTests()]);
    const timed = modules.map((module) => result({ times: [[module.relativeModuleId, module.diagnostic().duration]] }));
    write(process.env["TEST_REPORT"] ?? "", JSON.stringify(sum([...tests.map(resultOf), ...timed])));
  }
}

/** @param {import("vitest/node").TestCase} test */
function resultOf(test) {
  const outcome = test.result();
  if (outcome.state === "skipped") return result({ skipped: [outcome.note ?? `no reason given for "${test.name}"`] });
  if (outcome.state !== "passed") return result({ failed: 1 });
  return result(test.diagnostic()?.flaky ? { flaky: [test.fullName] } : { passed: 1 });
}
