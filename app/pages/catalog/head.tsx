import { Brand } from "../../shared/ui/brand.tsx";
import { Both, CHINESE, ENGLISH } from "./words.tsx";

/** The story view's head, in plain links. Without a script the language is the fragment's. */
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
          <Both say={({ view }) => view.locks} />
        </a>
      </nav>
      <a href={`${root}stories/`} aria-current={isList && "page"}>
        <Both say={({ view }) => view.stories} />
      </a>
      <a href="#zh" lang="zh-CN">
        {ENGLISH.view.other}
      </a>
      <a href="#top" lang="en">
        {CHINESE.view.other}
      </a>
      <p className="no-language" hidden>
        <Both say={({ view }) => view.noLanguage("…")} />
      </p>
    </header>
  );
}
