/** etcd's validation of `--initial-cluster` against a member's name and peer URLs, with its error messages. */
import { quote } from "./quote.ts";

const ADVERTISED = "--initial-advertise-peer-urls";

/**
 * @param members the entries of `--initial-cluster`, each as `name=url`
 * @returns an error message, or null if the configuration is valid
 */
export function clusterProblem(name: string, members: readonly string[], advertised: readonly string[]): string | null {
  const own = members.filter((member) => member.startsWith(`${name}=`)).map((member) => member.slice(name.length + 1));
  if (own.length === 0) return `couldn't find local name ${quote(name)} in the initial cluster configuration`;
  const urls = members.map((member) => member.slice(member.indexOf("=") + 1));
  return (
    mismatch(name, own.toSorted(), advertised.toSorted()) ??
    (new Set(urls).size < urls.length ? `initial cluster ${members.toSorted().join(",")} has duplicate url` : null)
  );
}

function mismatch(name: string, own: readonly string[], advertised: readonly string[]): string | null {
  const why = difference(advertised, own);
  if (why === null) return null;
  const named = (urls: readonly string[]): string => urls.map((url) => `${name}=${url}`).join(",");
  const all = advertised.join(",");
  const missing = [...new Set(own)].filter((url) => !advertised.includes(url));
  if (missing.length > 0)
    return `--initial-cluster has ${named(missing)} but missing from ${ADVERTISED}=${all} (${why})`;
  // The real tool prints the advertised URLs here as if they were the cluster's.
  const surplus = advertised.filter((url) => !own.includes(url));
  if (surplus.length > 0)
    return `${ADVERTISED} has ${surplus.join(",")} but missing from --initial-cluster=${named(advertised)}`;
  return `failed to resolve ${all} to match --initial-cluster=${named(advertised)} (${why})`;
}

function difference(a: readonly string[], b: readonly string[]): string | null {
  const list = (urls: readonly string[]): string => `len([${urls.map(quote).join(" ")}])`;
  if (a.length !== b.length) return `${list(a)} != ${list(b)}`;
  const at = a.findIndex((url, i) => url !== b[i]);
  return at < 0 ? null : `resolved urls: ${quote(a[at] as string)} != ${quote(b[at] as string)}`;
}
