/** The `etcdctl` conformance suite: replays recorded sessions on a simulated cluster of one or three members. */
import type { Suite } from "../suite.ts";
import { EtcdctlNormaliser } from "./normaliser.ts";
import { consolesFor, type EtcdctlSession, parseSession, replaySession } from "./session.ts";
import { SimulatedEnvironment } from "./simulated-environment.ts";

export const etcdctlSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_path, text) => replaySimulated(parseSession(text)),
};

/** @returns the first difference from the recording, or null */
export async function replaySimulated(session: EtcdctlSession): Promise<string | null> {
  const environment = await SimulatedEnvironment.start(session.head, consolesFor(session));
  return replaySession(session, environment, new EtcdctlNormaliser(environment.names));
}
