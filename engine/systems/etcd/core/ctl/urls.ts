/** Validates peer URLs as etcd's tools do (pkg/types, NewURLs), with Go's error messages. */
import { quote } from "../go/quote.ts";
import type { ToolRules } from "./rules.ts";

/** The error for the first invalid URL; null if all are valid. */
export function urlsProblem(urls: readonly string[], rules: ToolRules): string | null {
  for (const url of urls) {
    const problem = urlProblem(url.trim(), rules);
    if (problem !== null) return problem;
  }
  return null;
}

function urlProblem(url: string, { socketPaths }: ToolRules): string | null {
  // oxlint-disable-next-line no-control-regex -- Go's URL parser refuses exactly these characters
  if (/[\u0000-\u001f\u007f]/.test(url)) return `parse ${quote(url)}: net/url: invalid control character in URL`;
  const found = /^([a-zA-Z][a-zA-Z0-9+.-]*):(.*)$/.exec(url);
  const scheme = found?.[1]?.toLowerCase() ?? "";
  if (found === null && url.startsWith(":")) return `parse ${quote(url)}: missing protocol scheme`;
  if (found === null && /^[^/?#]*:/.test(url))
    return `parse ${quote(url)}: first path segment in URL cannot contain colon`;
  if (!["http", "https", "unix", "unixs"].includes(scheme))
    return `URL scheme must be http, https, unix, or unixs: ${url}`;
  const rest = (found?.[2] ?? "").replace(/[?#].*/s, "");
  const parts = /^\/\/([^/]*)(.*)$/.exec(rest);
  const host = (parts?.[1] ?? "").replace(/^.*@/, "");
  const port = /:([^:\]]*)$/.exec(host);
  if (port !== null && !/^[0-9]*$/.test(port[1] as string))
    return `parse ${quote(url)}: invalid port ${quote(`:${port[1] as string}`)} after host`;
  if (socketPaths && scheme.startsWith("unix")) return null;
  if (!/^(\[[^\]]*\]|[^:[\]]*):[^:]*$/.test(host)) return `URL address does not have the form "host:port": ${url}`;
  return (parts?.[2] ?? "") === "" ? null : `URL must not contain a path: ${url}`;
}
