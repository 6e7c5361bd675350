/** Runs the transcripts that test configuration changes without a cluster (go.etcd.io/raft's `confchange` package). */
import { byLengthThenCodeUnits } from "../../../engine/base/compare.ts";
import {
  applySimpleChange,
  ConfChangeRefused,
  type ConfChangeRule,
  enterJoint,
  leaveJoint,
  type RaftMembership,
  NO_MEMBERS,
} from "../../../engine/raft/configuration.ts";
import { newProgress, type Progress, viewOf } from "../../../engine/raft/progress.ts";
import type { NodeId } from "../../../engine/raft/types.ts";
import { decimal, describeConf, describeProgress } from "./print.ts";
import { parseSteps } from "./steps.ts";
import { CommandError } from "./storage.ts";
import { boolean, single, type TranscriptCommand, TranscriptError } from "./transcript.ts";

const REFUSALS: Readonly<Record<ConfChangeRule, string>> = {
  "simple-in-joint": "can't apply simple config change in joint config",
  "more-than-one-voter": "more than one voter changed without entering joint config",
  "already-joint": "config is already joint",
  "zero-voter-joint": "can't make a zero-voter config joint",
  "not-joint": "can't leave a non-joint config",
  "removed-all-voters": "removed all voters",
  "voter-and-learner": "a member is a voter and a learner",
};

const INFLIGHT = { maxInflightMessages: 10, maxInflightBytes: Number.POSITIVE_INFINITY };

export class ConfChanger {
  #members: RaftMembership = NO_MEMBERS;
  #lastIndex = 0;

  run(command: TranscriptCommand): string {
    try {
      return this.#change(command);
    } catch (error) {
      if (error instanceof ConfChangeRefused) return REFUSALS[error.rule];
      if (error instanceof CommandError) return error.message;
      throw error;
    } finally {
      this.#lastIndex += 1;
    }
  }

  #change({ name, args, input }: TranscriptCommand): string {
    const steps = parseSteps(input);
    const next = Math.max(this.#lastIndex, 1);
    const join = (id: NodeId): Progress => newProgress(id, next, INFLIGHT);
    if (name === "simple") this.#members = applySimpleChange(this.#members, steps, join);
    else if (name === "enter-joint") {
      const arg = args[0];
      if (arg !== undefined && arg.key !== "autoleave") throw new TranscriptError(`unknown option ${arg.raw}`);
      const autoLeave = arg !== undefined && boolean(single(arg), "autoleave");
      this.#members = enterJoint(this.#members, steps, autoLeave, join);
    } else if (name === "leave-joint") {
      if (steps.length > 0) return "this command takes no input";
      this.#members = leaveJoint(this.#members);
    } else return "unknown command";
    return this.#describe();
  }

  #describe(): string {
    const { conf, progress } = this.#members;
    const members = [...progress.values()].sort((a, b) => byLengthThenCodeUnits(a.id, b.id));
    const lines = members.map((one) => {
      const view = { ...viewOf(one), learner: conf.learners.includes(one.id) };
      return `${decimal(one.id)}: ${describeProgress(view)}\n`;
    });
    return `${describeConf(conf)}\n${lines.join("")}`;
  }
}
