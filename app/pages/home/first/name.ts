import { parseParams } from "../../../shared/url/location.ts";
import { routeParameters } from "../../../shared/url/site.ts";
import { type FirstName, sandboxRoute } from "./route.ts";

/** Undefined unless the URL names a sandbox, and says nothing else about its run. */
export function firstNameInUrl(): FirstName | undefined {
  const query = parseParams(location.search);
  const namesOnlyPage =
    location.hash === "" && routeParameters().every((name) => name === "sandbox" || name === "stack");
  return namesOnlyPage && !query.has("services") && [null, "", "1"].includes(query.get("stack"))
    ? sandboxRoute(query)
    : undefined;
}
