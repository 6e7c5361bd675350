/** The worker side of one simulated process. It holds all volatile state, which is lost when the worker terminates. */
import { present } from "../base/assert.ts";
import { describeError, NO_RNG, RecordedProcess } from "../bus/host.ts";
import type { ProcessFactory } from "../bus/process.ts";
import { ListSender } from "./lists.ts";
import type { FromThread, ToThread } from "./thread.ts";

/** The part of a worker's global scope that a process thread uses. */
export interface ThreadScope {
  onmessage: ((event: MessageEvent<ToThread>) => void) | null;
  postMessage(answer: FromThread): void;
}

export function runProcessThread(scope: ThreadScope, build: ProcessFactory): void {
  let process: RecordedProcess | null = null;
  let lists = new ListSender();

  function answerTo(message: ToThread): FromThread | null {
    switch (message.type) {
      case "hello":
        return { type: "hello", call: message.call };
      case "start":
        process = new RecordedProcess(build, message.spec, message.rng);
        lists = new ListSender();
        return null;
      case "restore":
        process = new RecordedProcess(build, message.spec, NO_RNG);
        process.restore(message.checkpoint);
        lists = new ListSender();
        return null;
      case "step":
        return {
          type: "stepped",
          call: message.call,
          result: present(process, "a process").step(message.inputs, message.stamp),
        };
      case "checkpoint": {
        const checkpoint = lists.encode(present(process, "a process").checkpoint());
        return { type: "checkpoint", call: message.call, checkpoint };
      }
    }
  }

  scope.onmessage = ({ data }: MessageEvent<ToThread>) => {
    try {
      const answer = answerTo(data);
      if (answer !== null) scope.postMessage(answer);
    } catch (error) {
      if (!("call" in data)) throw error;
      scope.postMessage({ type: "failed", call: data.call, ...describeError(error) } satisfies FromThread);
    }
  };
}
