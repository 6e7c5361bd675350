import type { Language } from "../../../../i18n/language.ts";

/** A lock's own name for a variant, or else the shared name. */
export function variantName({ find }: Language, lock: string, variant: string): string {
  return find(`lab.variant.${lock}.${variant}`) ?? find(`lab.variant.${variant}`) ?? variant;
}

export function programName(language: Language, lock: string, variant: string): string {
  return `${language.find(`lab.system.${lock}`) ?? lock} · ${variantName(language, lock, variant)}`;
}
