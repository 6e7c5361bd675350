import { mkdirSync, writeFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { runPackage, TOOLS } from "../../../scripts/lib/process.ts";

const HOST = `import { mount } from "lockstep/embed";
import "lockstep/embed/element";
import "lockstep/embed/reveal";
const stage = await mount("#here", { story: "figure-8" });
await stage.do({ type: "crash", process: "leader" });
document.addEventListener("lockstep-leader", ({ detail }) => detail.id?.length);
await stage.do({ type: "explode" });
`;

test("the package's types accept only the engine's commands", async () => {
  mkdirSync(test.info().outputDir, { recursive: true });
  const file = test.info().outputPath("host.ts");
  writeFileSync(file, HOST);
  const flags = ["--ignoreConfig", "--noEmit", "--strict", "--pretty", "false", "--module", "nodenext", file];
  const { output } = await runPackage(TOOLS.tsc, flags, { output: "keep" });
  expect(output.trim().split("\n")).toEqual([expect.stringMatching(/host\.ts\(7,.*"explode"/)]);
});
