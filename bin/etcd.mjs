/** `lockstep/etcd`; etcd.d.mts says what it does. */
import { loadEngine } from "./engine.mjs";

/** @param {import("./etcd.d.mts").EtcdOptions} [options] */
export async function startEtcd(options) {
  return await (await loadEngine()).startEtcd(options);
}
