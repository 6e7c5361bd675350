import { Brand } from "../../shared/ui/brand.tsx";
import { Bilingual, CHINESE, ENGLISH } from "./words.tsx";

/** The story page's header, as plain links. Without JavaScript, the URL fragment selects the language. */
export function Head({ root, isList }: { readonly root: string; readonly isList: boolean }) {
  return (
    <header className="head" id="zh">
      <a className="brand" href={root}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav>
        <a href={`${root}?sandbox=raft`}>Raft</a>
        <a href={`${root}?sandbox=etcd`}>etcd</a>
        <a href={`${root}?sandbox=locks`}>
          <Bilingual render={({ view }) => view.locks} />
        </a>
      </nav>
      <a href={`${root}stories/`} aria-current={isList && "page"}>
        <Bilingual render={({ view }) => view.stories} />
      </a>
      <a href="#zh" lang="zh-CN">
        {ENGLISH.view.other}
      </a>
      <a href="#top" lang="en">
        {CHINESE.view.other}
      </a>
      <p className="no-language" hidden>
        <Bilingual render={({ view }) => view.noLanguage("…")} />
      </p>
    </header>
  );
}
