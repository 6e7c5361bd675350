/** The header of every page. It has no state, because the static pages render it at build time. */
import type { MouseEvent, ReactNode } from "react";
import "../../shared/styles/header.css";
import { Brand } from "../../shared/ui/brand.tsx";
import { Disclosure } from "../../shared/ui/disclosure.tsx";
import { type Theme, THEMES } from "../../shared/ui/theme.ts";
import type { HeaderWord } from "./messages.ts";

const SECTIONS = {
  learn: "stories/",
  raft: "?sandbox=raft",
  etcd: "?sandbox=etcd&stack",
  labs: "?sandbox=locks",
  docs: "docs/",
};

export type Section = keyof typeof SECTIONS;

export interface PageParts {
  readonly current?: Section | undefined;
  /** @returns whether the page shows the section itself, so that the link is not followed */
  readonly onSection?: (section: Section | "home") => boolean;
  /** Shown between the navigation and the buttons. */
  readonly children?: ReactNode;
  /** Given where the page has a run. */
  readonly onShare?: (() => void) | undefined;
  /** The page's own items, which come first. */
  readonly menu?: ReactNode;
}

interface Props extends PageParts {
  readonly word: (key: HeaderWord) => ReactNode;
  /** Resolves a path from the site's root. */
  readonly urlOf: (path: string) => string;
  readonly theme?: Theme;
  readonly onTheme?: (theme: Theme) => void;
  readonly language: ReactNode;
  readonly id?: string;
}

export function SiteHeader(props: Props) {
  const { word, urlOf, current, onSection, children, onShare, menu, theme, onTheme, language, id } = props;
  const follow = (section: Section | "home") => (event: MouseEvent) => {
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey && onSection?.(section) === true) event.preventDefault();
  };
  const label = (
    <>
      <span aria-hidden>⋯</span>
      <span className="sr-only">{word("menu")}</span>
    </>
  );
  return (
    <header className="head" id={id}>
      <a className="brand" href={urlOf("")} onClick={follow("home")}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav>
        {(Object.keys(SECTIONS) as Section[]).map((section) => (
          <a
            key={section}
            href={urlOf(SECTIONS[section])}
            aria-current={section === current ? "page" : undefined}
            onClick={follow(section)}
          >
            {word(section)}
          </a>
        ))}
      </nav>
      {children}
      {onShare && (
        <button type="button" className="share" onClick={onShare}>
          {word("share")}
        </button>
      )}
      <Disclosure name="site" label={label}>
        {menu}
        <a className="docs" href={urlOf(SECTIONS.docs)}>
          {word("docs")}
        </a>
        <a href={urlOf("compare/")}>{word("compare")}</a>
        <div role="group" aria-labelledby="theme-label">
          <span id="theme-label">{word("theme")}</span>
          {THEMES.map((one) => (
            <button key={one} type="button" value={one} aria-pressed={one === theme} onClick={() => onTheme?.(one)}>
              {word(one)}
            </button>
          ))}
        </div>
      </Disclosure>
      {language}
    </header>
  );
}
