/** The sandboxes in the Firefox that `FIREFOX_PATH` names. */
import { env } from "node:process";
import { currentLeader, hashIn, leader, member, openCluster, pause, SEED, shareLink, write } from "./cluster.ts";
import { runInFirefox } from "./firefox/driver.ts";
import type { Step } from "./firefox/steps.ts";
import { expect, test } from "./harness.ts";

const FIREFOX = env["FIREFOX_PATH"] ?? "";

test.skip(FIREFOX === "", "FIREFOX_PATH is not set");
test.slow();

test("a run shared from Chromium is identical in Firefox, and continues there", async ({ page }) => {
  await openCluster(page);
  await member(page, (await currentLeader(page)).id).click();
  await expect(leader(page)).toHaveCount(1);
  await write(page, "pears");
  await pause(page);
  const link = await shareLink(page);
  const { id, term } = await currentLeader(page);

  const { search, hash } = new URL(link);
  const { errors, values } = await runInFirefox(FIREFOX, `/${search}${hash}`, [
    { see: `${id}: leader, term ${term}\\b` },
    { click: "Share" },
    { read: "Link" },
    { click: "Close" },
    { click: "Play" },
    { click: `${id}: leader` },
    { see: `: leader, term (?!${term}\\b)` },
  ]);
  expect(errors).toStrictEqual([]);
  expect(values.map(hashIn)).toStrictEqual([hashIn(link)]);
});

const VOTE_DENIED: readonly Step[] = [
  { see: "n5: leader" },
  { click: "Write x=1" },
  { see: "Write x=2" },
  { select: "Speed", value: "0.01" },
  { click: "Pause" },
  { rightClick: "n2: " },
  { click: "Time out now" },
  { rightClick: "n3: " },
  { click: "Time out now" },
  { click: "Play" },
  { see: "n3 voted no: already voted for n3 in this term" },
];

const RELOAD_KEEPS_THE_RUN: readonly Step[] = [
  { click: "Pause" },
  { click: "n1: " },
  { see: "n1: crashed" },
  { reload: true },
  { see: "n1: crashed" },
];

const LEASE_EXPIRES: readonly Step[] = [
  { open: "/?sandbox=etcd" },
  { see: "/services/api-2" },
  { click: "Crash api-2" },
  { select: "Speed", value: "10" },
  { see: "/services/api-2[^/]*deleted at revision \\d" },
];

const runLines = (client: string): Step[] =>
  [1, 2, 3, 4, 5, 6, 7, 8].map((line) => ({ click: `Step ${client} run line ${line}` }));

const C_BEFORE_A: readonly Step[] = [
  { open: "/?sandbox=locks" },
  { see: "A: holds the lock" },
  { click: "› Step through it" },
  { click: "Restart and step" },
  { see: "No client has run a line yet" },
  { click: "Step C " },
  ...runLines("C"),
  { see: "C checked whether it is first in the queue: yes" },
  ...runLines("A"),
  { see: "A checked whether it is first in the queue: no. The queue is now C, A" },
];

const STALE_WRITE_THEN_FENCING: readonly Step[] = [
  { click: "⋯" },
  { click: "Reset" },
  { see: "A: holds the lock" },
  { click: "Pause A just before its write" },
  { see: "A is paused before its write" },
  { select: "Speed", value: "10" },
  { click: "Let A write" },
  { see: "Invariant violated: 1 increment lost" },
  { click: "Go back and fence writes" },
  { see: "Let A write earlier" },
  { see: "Invariant holds" },
];

const OWN_LOCK: readonly Step[] = [{ open: "/?sandbox=locks&edit=redis-buggy" }, { see: "Violated by a" }];

// The journeys share one Firefox, because it takes up to ten seconds to start.
test("the main journeys work in Firefox", { tag: "@long" }, async () => {
  const steps = [
    ...VOTE_DENIED,
    ...RELOAD_KEEPS_THE_RUN,
    ...LEASE_EXPIRES,
    ...C_BEFORE_A,
    ...STALE_WRITE_THEN_FENCING,
    ...OWN_LOCK,
  ];
  const report = await runInFirefox(FIREFOX, `/?seed=${SEED}&speed=1`, steps);
  expect(report).toStrictEqual({ done: steps.length, values: [], errors: [] });
});
