/** Drives a story's player as a user would, with the actions that the stage offers. */
import type { ReplayOptions } from "../../../app/playback/replay/controls.ts";
import { ReplayPlayer } from "../../../app/playback/replay/replay-player.ts";
import { isAnsweredWrongly } from "../../../app/playback/replay/state.ts";
import { cacheReplays, type RecordReplay, replayAtStop } from "../../../app/playback/replay/stops.ts";
import { ENGLISH } from "../../../app/views/stage/words/strings.ts";
import { clickOn } from "../../../app/views/stage/faults.ts";
import { faultOffers } from "../../../app/views/story/controls/fault-offers.ts";
import { isEqual } from "../../../engine/base/share.ts";
import type { Command, Coordinator, Micros } from "../../../engine/index.ts";
import { openTurn, playbackTimeAt, type ScriptedStory, serversAt } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { problemsOf } from "./check.ts";

export class Explorer {
  readonly player: ReplayPlayer;
  readonly #recordReplay: RecordReplay;

  constructor(story: ScriptedStory, options: ReplayOptions = { autoplay: false }) {
    const bundle = { story, replay: replayOf(story) };
    this.#recordReplay = cacheReplays(bundle, async (plot, own) => recordReplay(ALL_SYSTEMS, plot, own));
    this.player = new ReplayPlayer(
      bundle,
      (task) => task({ recordReplay: this.#recordReplay } as Required<Coordinator>),
      options,
    );
  }

  /** Shows a scene of the script, with the turns before it solved. */
  async open(index: number): Promise<void> {
    const { player } = this;
    player.enterScene(await replayAtStop(player.story, this.#recordReplay, { index, outcome: false }), index);
  }

  /** Moves the playhead to a point within a shown scene, from 0 to 1. */
  seek(scene: number, way: number): void {
    const { chapter, timeScale } = this.player.state;
    const { from = 0, to = 0 } = chapter.scenes[scene] ?? {};
    const at: Micros = from + Math.floor(way * (to - from));
    this.player.scrub(playbackTimeAt(timeScale, at + 0.5));
  }

  /** The buttons that are enabled, and a click on each server. The key L repeats the first button. */
  get availableCommands(): Command[] {
    const { story, state } = this.player;
    const { replay, at } = state;
    const { main, repair, menu } = faultOffers({ strings: ENGLISH, replay, at }, story.script);
    const all = [
      ...[...main, repair, ...menu].flatMap((offer) => offer?.[1] ?? []),
      ...serversAt(replay, at).map((server) => clickOn(server).command),
    ];
    return all.filter((command, i) => all.findIndex((other) => isEqual(other, command)) === i);
  }

  async act(command: Command): Promise<string[]> {
    await this.player.dispatch(command);
    return this.#problems();
  }

  /** After a wrong answer, "Try again" must ask the question again, and "Show me" must then solve it. */
  async recover(): Promise<string[]> {
    const { player } = this;
    if (!isAnsweredWrongly(player.state)) return [];
    const { index } = openTurn(player.state.chapter) ?? {};
    await player.retry();
    const { chapter, scene } = player.state;
    if (chapter.scenes[scene]?.index !== index || isAnsweredWrongly(player.state))
      return ["The retry does not return to the turn."];
    await player.showMe();
    return player.state.chapter.waits
      ? [`Show me does not solve the turn after ${JSON.stringify(player.state.replay.userActions)}`]
      : [];
  }

  #problems(): string[] {
    const actions = JSON.stringify(
      this.player.state.replay.userActions.map(({ at, command }) => [
        at,
        command.type,
        "process" in command ? command.process : "",
      ]),
    );
    return problemsOf(this.player).map((problem) => `${actions} ${problem}`);
  }
}
