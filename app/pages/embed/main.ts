/** The entry point of the single-file build, which is published as both `embed.html` and `talk.html`. */
import "../../shared/styles/base.css";
import { present } from "../../../engine/index.ts";
import { startEmbed } from "./start.tsx";

const root = present(document.querySelector<HTMLElement>("#root"), "a #root");
if ("talk" in document.documentElement.dataset)
  void import("../talk/start.tsx").then(({ startTalk }) => startTalk(root));
else void startEmbed(root);
