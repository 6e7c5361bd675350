/** Decides what becomes of a driver when its module changes. A draft follows the module, and the user's own stays. */
import { isDraft, joinSource, splitSource } from "../../../../engine/api/lock-labs.ts";
import { driverOf, type Prepared, prepareProgram } from "../../failures/program.ts";

export type Outcome = Prepared & { readonly text: string };

const withoutSpaces = (text: string | undefined): string | undefined => text?.replaceAll(/\s/g, "");

/** @param isWhole the module replaces all of the previous one */
export function withModule(text: string, module: string, isWhole: boolean): string {
  const { driver } = splitSource(text);
  const bringsDriver = splitSource(module).driver !== undefined;
  return bringsDriver || (isWhole && isDraft(driver ?? "")) ? module : joinSource({ module, driver });
}

export const prepareUnchanged = async (text: string): Promise<Outcome> => ({ text, ...(await prepareProgram(text)) });

/** The outcome's text differs from the given one if the module needs another driver, or no longer needs one. */
export async function prepareWithDraft(text: string): Promise<Outcome> {
  const { module, driver } = splitSource(text);
  if (module.trim() === "" || (driver !== undefined && !isDraft(driver))) return await prepareUnchanged(text);
  const prepared = await prepareProgram(module);
  // The last draft stays while the module does not compile, so that the editor does not move during typing.
  const drafted = driverOf(prepared) ?? ("spec" in prepared ? undefined : driver);
  // A new line does not unseal a draft, but it is how most edits begin.
  if (drafted !== driver && withoutSpaces(drafted) === withoutSpaces(driver)) return await prepareUnchanged(text);
  return { text: joinSource({ module, driver: drafted }), ...prepared };
}
