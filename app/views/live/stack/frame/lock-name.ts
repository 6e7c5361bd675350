import type { Language } from "../../../../i18n/language.ts";

/** The short name of a built-in lock. It is empty until the dictionary has loaded. */
export const lockNameOf = (system: string | undefined, { find }: Language): string =>
  find(`lock.name.${system}`) ?? find(`lab.system.${system}`) ?? "";
