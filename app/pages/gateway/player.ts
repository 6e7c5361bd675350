/** A live player whose etcd runs accept external clients. Runs from links, files and stories never do. */
import { proxy } from "comlink";
import type { GatewayStatus } from "../../../engine/gateway/protocol.ts";
import { gatewaySpec } from "../../../engine/gateway/spec.ts";
import type { Recorded, RunSpec, RunId } from "../../../engine/index.ts";
import type { GatewayCoordinator } from "../../../engine/worker/gateway-coordinator.ts";
import { type Environment, LivePlayer } from "../../playback/live/live-player.ts";
import type { RunInfo } from "../../playback/playback.ts";
import { readRunState, runsStore } from "../../playback/store/run-state.ts";
import type { Speed } from "../../shared/speed.ts";
import { gatewayStore } from "../../views/live/external/gateway-status.ts";

const BUSY_FRAME_MS = 500;

export class GatewayPlayer extends LivePlayer {
  readonly #ports: readonly number[];
  readonly #url: string | null;
  #appliedSpeed = 0;

  /** @param url the gateway's WebSocket URL, or null if the token is missing */
  constructor(runId: RunId, environment: Environment, ports: readonly number[], url: string | null) {
    // Under heavy load no single message can be seen, and every frame takes time from the clients.
    const requestFrame: Environment["requestFrame"] = (callback, delayMs) =>
      environment.requestFrame(callback, gatewayStore.getState().isBusy ? Math.max(delayMs, BUSY_FRAME_MS) : delayMs);
    super(runId, { ...environment, requestFrame });
    this.#ports = ports;
    this.#url = url;
    runsStore.subscribe(() => this.#pace());
  }

  get hasPrograms(): boolean {
    return this.#isAttached && gatewayStore.getState().connections > 0;
  }

  override info(): RunInfo {
    return { ...super.info(), ...(this.hasPrograms && { externalClients: "connected" }) };
  }

  /** Real clients have deadlines on the wall clock, so their run is never slowed to show a cause. */
  override setSpeed(speed: Speed): void {
    super.setSpeed(speed === "auto" && this.#isAttached ? 1 : speed);
  }

  override async restart(requested: RunSpec, commands: readonly Recorded[] = []): Promise<boolean> {
    const { seed, config } = requested;
    if (config.system !== "etcd" || config.lab !== undefined || commands.length > 0)
      return await super.restart(requested, commands);
    const [ports, url] = [this.#ports, this.#url];
    const spec =
      config.etcd?.outside === undefined
        ? gatewaySpec(seed, ports)
        : { seed, config: { ...config, etcd: { ...config.etcd, outside: { ports } } } };
    if (!(await super.restart(spec))) return false;
    const notify = proxy((status: GatewayStatus) => this.#onStatus(spec, status));
    const isShown = (): boolean => readRunState(this.runId).spec === spec;
    gatewayStore.setState({ ...gatewayStore.getInitialState(), spec, state: url === null ? "ended" : "opening" });
    if (url !== null)
      await this.connection.call(
        async (coordinator, key) => isShown() && (await (coordinator as GatewayCoordinator).attach(key, url, notify)),
      );
    this.#appliedSpeed = 0;
    this.setSpeed(readRunState(this.runId).speed);
    this.#pace();
    return true;
  }

  get #isAttached(): boolean {
    return gatewayStore.getState().spec === readRunState(this.runId).spec;
  }

  #pace(): void {
    const { playing, speed } = readRunState(this.runId);
    const appliedSpeed = playing && typeof speed === "number" ? speed : 0;
    if (!this.#isAttached || appliedSpeed === this.#appliedSpeed) return;
    this.#appliedSpeed = appliedSpeed;
    // Another run may have started meanwhile, on an engine without a gateway.
    void this.connection.call(
      async (coordinator, key) =>
        this.#isAttached && (await (coordinator as GatewayCoordinator).pace(key, appliedSpeed)),
    );
  }

  #onStatus(spec: RunSpec, status: GatewayStatus): void {
    const { spec: shown, playing, speed } = readRunState(this.runId);
    if (spec !== shown) return;
    const hadPrograms = this.hasPrograms;
    gatewayStore.setState(status);
    if (this.hasPrograms && !hadPrograms && speed !== 1) this.setSpeed(1);
    // No animation frames are running, so nothing else would fetch the new state.
    if (playing ? document.hidden : hadPrograms || this.hasPrograms) void this.placeInline();
  }
}
