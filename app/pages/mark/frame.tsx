import type { ReactNode } from "react";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { Header } from "../../views/header/header.tsx";
import page from "../../views/story/page.module.css";
import css from "./mark.module.css";

export function Frame({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  usePageTitle(title);
  return (
    <div className={`${page["page"]} ${css["page"]}`}>
      <Header current="learn" />
      <main className={css["marking"]}>
        <h1>{title}</h1>
        {children}
      </main>
    </div>
  );
}
