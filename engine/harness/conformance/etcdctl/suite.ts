/** The `etcdctl` conformance suite: replays recorded sessions on a simulated cluster of one or three members. */
import type { Suite } from "../suite.ts";
import { Normaliser } from "./normaliser.ts";
import { consolesFor, parseSession, playSession, type Session } from "./session.ts";
import { WorldBench } from "./world-bench.ts";

export const etcdctlSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_path, text) => playInWorld(parseSession(text)),
};

/** @returns the first difference from the recording, or null */
export async function playInWorld(session: Session): Promise<string | null> {
  const bench = await WorldBench.start(session.head, consolesFor(session));
  return playSession(session, bench, new Normaliser(bench.names));
}
