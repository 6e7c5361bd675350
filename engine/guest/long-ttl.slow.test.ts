/** A lock with a long TTL is judged as one with a short TTL is, although its runs skip idle time. */
import { describe, expect, it } from "vitest";
import { decodeLink, encodeLink } from "../../app/shared/link/link.ts";
import { WEEK } from "../base/units.ts";
import { sample, shape } from "../../e2e/fixtures/own-locks/samples.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { runTrial } from "../verify/search/lab/trial.ts";
import { probedResultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

describe.each([
  ["a blind DEL", sample("redis-buggy"), ["deletes-other"]],
  ["a fast, unchecked renewal", shape("renew-unchecked.js"), ["renews-other"]],
  ["a single attempt", shape("ttl-one-hour.js").replace("3600", "604800"), []],
  ["an expiry in the value", sample("redis-expiry-in-value.js"), []],
  ["an etcd lease", sample("etcd-fixed").replace("4900", "5000 - 100").replace("lease(5", "lease(604800"), []],
])("%s with a TTL of a week", { timeout: 60_000 }, (_, text, mistakes) => {
  const lab = labOfText(text.replaceAll("5000", "604800000"));
  const search = searchOf(lab);

  it("has its real TTL and its usual diagnosis", () => {
    expect(lab.params.ttl).toBe(WEEK);
    expect(diagnosisOf(probedResultsOf(search)).mistakes.map(({ kind }) => kind)).toEqual(mistakes);
  });

  it("runs alike from a checkpoint, from the start and from a link", async () => {
    const { trial, failures, atRisk } = search.run(search.probeCount + 1).at(-1)!;
    const { recording, ...again } = runTrial(ALL_SYSTEMS, trial);
    expect(again).toMatchObject({ failures, atRisk });
    expect(recording.at).toBeGreaterThan(WEEK);
    const link = await encodeLink(recording);
    const decoded = link.ok ? decodeLink(link.value) : link;
    if (!decoded.ok) throw new Error(JSON.stringify(decoded));
    const run = new Run(decoded.value.spec, decoded.value.commands, 100, ALL_SYSTEMS);
    run.replay(recording.n, recording.at);
    expect(run.hash).toBe(recording.hash);
    run.seek(WEEK / 2);
    await run.advance(recording.at);
    expect(run.hash).toBe(recording.hash);
  });
});

it("a TTL above a week is not tested", () => {
  expect(() => labOfText(shape("ttl-one-hour.js").replace("3600", "604801"))).toThrow(/604801 s.*Check its unit/);
});
