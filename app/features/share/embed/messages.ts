import { defineMessages } from "../../../i18n/messages.ts";

const EN = {
  heading: "Embed in your page",
  close: "Close",
  opens: "Start at",
  best: "the key moment",
  whole: "the whole story",
  scene: (n: number) => `scene ${n}`,
  moment: "this moment",
  written: "Format",
  line: "Code to paste",
  policy: "Does your site have a Content-Security-Policy? It must allow",
  fits: "Height, language and theme adapt automatically. Without JavaScript, readers get a link, plus an image for a story.",
  deck: "This is a whole slide. A story begins at its first scene, and each scene is one click.",
  plain: "For hosts that allow no script. Its height is fixed.",
  local: "This URL works only on this computer. Publish the site, then copy the code from there.",
  present: "Or present it from here",
  file: "single file for offline talks",
  sees: "Live preview of what your readers see.",
  width: "Width",
  widths: ["wide", "phone"],
};

const ZH: typeof EN = {
  heading: "放进你的页面",
  close: "关闭",
  opens: "打开时显示",
  best: "最关键的一刻",
  whole: "整个场景",
  scene: (n) => `第 ${n} 步`,
  moment: "当前时刻",
  written: "你的页面用的是",
  line: "要粘贴的代码",
  policy: "如果站点设置了 Content-Security-Policy，需要允许",
  fits: "高度、语言、深浅色都会自动适应。禁用脚本的读者会看到链接和场景的图片。",
  deck: "这是一整张幻灯片。场景从第一步开始，每按一下前进一步。",
  plain: "适用于不允许脚本的站点，高度固定。",
  local: "这个地址只在本机有效。请先发布站点，再到那里复制。",
  present: "或者直接在这里演示",
  file: "离线演讲用的单个文件",
  sees: "读者看到的就是这样，试试看。",
  width: "宽度",
  widths: ["宽屏", "手机"],
};

export const EMBED_MESSAGES = defineMessages({ en: EN, zh: ZH });
