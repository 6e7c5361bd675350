/** Someone who pastes an article's blocks into a three-member cluster, for tests. */
import { type Micros, SECOND } from "../../../engine/base/units.ts";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { Command, ConsoleInput, ProcessId } from "../../../engine/bus/command.ts";
import { toText } from "../../../engine/systems/etcd/core/api/bytes.ts";
import type { EtcdRelease } from "../../../engine/systems/etcd/core/releases.ts";

export class Reader {
  readonly run: Run;
  /** Each terminal's standard output and errors, without notices. */
  readonly printed: Record<string, string> = {};
  /** Each notice's rule and figures. */
  readonly notices: string[] = [];
  /** The command lines that were read. */
  readonly commands: string[] = [];

  constructor(release: EtcdRelease = "3.7.4") {
    const etcd = { console: true, release };
    const config = { ...DEFAULT_CONFIG, system: "etcd", members: 3, timing: "etcd", clients: 0, etcd } as const;
    this.run = new Run({ seed: 1, config }, [], undefined, ALL_SYSTEMS);
    this.run.listener = ({ process, event }) => {
      if (event.type === "console-read" && event.by === "prompt") this.commands.push(event.text.trim());
      if (event.type !== "console-output") return;
      const terminal = process === "c1" ? "t1" : String(process);
      if (event.said) this.notices.push([event.said.rule, ...Object.values(event.said.figures)].join(" "));
      else this.printed[terminal] = (this.printed[terminal] ?? "") + toText(event.text);
    };
  }

  static async of(...blocks: readonly string[]): Promise<Reader> {
    const reader = new Reader();
    for (const text of blocks) await reader.send({ do: "submit", text });
    return reader;
  }

  async send(input: ConsoleInput, client = "c1"): Promise<void> {
    await this.do({ type: "console", client: client as ProcessId, input });
  }

  async do(command: Command): Promise<void> {
    if (this.run.position.at === 0) await this.wait(4 * SECOND);
    const refusal = this.run.command(command);
    if (refusal !== null) throw new Error(JSON.stringify(refusal));
    await this.wait(SECOND);
  }

  async wait(span: Micros): Promise<void> {
    await this.run.advance(this.run.position.at + span);
  }
}
