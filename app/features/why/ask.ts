import type { Question } from "../../../engine/api/explain.ts";
import type { Playback } from "../../playback/playback.ts";

/** Loads the space-time diagram and opens it over the page. Without a question it shows the whole run. */
export function askWhy(playback: Playback, question?: Question): void {
  const { externalClients, recordEndsAt } = playback.info();
  const keepsRunning = externalClients === "connected" || recordEndsAt !== undefined;
  if (!keepsRunning) playback.pause();
  import("./open.tsx")
    // A full record cannot explain the state that came after its end.
    .then(({ openDiagram }) => openDiagram(playback, keepsRunning, recordEndsAt === undefined ? question : undefined))
    .catch((error: unknown) => playback.reportError(error));
}
