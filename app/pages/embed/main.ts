/** The single file: as `embed.html` a frame, as `talk.html` a talk. */
import "../../shared/styles/base.css";
import { present } from "../../../engine/index.ts";
import { startEmbed } from "./start.tsx";

const root = present(document.querySelector<HTMLElement>("#root"), "a #root");
if ("talk" in document.documentElement.dataset)
  void import("../talk/start.tsx").then(({ startTalk }) => startTalk(root));
else void startEmbed(root);
