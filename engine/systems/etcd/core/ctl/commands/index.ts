/** Maps each etcdctl and etcdutl command to its implementation. */
import type { CtlCommand } from "../ctl.ts";
import * as auth from "./auth.ts";
import { elect } from "./elect.ts";
import * as endpoint from "./endpoint.ts";
import * as kv from "./kv.ts";
import * as lease from "./lease.ts";
import { lock } from "./lock.ts";
import * as maintenance from "./maintenance.ts";
import * as member from "./member.ts";
import * as others from "./others.ts";
import * as role from "./role.ts";
import * as snapshot from "./snapshot.ts";
import { txn } from "./txn.ts";
import * as user from "./user.ts";
import { watch } from "./watch.ts";
import * as files from "./files.ts";
import { restore } from "./restore.ts";
import type { Tool } from "../tree/index.ts";
import { health } from "./health.ts";

/** The commands of all releases, keyed by their path below the root. */
const ETCDCTL: Readonly<Record<string, CtlCommand>> = {
  put: kv.put,
  get: kv.get,
  del: kv.del,
  txn,
  compaction: kv.compaction,
  watch,
  lock,
  elect,
  defrag: endpoint.defrag,
  version: others.version,
  "alarm list": maintenance.alarmList,
  "alarm disarm": maintenance.alarmDisarm,
  "downgrade validate": maintenance.downgrade("VALIDATE"),
  "downgrade enable": maintenance.downgrade("ENABLE"),
  "downgrade cancel": maintenance.downgrade("CANCEL"),
  "move-leader": maintenance.moveLeader,
  "endpoint status": endpoint.status,
  "endpoint health": health,
  "endpoint hashkv": endpoint.hashkv,
  "lease grant": lease.grant,
  "lease revoke": lease.revoke,
  "lease timetolive": lease.timeToLive,
  "lease list": lease.list,
  "lease keep-alive": lease.keepAlive,
  "member add": member.add,
  "member remove": member.remove,
  "member update": member.update,
  "member list": member.list,
  "member promote": member.promote,
  "snapshot save": snapshot.save,
  "snapshot status": files.status,
  "snapshot restore": restore,
  "auth enable": auth.enable,
  "auth disable": auth.disable,
  "auth status": auth.status,
  "user add": user.add,
  "user delete": user.remove,
  "user get": user.get,
  "user list": user.list,
  "user passwd": user.passwd,
  "user grant-role": user.grantRole,
  "user revoke-role": user.revokeRole,
  "role add": role.add,
  "role delete": role.remove,
  "role get": role.get,
  "role list": role.list,
  "role grant-permission": role.grantPermission,
  "role revoke-permission": role.revokePermission,
  "make-mirror": others.makeMirror,
  migrate: others.migrate,
  "check perf": others.checkLoad,
  "check datascale": others.checkLoad,
  options: others.options,
  completion: others.unsupported,
  "completion bash": others.unsupported,
  "completion zsh": others.unsupported,
  "completion fish": others.unsupported,
  "completion powershell": others.unsupported,
};

const ETCDUTL: typeof ETCDCTL = {
  "snapshot status": files.status,
  "snapshot restore": restore,
  hashkv: files.hashkv,
  defrag: files.defrag,
  migrate: others.unsupported,
  version: others.version,
  completion: others.unsupported,
};

export const COMMANDS: Readonly<Record<Tool, typeof ETCDCTL>> = { etcdctl: ETCDCTL, etcdutl: ETCDUTL };
