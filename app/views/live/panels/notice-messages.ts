import { defineMessages } from "../../../i18n/messages.ts";

export const NOTICE_MESSAGES = defineMessages({
  en: {
    allStories: "All stories",
    dismiss: "Dismiss",
    refusalUnchanged: "Nothing was changed.",
    "engine-start": (detail: string) => `The simulator could not start: ${detail}`,
    "engine-failed": (detail: string) => `The simulator stopped: ${detail}. Start a new run to continue.`,
    savedRun: {
      damaged: "The saved run is damaged, so a new run has started.",
      passwords: "Your last run was not saved, because its passwords could not be masked. A new run has started.",
      "too-large":
        "Your last run was too large to save, so a new run has started. Share can save a large run as a file.",
    },
    notSaved: {
      storage:
        "This run is not saved, because the browser’s storage is full or blocked. Save it as a file from Share, or delete earlier runs from the ⋯ menu.",
      passwords:
        "This run is not saved, because its passwords cannot be masked. To keep it, save it as a file from Share.",
    },
    masked:
      "This run was saved with its passwords masked. The terminal shows each mask, such as masked-1, where you typed the password. Log in with those.",
    noWorkers: "Web Workers are unavailable here, so all members run on the page's main thread.",
    noQuorum: "The cluster has no quorum: restart, resume or reconnect a majority of its members.",
    nothingToStepTo: (step: string) =>
      `There is no next ${step} within a minute of virtual time, so the position is unchanged.`,
    partlyLoaded: (loaded: string, of: string) =>
      `Loading stopped at ${loaded} of ${of}, so the run’s hash was not checked. You can play and change the part that is loaded.`,
    diverged: (expected: string, actual: string, n: number) =>
      `This run differs from the one that was shared: the link has hash ${expected}, this run has ${actual} at event ${n}.`,
    nearest: (id: string) => `Did you mean ${id}?`,
    noStory: (value: string) => `There is no story called “${value}”, so the default run is shown.`,
    noLanguage: (value: string) => `This page is not available in “${value}”, only in English and Simplified Chinese.`,
    skipped: "The story continues, but skips the steps that no longer apply:",
    skippedNoTrigger: (command: string) => `${command}: its trigger never occurs.`,
    badTimers: (value: string) =>
      `timers=${value} was ignored. Give the heartbeat interval and the election timeout in milliseconds, as in 500,5000. The election timeout must be from five heartbeat intervals to 50000.`,
    parameter: (name: string, value: string) =>
      `The URL parameter ${name}=${value} is not valid here, and was ignored.`,
    link: {
      "not-a-link": "The URL is not a Lockstep link.",
      damaged: "The link is damaged. Copy it again.",
      cut: "The link is incomplete. Copy all of it, or ask for it again.",
      newer: "The link is from a newer release of Lockstep than this one.",
    },
    linkTooLarge: (limit: string) => `The link is too large: the limit is ${limit}.`,
    linkNotValid: (path: string) => `The link has an invalid value at ${path}.`,
    linkPastLimit: (path: string, limit: string) => `The link exceeds a limit at ${path}: at most ${limit}.`,
    rerun: {
      older: "This link is from an earlier release. It is rerun on this one, so it may end differently.",
      newer: "This link is from a newer release. It is rerun on this one, so it may end differently.",
    },
    rerunSkipped: (count: number) => (count === 1 ? "1 command was skipped" : `${count} commands were skipped`),
    rerunLine: (time: string, command: string, why: string) => `${time}, ${command}: ${why}`,
    rerunNotFound: "Its message was not found.",
    linkNotReplayable: (detail: string) => `The link could not be replayed: ${detail}.`,
    unknown: (detail: string) => `Something went wrong: ${detail}`,
    linkKept: (why: string) => `${why} The current run is unchanged.`,
    linkNewRun: (why: string) => `${why} A new run was started.`,
    replayTo: (time: string) => `Loading up to ${time}`,
    replayCancel: "Cancel",
  },
  zh: {
    allStories: "全部场景",
    dismiss: "知道了",
    refusalUnchanged: "没有做任何改变。",
    "engine-start": (detail) => `引擎无法启动：${detail}`,
    "engine-failed": (detail) => `引擎停止了：${detail}。请开始新的运行。`,
    savedRun: {
      damaged: "保存的运行已损坏，已开始新的运行。",
      passwords: "上一次运行的密码无法遮盖，因此没有保存。已开始新的运行。",
      "too-large": "上一次运行太大，无法保存，已开始新的运行。可以通过“分享”把大的运行存为文件。",
    },
    notSaved: {
      storage: "浏览器的存储已满或被禁用，这次运行没有保存。请通过“分享”把它存为文件，或在 ⋯ 菜单里删除之前的运行。",
      passwords: "这次运行的密码无法遮盖，因此没有保存。如需保留，请通过“分享”把它存为文件。",
    },
    masked: "这次运行保存时遮盖了密码。终端在你输入密码的位置显示了替代它的文本，例如 masked-1，请用它们登录。",
    noWorkers: "Worker 在这里无法启动，所有成员都在页面自己的线程中运行。",
    noQuorum: "集群没有多数派：请重启、恢复或重新连通多数成员。",
    nothingToStepTo: (step) => `虚拟时间一分钟之内没有下一个${step}。什么都没有移动。`,
    partlyLoaded: (loaded, of) =>
      `加载停在 ${loaded}（共 ${of}），因此没有校验这次运行的哈希。已加载的部分可以播放和修改。`,
    diverged: (expected, actual, n) =>
      `这次运行与分享的不同：链接的哈希是 ${expected}，本次在事件 ${n} 处是 ${actual}。`,
    nearest: (id) => `你要找的是 ${id} 吗？`,
    noStory: (value) => `没有名为“${value}”的场景，现在显示的是一次普通的运行。`,
    noLanguage: (value) => `本页没有“${value}”语言的版本，只有英文和简体中文。`,
    skipped: "场景会继续，但会略过已经没有意义的步骤：",
    skippedNoTrigger: (command) => `${command}：它要等的时机不会出现了。`,
    badTimers: (value) =>
      `已忽略 timers=${value}。请以毫秒给出心跳间隔和选举超时，例如 500,5000。选举超时至少是心跳间隔的五倍，最多 50000。`,
    parameter: (name, value) => `地址中的 ${name}=${value} 在这里不可用，已忽略。`,
    link: {
      "not-a-link": "地址中的链接不是本页面生成的。",
      damaged: "链接已损坏，请重新复制。",
      cut: "地址中的链接不完整。请复制完整的链接，或请对方重新发送。",
      newer: "地址中的链接来自更新版本的 Lockstep。",
    },
    linkTooLarge: (limit) => `地址中的链接过大：最多 ${limit}。`,
    linkNotValid: (path) => `地址中的链接在 ${path} 处无效。`,
    linkPastLimit: (path, limit) => `地址中的链接在 ${path} 处超出上限：最多 ${limit}。`,
    rerun: {
      older: "此链接来自较早的版本，这里按当前版本的规则重新演示，结局可能不同。",
      newer: "此链接来自更新的版本，这里按当前版本的规则重新演示，结局可能不同。",
    },
    rerunSkipped: (count) => `已略过 ${count} 条命令`,
    rerunLine: (time, command, why) => `${time}，${command}：${why}`,
    rerunNotFound: "没有找到对应的消息。",
    linkNotReplayable: (detail) => `地址中的链接无法重放：${detail}。`,
    unknown: (detail) => `出现问题：${detail}`,
    linkKept: (why) => `${why}当前的运行保持不变。`,
    linkNewRun: (why) => `${why}已开始新的运行。`,
    replayTo: (time) => `正在加载到 ${time}`,
    replayCancel: "取消",
  },
});
