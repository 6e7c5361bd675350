/** `lockstep/etcd`; etcd.d.mts says what it does. */
import { findArtifacts, loadGateway } from "./artifacts.mjs";

/** @param {import("./etcd.d.mts").EtcdOptions} [options] */
export async function startEtcd(options) {
  return await (await loadGateway(await findArtifacts())).startEtcd(options);
}
