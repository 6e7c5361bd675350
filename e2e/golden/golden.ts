/**
 * Golden runs: recorded runs whose results and trace hashes must not change between releases.
 *
 * `engine-8/KIND.jsonl` holds the runs and their results (`facts`), which are fixed for that engine version.
 * `engine-8/KIND.recipe-2.json` holds their hashes, which are fixed for that engine version and hash recipe.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Micros } from "../../engine/base/units.ts";
import { METHODS } from "../../engine/systems/etcd/core/api/methods.ts";
import { encode } from "../../engine/systems/etcd/core/api/proto.ts";
import type { RelayEvent } from "../../engine/systems/etcd/core/client/relay.ts";
import { Run } from "../../engine/run/run.ts";
import type { RecordedStory } from "../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { ENGINE_VERSION, HASH_RECIPE } from "../../engine/run/version.ts";
import type { Hold } from "../../engine/trace/lab-view.ts";
import { joined, LEADERSHIPS } from "../../engine/trace/spans.ts";
import type { Delta } from "../../engine/trace/view.ts";

export interface NamedRun extends RecordedStory {
  readonly name: string;
  readonly endsAt: Micros;
}

export interface GoldenRun extends NamedRun {
  readonly facts: Awaited<ReturnType<typeof replay>>["facts"];
}

export const folderOf = (engine = ENGINE_VERSION): string => join(import.meta.dirname, "runs", `engine-${engine}`);
export const runsFile = (kind: string, engine?: number): string => join(folderOf(engine), `${kind}.jsonl`);
export const hashesFile = (kind: string, engine?: number): string =>
  join(folderOf(engine), `${kind}.recipe-${HASH_RECIPE}.json`);

export function goldenRuns(kind: string, engine = ENGINE_VERSION): GoldenRun[] {
  const lines = readFileSync(runsFile(kind, engine), "utf8").trim().split("\n");
  const runs = lines.map((line) => JSON.parse(line) as GoldenRun);
  return engine === ENGINE_VERSION ? runs : runs.map((run) => ({ ...run, spec: { ...run.spec, engine } }));
}

export function goldenHashes(kind: string, engine?: number): Readonly<Record<string, string>> {
  return JSON.parse(readFileSync(hashesFile(kind, engine), "utf8")) as Record<string, string>;
}

export async function replay({ spec, commands, endsAt }: NamedRun) {
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  const responses: string[] = [];
  let resource: string | null = null;
  run.listener = ({ at, event }) => {
    if (event.type === "resource-wrote") resource = event.value;
    if (event.type === "outside-heard") responses.push(`${at} ${describeResponse(event)}`);
  };
  await run.advance(endsAt);
  // An invariant violation stops a run once, so it has to be resumed.
  await run.advance(endsAt);
  // The golden runs of Kubernetes have no revision, because its store was not in the view when they were recorded.
  const unrecorded = spec.config.lab?.system === "kube-lease" && { revision: null };
  return {
    facts: { ...factsOf(run.keyframe()), ...unrecorded, resource, ...(responses.length > 0 && { responses }) },
    hash: run.hash,
  };
}

/** A response to an external client, with its bytes on the wire. */
function describeResponse({ method, frame }: RelayEvent & { type: "outside-heard" }): string {
  if (!("body" in frame)) return `${method} ${JSON.stringify(frame)}`;
  return `${method} ${Buffer.from(encode(METHODS[method].response, frame.body)).toString("hex")}`;
}

/** The results that a user would see. Trace event ids are left out, because they change with the hash recipe. */
function factsOf({ n, violation, spans, members = [], parts }: Delta) {
  const [etcd, lab] = [parts?.etcd?.fields, parts?.lab?.fields];
  const span = ({ client, token, from, to }: Hold): string => `${client} #${token} ${from}..${to}`;
  return {
    n,
    broken: violation?.rule ?? null,
    leaders: joined(spans?.changed ?? [], LEADERSHIPS).map(
      ({ process, term, from }) => `${process} term ${term} at ${from}`,
    ),
    members: members.map((m) => `${m.id} ${m.liveness} term ${m.term} commit ${m.commit} of ${m.lastIndex}`),
    revision: etcd?.revision ?? null,
    printed: (etcd?.console?.lines ?? []).map(({ text }) => text),
    // The entries of a service registry are no holds of a lock.
    held: (lab?.goal === "listing" ? [] : (lab?.held ?? [])).map(span),
    believed: (lab?.believed ?? []).map(span),
  };
}
