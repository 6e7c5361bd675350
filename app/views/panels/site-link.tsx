import type { ComponentProps } from "react";
import { useLanguage } from "../../i18n/use-text.ts";
import { useTheme } from "../../shared/ui/theme.ts";

/** To another page of the site, in the language and the theme that this one is read in. */
export function SiteLink({ to, children, ...rest }: { readonly to: string } & ComponentProps<"a">) {
  const theme = useTheme();
  const looks = new URLSearchParams({ lang: useLanguage().lang, ...(theme !== "auto" && { theme }) });
  return (
    <a href={`${to}?${looks.toString()}`} {...rest}>
      {children}
    </a>
  );
}
