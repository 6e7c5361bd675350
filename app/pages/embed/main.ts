/** The entry point of `player.html`, `embed.html`, `talk.html` and standalone files. */
import "../../shared/styles/base.css";
import { present } from "../../../engine/index.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { setLang } from "../../i18n/store.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { parseParams, withChanged } from "../../shared/url/location.ts";
import { INCLUDED_STORY } from "./included-story.ts";
import { startEmbed } from "./start.tsx";

const MESSAGES = defineMessages({
  en: { failed: "This story could not be loaded." },
  zh: { failed: "无法加载这个场景。" },
});

const root = present(document.querySelector<HTMLElement>("#root"), "a #root");
const parameters = () => parseParams(location.hash, location.search);

async function start(): Promise<void> {
  if ("talk" in document.documentElement.dataset) return await (await import("../talk/start.tsx")).startTalk(root);
  if (INCLUDED_STORY === null) return await startEmbed(root);
  const { id, lang, load } = INCLUDED_STORY;
  if (parameters().has("present")) {
    const [{ startTalk }, bundle] = await Promise.all([import("../talk/start.tsx"), load()]);
    return await startTalk(root, [bundle.default], lang, () => {
      location.hash = withChanged(location.hash, { present: null, stop: null });
    });
  }
  addEventListener("hashchange", () => parameters().has("present") && location.reload());
  await startEmbed(root, { story: id, lang });
}

start().catch((error: unknown) => {
  const notice = Object.assign(document.createElement("p"), { role: "alert" });
  notice.textContent = `${MESSAGES[setLang(parameters().get("lang"))].failed} ${messageOf(error)}`;
  notice.style.padding = "1em";
  root.replaceChildren(notice);
});
