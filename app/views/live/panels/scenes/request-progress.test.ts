import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import { ScriptedRun } from "../../../picture/testing.ts";
import { requestProgress } from "./request-progress.ts";

it("stops naming a request's last event once the request is stuck", async () => {
  await loadLang("en");
  const run = await ScriptedRun.of("run etcd services=off; at 4; split n2; type put --endpoints=n2:2379 a 1; at 4.5");
  const progress = () => requestProgress(languageOf("en"), { view: run.view, playing: false, speed: "auto" });
  expect(progress()).toBe("n2 appends the put to its log.");
  await run.do("at 7");
  expect(progress()).toBeNull();
});
