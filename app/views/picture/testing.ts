/** Runs of the home page's lab or of a sandbox for tests, written as lines such as `at 2`, `pause A` and `until copies`. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import {
  assert,
  clientName,
  type Command,
  MS,
  type ProcessId,
  type RunConfig,
  type RunSpec,
  SECOND,
} from "../../../engine/index.ts";
import { DECLARED, type LabConfig, labRunConfig, withClients, withProgram } from "../../../engine/api/lock-labs.ts";
import { membersIn, type Topology } from "../../../engine/systems/contract/topology.ts";
import type { DebugRequest } from "../../../engine/run/debug-request.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { storyNamed } from "../../playback/live/stories.ts";
import type { Lang } from "../../i18n/lang.ts";
import { languageOf } from "../../i18n/language.ts";
import { specOf } from "../../playback/live/open-url.ts";
import { FIRST_SPEC } from "../../playback/live/subjects.ts";
import { laneIds, leaderId } from "../../shared/view/facts.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../shared/view/mirror.ts";
import { linksOf } from "../stage/faults.ts";
import { statedSteps } from "./headline/stated.ts";
import { drawnSystemOf } from "./by-system.ts";
import { currentStep } from "./model/chain.ts";
import { leaseText } from "./model/key-model.ts";
import { keyListOf, rowContent } from "./layouts/terminals/rows.ts";

const HOME = storyNamed("lock-queue")!.spec.config.lab!;

const idOf = (name: string) => (/^[A-Z]$/.test(name) ? `c${name.charCodeAt(0) - 64}` : name) as ProcessId;

const HOSTS = ["12-101", "12-102", "47-113", "47-114", "63-25"].map((end) => `ip-10-0-${end}`);

/** `sites=2,2,1` gives the members of each site. `names=a,b,c` replaces the host names. */
function topologyIn(settings: string): Topology | undefined {
  const counts = /sites=(\S+)/.exec(settings)?.[1]?.split(",").map(Number);
  if (counts === undefined) return undefined;
  const sites = counts.map((members, i) => ({
    name: ["Frankfurt", "Dublin", "Stockholm"][i]!,
    members,
    latencies: [[], [12 * MS], [25 * MS, 31 * MS]][i]!,
  }));
  const given = /names=(\S+)/.exec(settings)?.[1]?.split(",") ?? HOSTS;
  return { sites, names: Array.from({ length: membersIn(sites) }, (_, i) => given[i] ?? `ip-10-0-99-${i}`) };
}

/** The home page's lab, with changes such as `servers=5`. */
function labWith(settings: string[]): LabConfig {
  const { program, servers, clients, fenced, deadline, replicas, writer } = Object.fromEntries(
    settings.map((one) => one.split("=")),
  );
  const declared = DECLARED.find(({ id }) => id === program);
  const lab = withClients(declared ? withProgram(HOME, declared) : HOME, Number(clients ?? 3));
  const params = { ...lab.params, replicas: Number(replicas ?? 0), ...(deadline === "off" && { ownDeadline: false }) };
  const topology = topologyIn(settings.join(" "));
  const own = { ...(writer === "on" && { writer: true }), ...(topology && { topology }) };
  const setup = Object.keys(own).length > 0 && { setup: { ...lab.setup, ...own } };
  return {
    ...lab,
    params,
    servers: topology?.names.length ?? Number(servers ?? lab.servers),
    fenced: fenced === "on",
    ...setup,
  };
}

function commandsFor(verb: string, names: string[], view: Mirror, { disk }: RunConfig): Command[] {
  const ids = names.map(idOf);
  if (verb === "type") {
    const text = names.join(" ").replaceAll(" ↵ ", "\n");
    return [{ type: "console", client: view.etcd!.console!.id, input: { do: "submit", text } }];
  }
  // The order of a command's fields is hashed, and must be the one in which a link decodes them.
  const request = { client: view.clientIds[0]!, member: ids[1] ?? leaderId(view) };
  if (verb === "write") return [{ type: "write", ...request, value: names[0]!, immediate: true }];
  if (verb === "read")
    return [{ type: "read", ...request, serializable: names[0] === "serializable", immediate: true }];
  if (verb === "jump") return [{ type: "clock", process: ids[0]!, driftPpm: 0, jumpUs: Number(names[1]) * SECOND }];
  if (verb === "transfer") return [{ type: "transfer", to: ids[0]! }];
  if (verb === "lose-site" || verb === "restore-site")
    return [{ type: verb, site: view.topology.sites.findIndex(({ name }) => name === names[0]) }];
  if (verb === "heal") return [{ type: "heal" }];
  if (verb === "slow") {
    const latency = Number(names[2]) * MS;
    const quality = { ...view.network, latencyMin: latency, latencyMax: latency };
    return [{ type: "link", link: { from: ids[0]!, to: ids[1]! }, quality }];
  }
  if (verb === "cut" || verb === "mend") return [{ type: verb, links: linksOf(ids[0]!, ids.slice(1)) }];
  if (verb === "cut-one-way") return [{ type: "cut", links: [{ from: ids[0]!, to: ids[1]! }] }];
  if (verb === "lossy") {
    const quality = { ...view.network, lossPerMillion: Number(names[2]) * 10_000 };
    return [{ type: "link", link: { from: ids[0]!, to: ids[1]! }, quality }];
  }
  if (verb === "slow-network") {
    const latency = Number(names[0]) * MS;
    return [{ type: "network", quality: { ...view.network, latencyMin: latency, latencyMax: latency } }];
  }
  if (verb === "slow-disk") {
    const time = Number(names[1] ?? 1) * SECOND;
    return [{ type: "disk", process: ids[0]!, quality: { ...disk, fsyncMin: time, fsyncMax: time } }];
  }
  if (verb === "add-learner" || verb === "add-voter" || verb === "remove") {
    const change: Command = {
      type: "membership",
      member: view.status.leader!,
      transition: "auto",
      steps: [{ operation: verb, id: ids[0]! }],
    };
    return [change];
  }
  if (verb !== "split") return ids.map((process) => ({ type: verb, process }) as Command);
  // A client that is not named keeps all its links.
  const hasClient = names.some((name) => /^[A-Z]$/.test(name));
  const others = [...laneIds(view), ...(hasClient ? view.lab!.clients.map(({ id }) => id) : [])];
  return [{ type: "partition", groups: [ids, others.filter((id) => !ids.includes(id))] }];
}

/** The Raft page's run, with changes such as `members=9 timing=etcd preVote=true`. */
export function raftSpec(settings: string): RunSpec {
  const pairs = Array.from(settings.matchAll(/(\w+)=(\S+)/g), ([, name, value]) => [
    name,
    name === "timing" ? value : JSON.parse(value!),
  ]);
  const { seed = FIRST_SPEC.seed, ...changes } = Object.fromEntries(pairs);
  return { seed, config: { ...FIRST_SPEC.config, ...changes } };
}

export class ScriptedRun {
  readonly spec: RunSpec;
  readonly run: Run;
  view = EMPTY_MIRROR;
  readonly origin: number;

  /** @param settings such as `run servers=5 program=etcd-txn-watch`, or `run etcd services=off clients=3` */
  constructor(settings: string) {
    const lab = labWith(settings.split(" "));
    const isSandbox = settings.startsWith("run etcd");
    const etcd = specOf({ sandbox: "etcd", services: !settings.includes("services=off") }, 7);
    const topology = topologyIn(settings);
    const members = topology?.names.length ?? Number(/members=(\d+)/.exec(settings)?.[1] ?? etcd.config.members);
    const writer = settings.includes("writer=on") && { etcd: { ...etcd.config.etcd, writer: true } };
    this.spec = isSandbox
      ? {
          ...etcd,
          config: {
            ...etcd.config,
            ...writer,
            ...(topology && { topology }),
            members,
            clients: Number(/clients=(\d+)/.exec(settings)?.[1] ?? 0),
          },
        }
      : { seed: Number(/seed=(\d+)/.exec(settings)?.[1] ?? 1), config: labRunConfig(lab) };
    if (settings.startsWith("run raft")) this.spec = raftSpec(settings);
    this.origin = this.spec.config.lab?.warmUp ?? 0;
    this.run = new Run(this.spec, [], undefined, ALL_SYSTEMS);
  }

  /** @param script lines between semicolons, the first of which has the settings */
  static async of(script: string): Promise<ScriptedRun> {
    const [settings = "", ...lines] = script.split("; ");
    const scripted = new ScriptedRun(settings);
    for (const line of lines) await scripted.do(line);
    return scripted;
  }

  async do(line: string): Promise<void> {
    const [verb = "", ...args] = line.split(" ");
    if (verb === "at") return await this.advance(this.origin + Math.round(Number(args[0]) * SECOND));
    if (verb === "until") {
      const limit = this.view.at + 2 * SECOND;
      const isReached = (chain = drawnSystemOf(this.view).stack(this.view, languageOf("en")).chain) =>
        chain !== null && (currentStep(chain)?.name ?? "done") === args[0];
      while (!isReached() && this.view.at < limit) await this.advance(this.view.at + MS);
      return assert(isReached(), line);
    }
    for (const command of commandsFor(verb, args, this.view, this.spec.config)) {
      const refusal = this.run.command(command);
      assert(refusal === null, `${line}: ${JSON.stringify(refusal)}`);
    }
    await this.advance(this.view.at);
  }

  /** The moves of a live player. */
  get player() {
    const show = () => (this.view = applyDelta(this.view, this.run.keyframe()));
    return {
      view: () => this.view,
      seek: async (at: number) => {
        this.run.seek(at);
        show();
      },
      runTo: (at: number) => this.advance(at),
      dispatch: async (command: Command) => {
        const refusal = this.run.command(command);
        assert(refusal === null, JSON.stringify(refusal));
        show();
        return null;
      },
      release: async () => false,
    };
  }

  async debug(request: DebugRequest): Promise<void> {
    await ALL_SYSTEMS.debug!(this.run, request, () => undefined);
    this.view = applyDelta(this.view, this.run.keyframe());
  }

  async advance(to: number): Promise<void> {
    do await this.run.advance(to);
    while (this.run.position.at < to);
    this.view = applyDelta(this.view, this.run.keyframe());
  }
}

const FOLDER = fileURLToPath(new URL("transcripts/", import.meta.url));
const MARKS = { done: "✓", now: "▶", stuck: "■", failed: "✗", "to-come": "○" };
const OUTCOMES = { tick: "✓", cross: "✗" };

export const TRANSCRIPTS = readdirSync(FOLDER).map((name) => {
  const path = FOLDER + name;
  return { name, path, text: readFileSync(path, "utf8") };
});

/** What the whole stack says: its headline, steps, cards, keys, and the end of each log. */
export function describeStack(view: Mirror, lang: Lang): string[] {
  const language = languageOf(lang);
  const system = drawnSystemOf(view);
  const model = system.stack(view, language);
  const { cards, keys, chain, steps } = model;
  const source = { view, model, language, chain };
  const list = view.lab === null && view.etcd !== null && keyListOf(source);
  const rows = !list
    ? []
    : list.rows.map((row) => `${list.changed.has(row.id) ? "→" : "-"} ${rowContent(row, list, source).label}`);
  const headline = system.headline(view, language, { chain });
  const { last } = model.lanes;
  const members = model.lanes.members(chain);
  const queue = keys
    .slice(0, 3)
    .map(({ name, rank, lease }) => `${name}, ${rank}, ${leaseText(lease, view.at, lang, true)[0]}`);
  return [
    `${headline.title} | ${headline.detail}`,
    ...(chain === null ? [] : statedSteps(headline, chain, steps)).map(
      ({ state, text }, i) => `${MARKS[state]} ${i + 1} ${text}`,
    ),
    ...cards
      .slice(0, 3)
      .map(({ id, card, where }) => `${clientName(id)}: ${[...card.text, where && `(${where})`].join(" ")}`),
    ...(view.lab === null ? rows : [`keys: ${queue.join("; ")}`]),
    ...model.lanes.logs(last - 1, 2).map(({ id, cells }, i) => {
      const words = cells.map(({ index, isSolid, verb, name, outcome }) =>
        `${index}${isSolid ? "" : "?"} ${verb[0]} ${name} ${outcome === null ? "" : OUTCOMES[outcome]}`.trim(),
      );
      return `${id} ${members[i]?.role}: ${words.join(", ")}`;
    }),
  ].map((line) => line.replaceAll(/\s+/g, " ").trim());
}

/** @param show gives the lines that stand under a `show` */
export async function playTranscript(text: string, show: (run: ScriptedRun, lang: Lang) => string[]): Promise<string> {
  const lines = text.split("\n").filter((line) => !line.startsWith(" "));
  const scripted = new ScriptedRun(lines.find((line) => line.startsWith("run"))!);
  const output: string[] = [];
  for (const line of lines) {
    output.push(line);
    const [verb = "", lang] = line.split(" ");
    if (verb === "show") output.push(...show(scripted, lang === "zh" ? "zh-CN" : "en").map((one) => `    ${one}`));
    else if (!["", "#", "run"].includes(verb)) await scripted.do(line);
  }
  return output.join("\n");
}
