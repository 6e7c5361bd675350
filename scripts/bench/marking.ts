/** Benchmarks marking a class's "Break it" links, from the click on Mark to the last verdict, with a cold worker. */
import { deflateRawSync } from "node:zlib";
import type { Move } from "../../engine/story/challenge/challenge.ts";
import { CHALLENGE_FILES } from "../../engine/story/challenge/course/index.ts";
import { revisionsOf } from "../../engine/story/challenge/course/revisions.ts";
import { type Measurement, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

const STUDENTS = 30;
/** Each student acts this much later than the last, because identical answers are run only once. */
const DELAY_SECONDS = 0.000_01;

function listOf(id: string, solution: readonly Move[]): string {
  const rows = Array.from({ length: STUDENTS }, (_, student) => {
    const answer = solution.map((move) => ({ ...move, at: move.at + student * DELAY_SECONDS }));
    const body = JSON.stringify({ challenge: id, answer, revision: revisionsOf(id).length });
    return `Student ${student},?challenge=${id}#s=1.${deflateRawSync(body).toString("base64url")}`;
  });
  return rows.join("\n");
}

async function timeMarking({ site, newPage }: BrowserFixture, id: string, list: string): Promise<number> {
  const { page, context } = await newPage();
  await page.goto(`${site.address}?mark&challenge=${id}`);
  await page.getByRole("textbox").fill(list);
  const start = performance.now();
  await page.getByRole("button", { name: "Mark", exact: true }).click();
  await page.waitForFunction(() => document.querySelector("main [role=status][aria-busy=false]"));
  const time = performance.now() - start;
  const solved = await page.locator("[data-outcome=solved]").count();
  if (solved !== STUDENTS) throw new Error(`${id}: only ${solved} of ${STUDENTS} solutions were accepted`);
  await context.close();
  return time;
}

/** The result is that of the slowest challenge of the course. */
export async function markClass(fixture: BrowserFixture): Promise<Measurement> {
  const times = new Map<string, number>();
  for (const [id, file] of CHALLENGE_FILES) {
    if (file.kind === "break" && "solution" in file)
      times.set(id, await timeMarking(fixture, id, listOf(id, file.solution as readonly Move[])));
  }
  const value = Math.max(...times.values());
  const slowest = [...times.keys()].find((id) => times.get(id) === value);
  return { value, note: `the slowest challenge, ${slowest}; ${spread([...times.values()])}` };
}
