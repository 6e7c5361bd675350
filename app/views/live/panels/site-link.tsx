import type { ComponentProps } from "react";
import { useLang } from "../../../i18n/store.ts";
import { useTheme } from "../../../shared/ui/theme.ts";
import { withQuery } from "../../../shared/url/location.ts";

/** A link to another page of the site, in this page's language and theme. */
export function SiteLink({ to, children, ...rest }: { readonly to: string } & ComponentProps<"a">) {
  const [lang, theme] = [useLang(), useTheme()];
  return (
    <a href={withQuery(to, { lang, theme: theme === "auto" ? "" : theme })} {...rest}>
      {children}
    </a>
  );
}
