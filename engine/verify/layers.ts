/**
 * Stacks overlapping faults. Each fault adds a layer to the links and processes that it affects, and ending it removes
 * only that layer. The simulator receives ordinary commands for the combined effect, so a recording needs no layers.
 */
import { isEqual } from "../base/share.ts";
import {
  type Command,
  type CommandOf,
  type CommandRefusal,
  type LinkEnds,
  linkKey,
  type LinkQuality,
  type ProcessId,
} from "../sim/command.ts";
import { handlerOf } from "../sim/commands/handlers.ts";
import { between, linksAcross } from "../sim/commands/links.ts";
import type { SimulatorConfig } from "../sim/simulator.ts";

export type CommandSink = (command: Command) => CommandRefusal | null;
/** Identifies one injection. Null owns the layers that no timer removes. */
export type Owner = object | null;

interface Layer {
  readonly owner: Owner;
  readonly command: Command;
}

type ProcessCommand = Extract<Command, { readonly process: ProcessId }>;
type QualityCommand = CommandOf<"link"> | CommandOf<"network">;

export class Layers {
  readonly #config: SimulatorConfig;
  readonly #execute: CommandSink;
  readonly #members: ReadonlySet<ProcessId>;
  #layers: readonly Layer[] = [];
  /** Restarted processes that another fault still pauses. They accept the command once they have booted. */
  #toPause: readonly Layer[] = [];

  constructor(config: SimulatorConfig, execute: CommandSink) {
    this.#config = config;
    this.#execute = execute;
    this.#members = new Set(config.processes.filter(({ kind }) => kind === "member").map(({ id }) => id));
  }

  /** A crashed client does not count: the other clients must make progress without it. */
  get isHealed(): boolean {
    return this.#layers.every(({ command }) => command.type === "crash" && !this.#members.has(command.process));
  }

  /** Runs a command with its stored meaning, replacing the layers that it overrides. */
  replace(command: Command): CommandRefusal | null {
    const refusal = this.#execute(command);
    if (refusal !== null) return refusal;
    if (command.type === "mend") this.#forgetCuts(command.links);
    if (command.type === "partition") this.#forgetCuts(command.groups.flatMap((group) => between(group, group)));
    this.#layers = this.#layers.filter((layer) => !this.#overrides(command, layer.command));
    if (isLasting(command) && !this.#isDefault(command)) this.#push(null, asCut(command));
    return null;
  }

  /** Applies a command on top of the active faults. */
  add(owner: Owner, given: Command): CommandRefusal | null {
    if (!isLasting(given)) return this.replace(given);
    const command = asCut(given);
    const before = this.#layers;
    const overlaps = before.some((layer) => isSameSetting(layer.command, command));
    this.#push(owner, command);
    // Repeating a permanent fault changes nothing, so it must not count as injected.
    if (this.#layers === before && ["cut", "crash", "pause"].includes(command.type)) return this.#execute(command);
    const refusal = this.#start(command, overlaps);
    if (refusal !== null) this.#layers = before;
    return refusal;
  }

  /** @returns whether the fault was still active, which it is not after a `heal`, for example */
  remove(owner: object): boolean {
    const ended = this.#layers.filter((layer) => layer.owner === owner);
    this.#layers = this.#layers.filter((layer) => layer.owner !== owner);
    for (const { command } of ended) this.#end(command);
    return ended.length > 0;
  }

  has(owner: object): boolean {
    return this.#layers.some((layer) => layer.owner === owner);
  }

  afterRound(): void {
    if (this.#toPause.length === 0) return;
    for (const layer of this.#toPause) if (this.#layers.includes(layer)) this.#execute(layer.command);
    this.#toPause = [];
  }

  #push(owner: Owner, command: Command): void {
    if (!this.#layers.some((layer) => layer.owner === owner && isEqual(layer.command, command)))
      this.#layers = [...this.#layers, { owner, command }];
  }

  #start(command: Command, overlaps: boolean): CommandRefusal | null {
    if (command.type === "link" || command.type === "network") return this.#applyQuality(command);
    if (!overlaps || !("process" in command)) {
      const refusal = this.#execute(command);
      return refusal?.rule === "links-already-cut" ? null : refusal;
    }
    // A clock jump happens once, whichever drift prevails.
    if (!isEqual(this.#combine(command, [command]), command)) this.#execute(command);
    this.#execute(this.#combine(command));
    return null;
  }

  #end(command: Command): void {
    if (command.type === "cut") {
      const stillCut = new Set(this.#active("cut").flatMap(({ links }) => links.map(linkKey)));
      this.#execute({ type: "mend", links: command.links.filter((link) => !stillCut.has(linkKey(link))) });
    } else if (command.type === "link" || command.type === "network") this.#applyQuality(command);
    else if (command.type === "hold") this.#execute({ type: "release", message: command.message });
    else if ("process" in command) {
      this.#execute(this.#combine(command));
      if (command.type === "crash") this.#toPause = this.#layers.filter((layer) => layer.command.type === "pause");
    }
  }

  #applyQuality(command: QualityCommand): CommandRefusal | null {
    const shared = this.#active("network");
    const links = this.#active("link");
    if (command.type === "link") {
      const own = links.filter(({ link }) => linkKey(link) === linkKey(command.link));
      return this.#execute({
        ...command,
        quality: this.#worst(this.#joinsMembers(command.link) ? [...shared, ...own] : own),
      });
    }
    const refusal = this.#execute({ ...command, quality: this.#worst(shared) });
    // That command has overwritten every link between members.
    for (const one of links) if (this.#joinsMembers(one.link)) this.#applyQuality(one);
    return refusal;
  }

  #worst(commands: readonly QualityCommand[]): LinkQuality {
    if (commands.length === 0) return this.#config.network;
    const max = (field: keyof LinkQuality): number => Math.max(...commands.map(({ quality }) => quality[field]));
    return {
      latencyMin: max("latencyMin"),
      latencyMax: max("latencyMax"),
      lossPerMillion: max("lossPerMillion"),
      duplicatePerMillion: max("duplicatePerMillion"),
      reorderPerMillion: max("reorderPerMillion"),
    };
  }

  #combine(command: ProcessCommand, active = this.#layers.map((layer) => layer.command)): Command {
    const same = active.filter((other) => isSameSetting(other, command));
    return handlerOf(command).combine?.(same, command.process, this.#config.disk) ?? command;
  }

  #isDefault(command: Command): boolean {
    if (command.type === "link" || command.type === "network") return isEqual(command.quality, this.#config.network);
    return "process" in command && isEqual(this.#combine(command, [command]), this.#combine(command, []));
  }

  #overrides(command: Command, active: Command): boolean {
    switch (active.type) {
      case "cut":
        return command.type === "heal";
      case "network":
        return command.type === "network";
      case "link":
        if (command.type === "network") return this.#joinsMembers(active.link);
        return command.type === "link" && linkKey(command.link) === linkKey(active.link);
      case "hold":
        return (command.type === "release" || command.type === "drop") && command.message === active.message;
      default:
        if (!("process" in active && "process" in command) || active.process !== command.process) return false;
        if (active.type === "pause" && (command.type === "crash" || command.type === "restart")) return true;
        return command.type === active.type || command.type === this.#combine(active, []).type;
    }
  }

  #forgetCuts(healed: readonly LinkEnds[]): void {
    const keys = new Set(healed.map(linkKey));
    this.#layers = this.#layers.flatMap((layer): Layer[] => {
      if (layer.command.type !== "cut") return [layer];
      const links = layer.command.links.filter((link) => !keys.has(linkKey(link)));
      return links.length === 0 ? [] : [{ ...layer, command: { type: "cut", links } }];
    });
  }

  #active<Type extends Command["type"]>(type: Type): CommandOf<Type>[] {
    return this.#layers.flatMap(({ command }) => (command.type === type ? [command as CommandOf<Type>] : []));
  }

  #joinsMembers({ from, to }: LinkEnds): boolean {
    return this.#members.has(from) && this.#members.has(to);
  }
}

/** Whether the command has an effect that can end after a duration. */
export function isLasting(command: Pick<Command, "type">): boolean {
  return (
    ["cut", "partition", "link", "network", "hold"].includes(command.type) || "combine" in handlerOf(command as Command)
  );
}

/** `partition` also heals the links inside each group, which would cancel other faults. */
function asCut(command: Command): Command {
  return command.type === "partition" ? { type: "cut", links: linksAcross(command.groups) } : command;
}

function isSameSetting(a: Command, b: Command): boolean {
  return a.type === b.type && "process" in a && "process" in b && a.process === b.process;
}
