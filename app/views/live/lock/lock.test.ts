/** Runs every lock's program, and checks the cards' text against the servers' holder. */
import { expect, it } from "vitest";
import { present, SECOND } from "../../../../engine/index.ts";
import { DECLARED, LAB_CASES, labRunConfig, withProgram } from "../../../../engine/api/lock-labs.ts";
import { inPageCoordinator } from "../../../../engine/worker/in-page-systems.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { rowsOf, standsForClient } from "../../../shared/view/lock-facts.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { variablesOf } from "../debugger/client-variables.ts";
import { cardModel, type ClientRow, hasLock } from "../../stage/lock/card-model.ts";
import { liveLanes } from "../timeline/live-lanes.ts";

await loadLang("en");
const EN = languageOf("en");
const { lab: THREE } = present(
  LAB_CASES.find(({ id }) => id === "three-clients-mended"),
  "the first story",
);

it.each([...new Map(DECLARED.toReversed().map((program) => [program.lock.id, program]))])(
  "%s: a card says yes only for the actual holder",
  async (_, program) => {
    const engine = inPageCoordinator();
    const config = labRunConfig(withProgram(THREE, program));
    let view = applyDelta(EMPTY_MIRROR, (await engine.open("run", { seed: 1, config }, [], null)).delta);
    const beliefs = new Set<string>();
    for (let at = THREE.warmUp; at < THREE.warmUp + 8 * SECOND; at += SECOND / 4) {
      view = applyDelta(view, (await engine.advance("run", at, Number.POSITIVE_INFINITY)).delta);
      const lab = present(view.lab, "a lab");
      const rows = rowsOf(lab).filter((row): row is ClientRow => row.client !== null && standsForClient(row));
      const cards = rows.map((row) => ({ id: row.client.id, ...cardModel(EN, lab, accountFor(view), row, null) }));
      for (const { text } of cards) beliefs.add(text[0]);
      const wrong = cards.filter(
        ({ id, isTrue }) => isTrue === true && id !== lab.held.find(({ to }) => to === null)?.client,
      );
      expect(hasLock(lab) ? wrong : []).toEqual([]);
      expect(JSON.stringify(cards)).not.toMatch(/undefined|null|NaN/);
    }
    expect(beliefs.size).toBeGreaterThan(1);
    expect(
      liveLanes(view, view.at, EN)
        .map(({ name }) => name)
        .slice(0, 3),
    ).toEqual(["A", "B", "C"]);
  },
);

it.each(["etcd-fair-mended", "zookeeper-mended"])("%s: lanes and variables show the queue", async (id) => {
  const engine = inPageCoordinator();
  const program = present(
    DECLARED.find((one) => one.id === id),
    id,
  );
  const config = labRunConfig(withProgram(THREE, program));
  let view = applyDelta(EMPTY_MIRROR, (await engine.open("run", { seed: 1, config }, [], null)).delta);
  view = applyDelta(view, (await engine.advance("run", THREE.warmUp + 2 * SECOND, Number.POSITIVE_INFINITY)).delta);
  const waits = liveLanes(view, view.at, EN).map(({ bands }) =>
    bands.filter(({ kind, from, to }) => kind === "waiting" && to - from > SECOND / 2),
  );
  expect(waits.slice(0, 3).map((bands) => bands.map(({ label }) => label))).toEqual([
    [],
    ["waits for A"],
    ["waits for B"],
  ]);
  const queues = view.lab?.clients.map((client) => variablesOf(client).find(({ name }) => name === "queue")?.value);
  expect(queues).toEqual(["[A]", "[A,B]", "[A,B,C]"]);
});
