/** A player whose own runs of etcd are open to real programs. Those of links, files and stories never are. */
import { proxy } from "comlink";
import type { GatewayStatus } from "../../../engine/gateway/protocol.ts";
import { gatewaySpec } from "../../../engine/gateway/spec.ts";
import type { Recorded, RunSpec, WorldId } from "../../../engine/index.ts";
import type { GatewayCoordinator } from "../../../engine/worker/gateway-coordinator.ts";
import { type Environment, LivePlayer } from "../../playback/live/live-player.ts";
import type { RunInfo } from "../../playback/playback.ts";
import { readWorld, worldsStore } from "../../playback/store/worlds.ts";
import { gatewayStore } from "../../views/external/gateway-status.ts";

export class GatewayPlayer extends LivePlayer {
  readonly #ports: readonly number[];
  readonly #url: string | null;
  #paced = 0;

  /** @param url of the bridge; null without its token */
  constructor(world: WorldId, around: Environment, ports: readonly number[], url: string | null) {
    super(world, around);
    this.#ports = ports;
    this.#url = url;
    worldsStore.subscribe(() => this.#pace());
  }

  get hasPrograms(): boolean {
    return this.#isAttached && gatewayStore.getState().connections > 0;
  }

  override info(): RunInfo {
    return { ...super.info(), ...(this.hasPrograms && { externalClients: "connected" }) };
  }

  override async restart(asked: RunSpec, commands: readonly Recorded[] = []): Promise<boolean> {
    const { seed, config } = asked;
    if (config.system !== "etcd" || config.lab !== undefined || commands.length > 0)
      return await super.restart(asked, commands);
    const [ports, url] = [this.#ports, this.#url];
    const spec =
      config.etcd?.outside === undefined
        ? gatewaySpec(seed, ports)
        : { seed, config: { ...config, etcd: { ...config.etcd, outside: { ports } } } };
    if (!(await super.restart(spec))) return false;
    const tell = proxy((status: GatewayStatus) => this.#heard(spec, status));
    const isShown = (): boolean => readWorld(this.world).spec === spec;
    gatewayStore.setState({ spec, door: url === null ? "ended" : "opening", connections: 0, inherited: [] });
    if (url !== null)
      await this.line.call(
        async (coordinator, key) => isShown() && (await (coordinator as GatewayCoordinator).attach(key, url, tell)),
      );
    this.#paced = 0;
    this.#pace();
    return true;
  }

  get #isAttached(): boolean {
    return gatewayStore.getState().spec === readWorld(this.world).spec;
  }

  #pace(): void {
    const { playing, speed } = readWorld(this.world);
    const paced = playing && typeof speed === "number" ? speed : 0;
    if (!this.#isAttached || paced === this.#paced) return;
    this.#paced = paced;
    // Another run may have come meanwhile, in an engine that has no gateway.
    void this.line.call(
      async (coordinator, key) => this.#isAttached && (await (coordinator as GatewayCoordinator).pace(key, paced)),
    );
  }

  #heard(spec: RunSpec, status: GatewayStatus): void {
    const { spec: shown, playing, speed } = readWorld(this.world);
    if (spec !== shown) return;
    const hadPrograms = this.hasPrograms;
    gatewayStore.setState(status);
    if (this.hasPrograms && !hadPrograms && speed !== 1) this.setSpeed(1);
    // Without frames nobody else fetches what has changed.
    if (playing ? document.hidden : hadPrograms || this.hasPrograms) void this.placeInline();
  }
}
