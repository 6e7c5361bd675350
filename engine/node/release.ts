/** Maps a real etcd version to the simulated release and to its grpc-gateway version. */
import { type EtcdRelease, NEWEST, RELEASES } from "../systems/etcd/core/releases.ts";

/** @param release the version in a recording's first line; an unsupported one maps to the newest release */
export function releaseOf(release = "3.4.23"): EtcdRelease {
  return RELEASES.find((known) => known === release) ?? NEWEST;
}

/** The major version of grpc-gateway. */
export function gatewayOf(release = "3.4.23"): 1 | 2 {
  return Number(release.split(".")[1]) >= 6 ? 2 : 1;
}
