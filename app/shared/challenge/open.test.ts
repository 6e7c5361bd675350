import { expect, it } from "vitest";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { packLink } from "../link/link.ts";
import { encodeChallenge, type NamedChallenge } from "./file.ts";
import { builtIn, submissionIn } from "./open.ts";

const current = (id: string) => (builtIn(id) as { value: NamedChallenge }).value;

/** The engines of the run that judges a link, and of the link that the judged board gives again. */
function enginesOf(link: string, id: string) {
  const submission = submissionIn(link, current(id));
  if (!submission?.ok) return submission?.problem.why;
  const { challenge, engine } = submission.value.judge;
  return [challenge.kind === "fix" ? challenge.engine : challenge.plot.spec.engine, engine];
}

it.each([
  ["outlive-the-ttl", [{ at: 1, do: "crash", on: "n1" }]],
  ["fence-both", "// a program"],
])("an answer to %s is judged by the engine that made its link", async (id, answer) => {
  const { revision } = current(id);
  const linkOf = async (fields: object) =>
    ((await packLink({ challenge: id, answer, ...fields })) as { value: string }).value;
  const today = (await encodeChallenge(current(id), answer)) as { value: string };
  expect(enginesOf(today.value, id)).toEqual([undefined, undefined]);
  expect(enginesOf(await linkOf({ revision }), id)).toEqual([13, 13]);
  expect(enginesOf(await linkOf({ revision: 1, engine: ENGINE_VERSION }), id)).toEqual([13, 13]);
  expect(enginesOf(await linkOf({ revision, engine: ENGINE_VERSION + 1 }), id)).toBe("newer");
});
