/** Which of the page's etcds a recording is held against, and which JSON gateway it came through. */
import { NEWEST, type Release, RELEASES } from "../systems/etcd/core/releases.ts";

/** @param release as the first line of a recording names it; one that cannot be played is held to the newest */
export function releaseOf(release = "3.4.23"): Release {
  return RELEASES.find((known) => known === release) ?? NEWEST;
}

/** The major version of grpc-gateway. */
export function gatewayOf(release = "3.4.23"): 1 | 2 {
  return Number(release.split(".")[1]) >= 6 ? 2 : 1;
}
