import { defineMessages } from "../../../../i18n/messages.ts";

export const TYPING_MESSAGES = defineMessages({
  en: {
    invitation: "Write a key, and watch it travel.",
    about: "A simulated etcd cluster runs in your browser. Type any etcdctl command.",
    orTry: "Press Run, or try another:",
    watchOffer: "Watch the key from a second terminal.",
    addTerminal: "+ Terminal",
    on: (member: string) => `on ${member}`,
    menu: (name: string) => `Menu of ${name}`,
    enlarge: "Enlarge",
    shrink: "Shrink",
    keys: "Keys",
    history: "History",
    someKeys: (shown: string, all: string) => `${shown} of ${all} keys are listed. Search for the others.`,
  },
  zh: {
    invitation: "写入一个键，看它怎样传播。",
    about: "一个模拟的 etcd 集群正在你的浏览器里运行。可以输入任意 etcdctl 命令。",
    orTry: "点击“执行”，或者试试：",
    watchOffer: "在第二个终端里监听这个键。",
    addTerminal: "+ 终端",
    on: (member) => `连接 ${member}`,
    menu: (name) => `${name} 的菜单`,
    enlarge: "放大",
    shrink: "还原",
    keys: "键",
    history: "历史",
    someKeys: (shown, all) => `共 ${all} 个键，列出了 ${shown} 个。其余的可以搜索。`,
  },
});
