/** Serves a host page that has connected: carries out its requests, and sends it events. */
import { present } from "../../../engine/index.ts";
import { currentLang, onLangChange } from "../../i18n/store.ts";
import type { OutgoingRun } from "../../playback/outgoing.ts";
import type { Playback } from "../../playback/playback.ts";
import { isSlider } from "../../playback/replay/controls.ts";
import type { Request } from "../../sdk/protocol.ts";
import { resolvedTheme } from "../../shared/ui/theme.ts";
import { shownHeads } from "../../views/picture/shown-head.ts";
import { applyAppearance, pageUrl } from "./appearance.ts";
import { positionOf, Reporter } from "./events.ts";
import { openOther } from "./open.ts";
import { requestQueue } from "./port.ts";
import { readRequest, type ValidRequest } from "./requests.ts";
import { COMMANDS_MAX, RequestError, type EmbedContent } from "./content.ts";
import { begin, emit, hostCommands, useFrame } from "./state.ts";

const IMAGE_WIDTH = 1_200;
/** These requests work on the poster. Any other starts the run first. */
const KEEPS_POSTER: readonly Request["type"][] = ["open", "set", "pause", "link", "picture"];

const currentContent = (): EmbedContent => present(useFrame.getState().show, "something shown");

export function serve(port: MessagePort): void {
  const send = (message: object): void => port.postMessage(message);
  const reporter = new Reporter(send);
  const update = (): void => reporter.update(useFrame.getState(), performance.now());
  // One move changes the state several times, and only the result should be reported.
  const updateSoon = (): void => queueMicrotask(update);
  let unsubscribe = currentContent().playback.subscribe(updateSoon);
  onLangChange(updateSoon);
  useFrame.subscribe(({ show }, before) => {
    updateSoon();
    if (show === before.show) return;
    unsubscribe();
    unsubscribe = currentContent().playback.subscribe(updateSoon);
  });
  useFrame.setState({ emit: (event) => send({ ...event, ...positionOf(currentContent()) }) });
  const receive = requestQueue(async (message) => {
    const value = await execute(readRequest(message), currentContent());
    update();
    return { ...positionOf(currentContent()), ...((typeof value === "string" || value instanceof Blob) && { value }) };
  }, send);
  addEventListener("pagehide", ({ persisted }) => persisted || emit({ type: "unloaded" }));
  port.onmessage = ({ data }) => receive(data, performance.now());
}

async function execute(request: ValidRequest, show: EmbedContent): Promise<unknown> {
  const { playback } = show;
  const wasPoster = !useFrame.getState().started;
  if (request.type === "run" && show.commandToRun === undefined) throw new RequestError({ rule: "no-console" });
  if (!KEEPS_POSTER.includes(request.type)) await begin(show);
  switch (request.type) {
    case "open":
      return await openOther(request);
    case "set": {
      const { type: _, ticks = useFrame.getState().ticks, value, ...options } = request;
      if (value !== undefined) await setValue(playback, value);
      if (options.speed !== undefined) playback.setSpeed(options.speed);
      useFrame.setState(({ options: asked }) => ({ ticks, options: { ...asked, ...options } }));
      return applyAppearance(useFrame.getState().options);
    }
    case "pause":
      useFrame.setState({ pausedBy: null });
      return playback.pause();
    case "next": {
      const { step } = positionOf(show);
      return await (wasPoster && step > 0 ? show.seek(`step:${step}`, true) : show.next());
    }
    case "play":
      return show.play();
    case "back":
      return await show.back();
    case "seek":
      return await show.seek(request.to, request.play ?? false);
    case "step":
      return await playback[request.back === true ? "stepBack" : "step"](request.kind ?? "event");
    case "do":
      return await dispatch(show, request.command);
    case "run": {
      const command = await show.commandToRun?.(request.text, request.terminal);
      const mustWait = show.lacksTerminalFor?.(request.text) === true;
      await dispatch(show, command);
      show.play();
      // The lines wait in the frame, which offers the reader to stop a command.
      if (mustWait) throw new RequestError({ rule: "no-terminal" });
      return;
    }
    case "link": {
      const [{ linkFragment }, run] = await Promise.all([import("../../playback/link.ts"), outgoing(show)]);
      const { bundle, isEdited } = run.info;
      const recording = await (bundle?.own !== undefined && !isEdited ? run.story() : run.recording());
      const fragment = await linkFragment(recording, run.compute);
      if (!fragment.ok) throw new RequestError({ rule: "bad-link", ...fragment.problem });
      // The host page could not tell that branches or later commands are missing.
      if (fragment.isTrimmed) throw new RequestError({ rule: "bad-link", why: "too-large" });
      return pageUrl(`#${fragment.value}`);
    }
    case "picture": {
      const [{ captureStill }, run] = await Promise.all([import("../../features/export/capture.ts"), outgoing(show)]);
      const { as, width = IMAGE_WIDTH } = request;
      return await captureStill(run, shownHeads.get(playback), {
        as,
        width,
        lang: currentLang(),
        theme: resolvedTheme(),
      });
    }
  }
}

async function outgoing(show: EmbedContent): Promise<OutgoingRun> {
  const [{ outgoingRun }] = await Promise.all([import("../../playback/outgoing.ts"), show.load()]);
  return outgoingRun(show.playback);
}

async function setValue(playback: Playback, value: number): Promise<void> {
  if (!isSlider(playback)) throw new RequestError({ rule: "invalid", field: "value", problem: "no slider" });
  const allowed = playback.control.values.map((one) => one.value);
  if (!allowed.includes(value))
    throw new RequestError({ rule: "invalid", field: "value", problem: "no such value", allowed });
  await playback.choose(allowed.indexOf(value));
  if (playback.state.failed) throw new RequestError({ rule: "failed" });
}

async function dispatch(show: EmbedContent, request: unknown): Promise<void> {
  const { readCommand } = await import("./read-command.ts");
  const command = readCommand(request, show.playback.view());
  if (!show.acceptsCommands) throw new RequestError({ rule: "too-many", deeds: COMMANDS_MAX });
  hostCommands.add(command);
  const refusal = await show.playback.dispatch(command);
  if (refusal !== null) throw new RequestError(refusal);
  if (show.status().failed?.startsWith("engine-")) throw new RequestError({ rule: "failed" });
}
