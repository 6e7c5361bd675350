/** Builds the timeline's lanes for a lock run: each client's beliefs, the file's contents and the primary server. */
import { clientName, isDown, type Micros } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  hasFile,
  holdsAt,
  observedBy,
  primaryAt,
  type ProgramReplay,
  type ProgramSample,
  type Replay,
  spansOf,
  valueAt,
} from "../../../../engine/replay.ts";
import type { StoryText } from "../en.ts";
import { observedText, stringsFor } from "../stage/card-text.ts";
import { leaseFraction } from "../stage/file-state.ts";
import type { TimelineBand, TimelineLane } from "../../stage/timeline/lane.ts";
import { clusterBands, stateInstants } from "./server-bands.ts";

export function labLanes(replay: Replay, defaults: StoryText): TimelineLane[] {
  const strings = stringsFor(defaults, replay);
  const thin = replay.programs.length > CARDS_MAX;
  const programs = replay.programs.map((program) => ({
    name: clientName(program.id),
    bands: [
      ...(program.observedVariable !== null
        ? observerBands(replay, program, strings)
        : beliefBands(replay, program, strings)),
      ...faultBands(replay, program, strings),
      ...(replay.programs.length > 2 && program.observedVariable === null
        ? [...new Set(program.notifiedAt)].map((at) => mark("woken", at))
        : []),
    ],
    main: true,
    thin,
  }));
  const kept = [...fileBands(replay, strings), ...rowBands(replay)];
  const file = (hasFile(replay) && !thin) || replay.lab?.goal === "version";
  return [
    ...programs,
    ...(file ? [{ name: strings.fileLane, bands: kept, main: false }] : []),
    {
      name: replay.servers.length > 1 ? `n1–${replay.servers.length}` : "n1",
      bands: [...primaryBands(replay, strings), ...clusterBands(replay, strings)],
      main: false,
    },
  ];
}

const mark = (kind: TimelineBand["kind"], at: Micros): TimelineBand => ({ kind, from: at, to: at + 1, label: "" });

function beliefOf({ believes, place, state, liveness }: ProgramSample) {
  if (believes) return place === 0 ? "holds" : "wrong";
  if (isDown(liveness)) return place === 0 && "unaware";
  return state === "waiting" || state === "acquiring" ? "waits" : place === 0 && state !== "releasing" && "unaware";
}

function beliefBands(
  { endsAt, lab, programs }: Replay,
  { id, samples }: ProgramReplay,
  strings: StoryText,
): TimelineBand[] {
  const name = clientName(id);
  const waits = lab?.goal === "version" ? strings.getLock : strings.waits;
  const labels = { holds: strings.hasIt(name), wrong: strings.thinksSo(name), unaware: strings.lab.inItsName, waits };
  const fill = {
    levelAt: (at: Micros): number => leaseFraction(valueAt(samples, at), at),
    breaks: spansOf(samples, endsAt, ({ place, lease }) => place === 0 && String(lease?.endsAt)).flatMap(
      ({ from, to }) => [from, Math.min(to, valueAt(samples, from).lease?.endsAt ?? to), to],
    ),
  };
  return spansOf(samples, endsAt, beliefOf).map(({ key: kind, ...span }) => ({
    ...span,
    kind,
    label: labels[kind],
    ...((kind === "holds" || kind === "unaware") && programs.length <= CARDS_MAX && { fill }),
  }));
}

function faultBands(replay: Replay, { id, samples, wire }: ProgramReplay, strings: StoryText): TimelineBand[] {
  const { endsAt, cuts } = replay;
  const labels = { frozen: strings.roles.paused, split: strings.split };
  return [
    ...[
      ...spansOf(samples, endsAt, ({ liveness }) => liveness === "paused" && ("frozen" as const)),
      ...spansOf(cuts, endsAt, (_, at) => holdsAt({ is: "unreachable", who: id }, replay, at) && ("split" as const)),
    ].map(({ key: kind, ...span }) => ({ ...span, kind, label: labels[kind] })),
    ...spansOf(samples, endsAt, ({ liveness }) => isDown(liveness)).map(({ from }) => mark("down", from)),
    ...wire.filter(({ lost }) => lost).map(({ at }) => mark("refused", at)),
  ];
}

function observerBands(replay: Replay, { id, variables }: ProgramReplay, strings: StoryText): TimelineBand[] {
  return spansOf(variables, replay.endsAt, (_, at) => observedText(strings, observedBy(replay, id, at)) || false).map(
    ({ key, ...span }) => ({ ...span, kind: "written", label: strings.lab.sees(key) }),
  );
}

function fileBands({ writes, endsAt }: Replay, strings: StoryText): TimelineBand[] {
  return writes.map(({ at, client, taken, lostUpdate }) => ({
    from: at,
    to: writes.find((next) => next.at > at && next.taken)?.at ?? endsAt,
    kind: taken ? (lostUpdate ? "lost" : "written") : "refused",
    label: taken ? strings.update(clientName(client)) : `${clientName(client)} ${strings.refused}`,
  }));
}

function rowBands({ lab, endsAt }: Replay): TimelineBand[] {
  return spansOf(lab?.row ?? [], endsAt, (row) => row?.value ?? false).map(({ key: label, ...span }) => ({
    ...span,
    kind: "written",
    label,
  }));
}

function primaryBands(replay: Replay, strings: StoryText): TimelineBand[] {
  const primaries = stateInstants(replay).map((at) => [at, primaryAt(replay, at)] as const);
  return spansOf(primaries, replay.endsAt, (id) => id ?? false).map(({ key, ...span }) => ({
    ...span,
    kind: "leads",
    label: strings.lab.isPrimary(key),
  }));
}
