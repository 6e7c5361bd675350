/** Runs every lock's program, and checks the cards' text against the servers' holder. */
import { expect, it } from "vitest";
import { present, SECOND } from "../../../engine/index.ts";
import { DECLARED, LAB_STORIES, labRunConfig, withProgram } from "../../../engine/lab-stories.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { holderOf, rowsOf, standsForClient } from "../../playback/store/lock-facts.ts";
import { applyDelta, EMPTY_MIRROR } from "../../playback/store/mirror.ts";
import { cardText, type ClientRow, goalOf } from "./card-text.ts";
import { lockLanes } from "./lanes.ts";

await loadLang("en");
const EN = languageOf("en");
const { lab: THREE } = present(
  LAB_STORIES.find(({ id }) => id === "three-clients-mended"),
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
      // oxlint-disable-next-line no-await-in-loop
      view = applyDelta(view, (await engine.advance("run", at, Number.POSITIVE_INFINITY)).delta);
      const lab = present(view.lab, "a lab");
      const rows = rowsOf(lab).filter((row): row is ClientRow => row.client !== null && standsForClient(row));
      const cards = rows.map((row) => ({ id: row.client.id, ...cardText(EN, lab, row) }));
      for (const { belief } of cards) beliefs.add(belief);
      const wrong = cards.filter(({ id, isTrue }) => isTrue === true && id !== holderOf(lab)?.client);
      expect(["lock", "lead"].includes(goalOf(lab)) ? wrong : []).toEqual([]);
      expect(JSON.stringify(cards)).not.toMatch(/undefined|null|NaN/);
    }
    expect(beliefs.size).toBeGreaterThan(1);
    expect(
      lockLanes(view, view.at, EN)
        .map(({ name }) => name)
        .slice(0, 3),
    ).toEqual(["A", "B", "C"]);
  },
);
