import { defineMessages } from "../../../i18n/messages.ts";

export const DOOR_MESSAGES = defineMessages({
  en: {
    questions: {
      cost: "What happens if two clients do the work at once?",
      target: "What does the work change?",
      system: "What do you already run?",
    },
    answers: {
      waste: "Some effort is wasted, as when a cache is rebuilt twice",
      damage: "Data is damaged, or a job that must not run twice does",
      database: "Only data in one database",
      outside: "Something else too: files, another service, emails or payments",
      postgres: "PostgreSQL",
      redis: "Redis",
      etcd: "etcd",
      zookeeper: "ZooKeeper",
      kubernetes: "Only Kubernetes",
    },
    unanswered: "The recommendation appears here once all three are answered.",
    duties: "Your code must",
    card: "Its report card",
    unfencedAbout: "With its default settings, and without fencing. “Held” is not a proof.",
    cardAbout: "With its default settings, and fencing on reads and writes where it has tokens. “Held” is not a proof.",
    watch: "Watch how it works",
    search: "Search it yourself",
    compare: "Compare all locks",
    safeAbout:
      "There are three ways to find out. Each injects one fault at a time, and shows you the run that breaks the lock.",
    editor: {
      title: "Paste your code",
      when: "Use it when your lock is in JavaScript or TypeScript, on ioredis, node-redis, pg, redlock, redis-semaphore or etcd3. Your code runs in this browser, and the line that breaks is marked. This command does the same in a terminal or in CI:",
      open: "Edit a lock",
    },
    reportCard: {
      title: "The report card",
      when: "Use it when your lock follows a known recipe on etcd, ZooKeeper, Redis, PostgreSQL or Kubernetes. Choose the recipe and your own settings, such as the TTL. It runs in this browser, and takes about ten seconds.",
      open: "Find a failure",
    },
    explore: {
      title: "lockstep explore",
      when: "Use it when you have a program of your own that talks to etcd, in Go, Python, Java or any other language. It reruns your unmodified test against a simulated cluster, in real time, so a search takes minutes.",
      steps: [
        "Install Lockstep in your project, from a clone or its tarball. It needs Node.js.",
        "Write a test in which two clients compete for the lock, and which fails if the result is wrong. It finds the cluster in the variable ETCD_ENDPOINTS.",
        "Run the test through the search:",
      ],
      after: "A failure comes with an account of what happened, and a command that plays it in the browser.",
    },
    gateway: {
      title: "Connect your own client",
      when: "To inject faults by hand instead, start Lockstep on your machine, and point any etcd client at 127.0.0.1:2379. Your client appears on the stage, and you can crash the leader while it runs.",
    },
    embed: {
      title: "Embed a story",
      story: "Story",
      code: "Code to paste",
      copy: "Copy",
      copied: "Copied.",
      about:
        "Paste this into HTML or Markdown. It loads the story from this site. To host the files yourself, or for React, Docusaurus and others, choose Embed in the story’s ⋯ menu.",
      local:
        "This site runs on your computer, so your readers cannot reach it. To host the files yourself, open the story, choose Embed in the ⋯ menu, and click Download kit.",
      open: "Open the story",
      present: "Present it as slides",
    },
    own: {
      title: "Use a run of your own",
      steps: [
        "Stage the run in a sandbox, or let the report card find one.",
        "Choose Annotate in the ⋯ menu, and add a title and captions.",
        "For a talk, click Download as HTML. The file works offline, and with a clicker.",
        "For docs, click Embed and then Download kit. Unzip it next to your page, and paste the code.",
      ],
      open: "Open the lock sandbox",
    },
  },
  zh: {
    questions: {
      cost: "如果两个客户端同时做这件事，会怎样？",
      target: "这件事会改动什么？",
      system: "你已经在运行哪个系统？",
    },
    answers: {
      waste: "只是白费一些力气，例如缓存被重建两次",
      damage: "数据会损坏，或者只能执行一次的任务执行了两次",
      database: "只改动一个数据库里的数据",
      outside: "还会改动别的：文件、其他服务、邮件或付款",
      postgres: "PostgreSQL",
      redis: "Redis",
      etcd: "etcd",
      zookeeper: "ZooKeeper",
      kubernetes: "只有 Kubernetes",
    },
    unanswered: "三个问题都回答之后，这里会给出建议。",
    duties: "你的代码必须",
    card: "它的成绩单",
    unfencedAbout: "使用默认设置，不使用 fencing。“成立”并不是证明。",
    cardAbout: "使用默认设置；如果锁有 token，读取和写入都会检查它。“成立”并不是证明。",
    watch: "看看它如何工作",
    search: "自己搜索一遍",
    compare: "比较所有的锁",
    safeAbout: "有三种办法可以知道。它们都是每次注入一个故障，再把让锁出错的那次运行展示给你。",
    editor: {
      title: "粘贴你的代码",
      when: "如果你的锁用 JavaScript 或 TypeScript 写成，基于 ioredis、node-redis、pg、redlock、redis-semaphore 或 etcd3，就用它。代码在浏览器里运行，出错的那一行会被标出来。这条命令在终端或 CI 里做同样的事：",
      open: "编辑一把锁",
    },
    reportCard: {
      title: "成绩单",
      when: "如果你的锁采用 etcd、ZooKeeper、Redis、PostgreSQL 或 Kubernetes 上的常见方案，就用它。选好方案和你自己的设置（例如 TTL）。它在浏览器里运行，大约十秒。",
      open: "寻找反例",
    },
    explore: {
      title: "lockstep explore",
      when: "如果你有自己的、连接 etcd 的程序（Go、Python、Java 或其他任何语言），就用它。它在模拟的集群上按真实时间反复运行你的测试，测试无需改动，一次搜索需要几分钟。",
      steps: [
        "从仓库的克隆或安装包，把 Lockstep 装进你的项目。它需要 Node.js。",
        "写一个测试：两个客户端争抢这把锁，结果不对就失败。集群的地址在环境变量 ETCD_ENDPOINTS 里。",
        "通过搜索运行这个测试：",
      ],
      after: "发现失败时，它会讲清经过，并给出一条在浏览器里回放的命令。",
    },
    gateway: {
      title: "连接你自己的客户端",
      when: "如果想手动注入故障，就在本机启动 Lockstep，把任意 etcd 客户端指向 127.0.0.1:2379。你的客户端会出现在画面上，你可以随时让领导者宕机。",
    },
    embed: {
      title: "嵌入一个场景",
      story: "场景",
      code: "要粘贴的代码",
      copy: "复制",
      copied: "已复制。",
      about:
        "把它粘贴到 HTML 或 Markdown 里，场景会从本站加载。如果想自己托管文件，或者使用 React、Docusaurus 等，请在场景的 ⋯ 菜单里选择“嵌入”。",
      local:
        "本站运行在你的电脑上，读者访问不到。要自己托管这些文件，请打开场景，在 ⋯ 菜单里选择嵌入，再点击“下载套件”。",
      open: "打开这个场景",
      present: "作为幻灯片演示",
    },
    own: {
      title: "使用你自己的运行",
      steps: [
        "在沙盒里演一遍，或者让成绩单找出一次运行。",
        "在 ⋯ 菜单里选择“添加字幕”，写上标题和字幕。",
        "用于演讲时，下载 HTML 文件。它可以离线使用，也支持翻页笔。",
        "用于文档时，在嵌入对话框里点击“下载套件”，解压到页面旁边，再粘贴代码。",
      ],
      open: "打开锁的沙盒",
    },
  },
});

export type DoorMessages = (typeof DOOR_MESSAGES)["en"];
