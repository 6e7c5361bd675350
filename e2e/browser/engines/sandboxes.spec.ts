/** Longer journeys in Firefox and WebKit. The other specs cover them in Chromium. */
import { SEED } from "../cluster.ts";
import { test } from "./fixture.ts";
import type { Visitor } from "./visitor.ts";
import { variantOf } from "../tiers.ts";

const LONGER_JOURNEY = variantOf("the site");

async function runLines(visitor: Visitor, client: string): Promise<void> {
  for (let line = 1; line <= 8; line++) await visitor.click(new RegExp(`^Step ${client} run line ${line}`));
}

for (const engine of ["Firefox", "WebKit"] as const)
  test.describe(engine, () => {
    test.use({ engine });

    test("a vote is denied, and a reload keeps the run", LONGER_JOURNEY, async ({ visitor }) => {
      await visitor.open(`/?seed=${SEED}&speed=1`);
      await visitor.see(/n5: leader/);
      await visitor.click(/^Write x=1/);
      // With a shorter log, n2 and n3 would be refused for another reason.
      for (const id of ["n2", "n3"]) await visitor.see(new RegExp(`${id}’s log, matchIndex 2`));
      await visitor.select(/^Speed/, "0.01");
      await visitor.click(/^Pause/);
      await visitor.openMenuOf(/^n2: /);
      await visitor.click(/^Time out now/);
      await visitor.openMenuOf(/^n3: /);
      await visitor.click(/^Time out now/);
      await visitor.click(/^Play/);
      // The tally opens on the rival with more votes, which depends on the instant of the pause.
      await visitor.click(/^n2$/);
      await visitor.see(/n3 voted no: already voted for n3 in this term/);
      await visitor.click(/^Pause/);
      await visitor.click(/^n1: /);
      await visitor.see(/n1: crashed/);
      await visitor.driver.reload();
      await visitor.see(/n1: crashed/);
    });

    test("a lease expires", { tag: engine === "WebKit" ? [] : "@long" }, async ({ visitor }) => {
      await visitor.open("/?sandbox=etcd");
      await visitor.see(/\/services\/api-2/);
      await visitor.click(/^Crash api-2/);
      await visitor.select(/^Speed/, "10");
      await visitor.see(/\/services\/api-2[^/]*deleted at revision \d/);
    });

    test("C goes before A, and fencing stops a stale write", LONGER_JOURNEY, async ({ visitor }) => {
      await visitor.open("/?sandbox=locks");
      await visitor.see(/A: holds the lock/);
      await visitor.click(/^› Step through it/);
      await visitor.click(/^Restart and step/);
      await visitor.see(/No client has run a line yet/);
      await visitor.click(/^Step C /);
      await runLines(visitor, "C");
      await visitor.see(/C checked whether it is first in the queue: yes/);
      await runLines(visitor, "A");
      await visitor.see(/A checked whether it is first in the queue: no. The queue is now C, A/);
      await visitor.click(/^⋯/);
      await visitor.click(/^Reset/);
      await visitor.see(/A: holds the lock/);
      await visitor.click(/^Pause A just before its write/);
      await visitor.see(/A is paused before its write/);
      await visitor.select(/^Speed/, "10");
      await visitor.click(/^Let A write/);
      await visitor.see(/Invariant violated: 1 increment lost/);
      await visitor.click(/^Go back and fence writes/);
      await visitor.see(/Let A write earlier/);
      await visitor.see(/Invariant holds/);
    });

    test("a user's lock is searched", LONGER_JOURNEY, async ({ visitor }) => {
      await visitor.open("/?sandbox=locks&edit=redis-buggy");
      // Without a graphics card, drawing the run takes the cores that the search needs.
      await visitor.click(/^Pause$/);
      await visitor.see(/Violated by a/);
    });
  });
