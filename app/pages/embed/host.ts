/** Serves a host that has said hello: carries out what it asks, and tells it what happens. */
import { present } from "../../../engine/index.ts";
import type { Request } from "../../sdk/protocol.ts";
import { useWords } from "../../views/story/strings.ts";
import { applyLooks, pageUrl, shownTheme } from "./appearance.ts";
import { Reporter } from "./events.ts";
import { openOther } from "./open.ts";
import { answering } from "./port.ts";
import { readCommand, readRequest } from "./requests.ts";
import type { Show } from "./show.ts";
import { begin, emit, useFrame } from "./state.ts";

const shown = (): Show => present(useFrame.getState().show, "something shown");

export function serve(port: MessagePort): void {
  const send = (message: object): void => port.postMessage(message);
  const reporter = new Reporter(send);
  const look = (): void => reporter.look(useFrame.getState(), performance.now());
  // A move is several changes in a row; only where it ends is told.
  const lookSoon = (): void => queueMicrotask(look);
  let leave = shown().subscribe(lookSoon);
  useWords.subscribe(lookSoon);
  useFrame.subscribe(({ show }, before) => {
    lookSoon();
    if (show === before.show) return;
    leave();
    leave = shown().subscribe(lookSoon);
  });
  useFrame.setState({ emit: (news) => send({ ...news, ...shown().sight().position }) });
  const take = answering(async (message) => {
    const value = await carryOut(readRequest(message), shown());
    look();
    return { ...shown().sight().position, ...((typeof value === "string" || value instanceof Blob) && { value }) };
  }, send);
  port.onmessage = ({ data }) => take(data, performance.now());
}

async function carryOut(request: Request, show: Show): Promise<unknown> {
  const wasPoster = !useFrame.getState().begun;
  if (!["open", "set", "pause", "link", "picture"].includes(request.type)) await begin(show);
  switch (request.type) {
    case "open":
      return await openOther(request);
    case "set": {
      const { type: _, speed, ticks = useFrame.getState().ticks, ...looks } = request;
      if (speed !== undefined) show.setSpeed(speed);
      useFrame.setState(({ asked }) => ({ ticks, asked: { ...asked, ...looks } }));
      return applyLooks(useFrame.getState().asked);
    }
    case "pause":
      useFrame.setState({ held: null });
      return show.pause();
    case "next": {
      const { step } = show.sight().position;
      return await (wasPoster && step > 0 ? show.seek(`step:${step}`, true) : show.next());
    }
    case "play":
    case "back":
      return await show[request.type]();
    case "seek":
      return await show.seek(request.to, request.play ?? false);
    case "step":
      return await show.step(request.kind ?? "event", request.back ?? false);
    case "do": {
      const command = readCommand(request.command, show);
      await show.do(command);
      return emit({ type: "acted", command, by: "host" });
    }
    case "link":
      return pageUrl(`#${await show.link()}`);
    case "picture":
      return await show.picture({
        as: request.as,
        width: request.width ?? 1_200,
        lang: useWords.getState().lang,
        theme: shownTheme(),
      });
  }
}
