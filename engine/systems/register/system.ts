/** A single value replicated by Raft. It is the smallest system, and the only one that the first page bundles. */
import { type ClientConfig, RegisterClient } from "../../replica/client.ts";
import { Register } from "../../replica/register.ts";
import { Replica, type ReplicaConfig } from "../../replica/replica.ts";
import { processProgram } from "../../bus/program.ts";
import { clientIds, clientTimeout, MEMBER_IDS, memberIds, replicaConfig } from "../contract/cluster.ts";
import type { ClusterSystem } from "../contract/system.ts";
import { callIn, describeRegister } from "./describe.ts";
import { RegisterFold } from "./fold.ts";
import { initialDisk } from "./initial-disk.ts";

const MEMBER = processProgram(
  "member",
  "member",
  (config: ReplicaConfig, env) => new Replica(config, new Register(), env),
);
const CLIENT = processProgram("client", "client", (config: ClientConfig, env) => new RegisterClient(config, env));

export const REGISTER: ClusterSystem = {
  programs: [MEMBER, CLIENT],
  describe: describeRegister,
  callIn,
  folds: (_config, saved) => ({ register: new RegisterFold(saved.register) }),
  cluster(config) {
    const members = memberIds(config);
    const { initialLogs = [] } = config;
    const term = Math.max(0, ...initialLogs.flat());
    return [
      ...MEMBER_IDS.map((id, i) => ({
        ...MEMBER.spec(id, replicaConfig(config), members.includes(id)),
        ...(initialLogs[i] && { files: initialDisk(id, initialLogs[i], term) }),
      })),
      ...clientIds(config).map((id) => CLIENT.spec(id, { members, timeout: clientTimeout(config) })),
    ];
  },
};
