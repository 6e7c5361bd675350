import type { ComponentProps } from "react";
import { useLanguage } from "../i18n/use-text.ts";
import { siteAddress } from "../ui/site-address.ts";
import { useTheme } from "../ui/theme.ts";

export function SiteLink({ to, children, ...rest }: { readonly to: string } & ComponentProps<"a">) {
  return (
    <a href={siteAddress(to, useLanguage().lang, useTheme())} {...rest}>
      {children}
    </a>
  );
}
