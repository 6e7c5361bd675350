/**
 * The replicated state machine: the data tree, the sessions, and the last sequence number applied from each member.
 *
 * It assigns a zxid to each command that ZooKeeper would. Zxids have no epoch in their high bits, because the log is
 * Raft's and its terms serve as epochs.
 */
import { utf8Decode, utf8Encode } from "../../../base/bytes.ts";
import { mixString } from "../../../base/hash.ts";
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { SessionId, ZkCredentials, ZkResponse, Zxid } from "./api.ts";
import type { Pipe, ZkCommand } from "./command.ts";
import type { ZkRules } from "./releases.ts";
import { Tree, type TreeCheckpoint, type TreeOptions, type TreeState, type ZnodeChange } from "./tree.ts";

export interface ZkSession {
  readonly password: string;
  /** The timeout negotiated by the session's latest connection. */
  readonly timeout: Micros;
  /** The member that the client is connected to, according to the log. Writes through other members are rejected. */
  readonly member: ProcessId;
}

/** The result of applying a command. */
export type ZkApplyResult =
  /** Out of sequence: a duplicate, or an earlier command is missing. */
  | { readonly type: "passed-over" }
  | { readonly type: "opened"; readonly zxid: Zxid; readonly credentials: ZkCredentials; readonly timeout: Micros }
  | {
      readonly type: "renewed";
      readonly session: SessionId;
      readonly ok: boolean;
      readonly timeout: Micros;
      readonly from: ProcessId | null;
    }
  | {
      readonly type: "written";
      readonly session: SessionId;
      readonly zxid: Zxid;
      readonly answer: ZkResponse;
      readonly changes: readonly ZnodeChange[];
    }
  /** `zxid` is null if the session had already ended. */
  | {
      readonly type: "ended";
      readonly session: SessionId;
      readonly why: "asked" | "expired";
      readonly zxid: Zxid | null;
      readonly changes: readonly ZnodeChange[];
    }
  | { readonly type: "cleaned"; readonly zxid: Zxid; readonly changes: readonly ZnodeChange[] }
  | { readonly type: "synced"; readonly path: string };

interface Progress extends Pipe {
  readonly number: number;
}

interface MachineState {
  readonly zxid: Zxid;
  readonly tree: TreeState;
  readonly sessions: readonly (readonly [SessionId, ZkSession])[];
  readonly pipes: readonly (readonly [ProcessId, Progress])[];
}

export interface MachineCheckpoint extends Omit<MachineState, "tree"> {
  readonly tree: TreeCheckpoint;
}

export class ZooKeeperMachine {
  readonly tree: Tree;
  readonly #sessions = new Map<SessionId, ZkSession>();
  readonly #pipes = new Map<ProcessId, Progress>();
  #zxid: Zxid = 0;

  constructor(options: TreeOptions, rules: ZkRules) {
    this.tree = new Tree(options, rules);
  }

  /** The last zxid assigned. */
  get zxid(): Zxid {
    return this.#zxid;
  }

  get sessions(): ReadonlyMap<SessionId, ZkSession> {
    return this.#sessions;
  }

  apply(command: ZkCommand): ZkApplyResult {
    if (!this.#isNext(command)) return { type: "passed-over" };
    const { member, time, body } = command;
    switch (body.type) {
      case "open":
        return this.#open(member, body.timeout);
      case "renew": {
        const { session, password, timeout } = body;
        const old = this.#sessions.get(session);
        if (old?.password !== password) return { type: "renewed", session, ok: false, timeout, from: null };
        this.#sessions.set(session, { ...old, timeout, member });
        return { type: "renewed", session, ok: true, timeout, from: old.member };
      }
      case "write": {
        const { session, call, ids = [] } = body;
        this.#zxid += 1;
        const zxid = this.#zxid;
        const owner = this.#sessions.get(session)?.member;
        const refused = owner === undefined ? "SessionExpired" : owner === member ? null : "SessionMoved";
        if (refused !== null) return { type: "written", session, zxid, answer: { err: refused }, changes: [] };
        return { type: "written", session, zxid, ...this.tree.write(call, { session, zxid, time, ids }) };
      }
      case "close":
        return this.#close(body.session, body.why);
      case "clean": {
        this.#zxid += 1;
        return { type: "cleaned", zxid: this.#zxid, changes: this.tree.clean(body.path, this.#zxid) };
      }
      case "sync":
        return { type: "synced", path: body.path };
    }
  }

  #open(member: ProcessId, timeout: Micros): ZkApplyResult {
    this.#zxid += 1;
    const zxid = this.#zxid;
    const session = `0x1${zxid.toString(16).padStart(15, "0")}` as SessionId;
    // The password is not a secret. It only has to be equal on all members and differ between sessions.
    const password = (mixString(zxid, session) >>> 0).toString(16).padStart(8, "0");
    this.#sessions.set(session, { password, timeout, member });
    return { type: "opened", zxid, credentials: { session, password }, timeout };
  }

  #close(session: SessionId, why: "asked" | "expired"): ZkApplyResult {
    if (!this.#sessions.delete(session)) return { type: "ended", session, why, zxid: null, changes: [] };
    this.#zxid += 1;
    return { type: "ended", session, why, zxid: this.#zxid, changes: this.tree.endSession(session, this.#zxid) };
  }

  #isNext({ member, incarnation, era, number }: ZkCommand): boolean {
    const old = this.#pipes.get(member) ?? { incarnation: 0, era: 0, number: 0 };
    const isNew = incarnation > old.incarnation || (incarnation === old.incarnation && era > old.era);
    const isSame = incarnation === old.incarnation && era === old.era;
    if (isNew ? number !== 1 : !isSame || number !== old.number + 1) return false;
    this.#pipes.set(member, { incarnation, era, number });
    return true;
  }

  checkpoint(): MachineCheckpoint {
    const [zxid, tree] = [this.#zxid, this.tree.checkpoint()];
    return { zxid, tree, sessions: [...this.#sessions], pipes: [...this.#pipes] };
  }

  resume({ zxid, tree, sessions, pipes }: MachineCheckpoint): void {
    this.#zxid = zxid;
    this.tree.resume(tree);
    this.#loadSessionsAndPipes(sessions, pipes);
  }

  snapshot(): Uint8Array {
    const state: MachineState = {
      zxid: this.#zxid,
      tree: this.tree.state(),
      sessions: [...this.#sessions],
      pipes: [...this.#pipes],
    };
    return utf8Encode(JSON.stringify(state));
  }

  restore(snapshot: Uint8Array): void {
    const { zxid, tree, sessions, pipes } = JSON.parse(utf8Decode(snapshot)) as MachineState;
    this.#zxid = zxid;
    this.tree.load(tree);
    this.#loadSessionsAndPipes(sessions, pipes);
  }

  #loadSessionsAndPipes(sessions: MachineState["sessions"], pipes: MachineState["pipes"]): void {
    this.#sessions.clear();
    for (const [id, session] of sessions) this.#sessions.set(id, session);
    this.#pipes.clear();
    for (const [member, progress] of pipes) this.#pipes.set(member, progress);
  }
}
