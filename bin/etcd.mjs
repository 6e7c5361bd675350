/** The entry point of `lockstep/etcd`. The API is documented in etcd.d.mts. */
import { loadEngine } from "./engine.mjs";

/** @param {import("./etcd.d.mts").EtcdOptions} [options] */
export async function startEtcd(options) {
  return await (await loadEngine()).startEtcd(options);
}
