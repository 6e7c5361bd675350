/**
 * The console's own messages. The engine's English text is part of the hashed trace and cannot change, so the page
 * rewords it here where it is unclear.
 */
import type { ShellRule } from "../../../../../engine/api/console.ts";
import { type ConsoleLine, isAdvice } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { withHints } from "./error-hints.ts";

export function lineText({ text, said }: ConsoleLine, lang: Lang): string {
  const template = said && (lang === "en" ? SHELL_EN : SHELL_ZH)[said.rule as ShellRule];
  return template?.replace(/\{(\w+)\}/g, (all, name: string) => String(said?.figures[name] ?? all)) ?? text;
}

const SHELL_EN: Readonly<Partial<Record<ShellRule, string>>> = {
  "server-founded":
    "{machine} is starting a new cluster from the backup. The old cluster's machines were removed, because the page shows only one cluster.",
  "server-already-running": "{machine} is already running, so its address is in use.",
  "server-no-machine":
    "No machine has the address {address}. Peer URLs are http://n1:2380 to http://n9:2380, one per member.",
  "server-flag": "{flag} is not simulated. Start the member without it.",
  "server-force":
    "--force-new-cluster is not simulated. Start the stopped members again, or restore a snapshot if you have saved one. Without either, this cluster cannot be recovered here.",
  background: "Background jobs (&) are not supported. Leave it out: a pasted block goes on in another terminal.",
  substitution: "The console does not support {sign} here. Write the value itself.",
  parentheses: "{sign} is a special character in a shell. Put the word that contains it in quotes.",
  compound: "{sign}: loops, conditionals and functions are not supported. Paste the individual commands.",
  sign: "Syntax error near {sign}: a command or an argument is missing, or the console does not support this form.",
  unset: "${name} is not set. Set it with {name}=….",
  "not-found":
    "{name}: command not found. Available: etcdctl (the prefix is optional), etcd, echo, printf, cat, mkdir, sleep, timeout, date, env, export and filters such as grep.",
  "no-etcdutl": "etcd {release} has no etcdutl. Use etcdctl instead.",
  later: "etcdctl {release} does not support this. Version {newest} does.",
  "api-2": "{name} is a command of etcd's v2 API. The console uses v3: put, get --prefix, del, endpoint health.",
  placeholder: "{sign} is a placeholder. Replace it with your own value.",
  sleep: "sleep takes a number of seconds, up to one day.",
  "txn-unended": "The transaction was not run. End each of its three parts, including the last, with an empty line.",
  "no-file": "{name}: no such file in the console.",
  output: "Lines without a prompt or a command were treated as pasted output and skipped.",
  rest: "The remaining {lines} pasted lines were not run.",
  "rest-one": "The remaining pasted line was not run.",
  open: "{sign} is not closed, so the command continues on the next line. Press Ctrl-C to cancel it.",
  look: "{sign} has no special meaning in a shell, so it was used literally. Did you mean {meant}?",
  "too-many": "Cannot paste {lines} lines. The limit is {most}.",
  "too-much-text": "These commands produce more than {most} characters at once, which is the console’s limit.",
  "no-tls": "{address}: TLS is not supported. Use http:// instead.",
};

const SHELL_ZH: Readonly<Record<ShellRule, string>> = {
  "server-usage":
    "etcd --name n2 启动机器 n2 上的成员。etcd --data-dir 目录 则从 snapshot restore 生成的目录启动成员。",
  "server-restored": "已恢复。要从它启动成员，请运行：etcd --data-dir={folder}",
  "server-started": "{machine} 正在启动。",
  "server-founded": "{machine} 正在从备份启动新集群。旧集群的机器已被移走：页面只显示一个集群。",
  "server-already-running": "{machine} 已在运行：地址已被占用。",
  "server-no-machine": "这里没有 {address} 这台机器。对等地址是 http://n1:2380 到 http://n9:2380，每个地址一个成员。",
  "server-no-folder": "控制台里没有恢复出的目录 {folder}。加上 --name 可以让机器从自己的磁盘启动。",
  "server-damaged": "无法从 {folder} 启动成员：{why}。",
  "server-timer":
    "{flag} 对所有成员都相同，所以要在新的运行里设置：在“设置 › 集群”中选择时间参数，或把心跳间隔和选举超时写进网址，例如 ?sandbox=etcd&timers=500,5000。",
  "server-flag": "这里不模拟 {flag}。请去掉它再启动成员。",
  "server-quota": "--quota-backend-bytes 的值应为整数字节数，而不是 {quota}。",
  "server-force":
    "这里不模拟 --force-new-cluster。请重新启动已停止的成员；如果保存过快照，也可以从快照恢复。两者都做不到时，这个集群在这里无法恢复。",
  background: "不支持后台任务（&）。请去掉它：粘贴的多行命令会在另一个终端里继续。",
  substitution: "控制台在这里不支持 {sign}。请直接写出它的值。",
  parentheses: "{sign} 在 shell 里有特殊含义：请给含有它的词加上引号。",
  compound: "{sign}：控制台没有循环、条件和函数。请直接粘贴命令本身。",
  sign: "{sign} 的位置缺少命令或参数，或者控制台不支持这种写法。",
  unset: "${name} 在这里没有值。可以用 {name}=… 给它赋值。",
  "not-found":
    "找不到 {name}。控制台里有 etcdctl（它的命令可以直接输入），以及 etcd、echo、printf、cat、mkdir、sleep、timeout、date、env、export 和 grep 等过滤器。",
  moved: "etcdctl {release} 不处理文件，请改用 etcdutl {command} …",
  "no-etcdutl": "etcd {release} 没有 etcdutl，请改用 etcdctl。",
  later: "这里是 etcdctl {release}，还不支持这种用法；{newest} 支持。",
  "api-2": "{name} 是 etcd 旧版 API 2 的命令。控制台使用 API 3：put、get --prefix、del、endpoint health。",
  placeholder: "{sign} 是占位符，请换成你自己的值。",
  sleep: "sleep 需要一个秒数，最长一天。",
  "txn-unended": "事务的三个部分都要以空行结束，最后一部分也不例外。本次没有执行任何操作。",
  "no-file": "控制台里没有文件 {name}。",
  comment: "以 # 开头的行是注释：没有执行任何命令。",
  output: "没有提示符或命令的行被当作输出，已略过。",
  rest: "粘贴的内容在此之后不再执行（还有 {lines} 行）。",
  "rest-one": "粘贴的内容在此之后不再执行（还有 1 行）。",
  open: "{sign} 还没有闭合：后面的行都属于它。按 Ctrl-C 放弃。",
  look: "在 shell 看来，{sign} 只是普通字符，已按原样处理。如果想用它的功能，请输入 {meant}。",
  "too-many": "{lines} 行太长了：一次最多粘贴 {most} 行。",
  "too-much-text": "这些命令一次产生的文本超过了控制台的上限（{most} 个字符）。",
  "no-machine": "这里没有地址为 {address} 的机器。成员的地址是 {known}。",
  "lease-replaced": "粘贴内容中的租约 {pasted} 在这里是 {granted}，这条命令改用这个 id。",
  "lease-unknown": "租约 {pasted} 不是在这个控制台创建的。最近创建的租约是 {granted}。",
  "handed-over": "{terminal} 正忙，所以在这里继续。",
  "no-terminal": "{most} 个终端都在忙或已停止，剩余的行没有执行。请先停止一条命令，再重新输入。",
  "server-forced": "{machine} 正在单独启动，并丢弃它不知道已提交的条目。其他成员及其磁盘已被移走。",
  "server-no-data": "{machine} 没有可用来启动的数据。",
  "server-force-whom": "请指明要单独启动的那个已停止的成员，例如：etcd --name=n1 --force-new-cluster",
  lacking: "这里没有 {name}，已跳过这条命令。",
  instead: "这里没有 {name}，已跳过这条命令。可以改用：{command}",
  unprompted: "这一行没有提示符，被当作输出略过了：{line}",
  unsupported: "控制台不支持 {what}。",
  nested: "{sign} 最多嵌套 8 层。",
  "too-deep": "{what} 最多嵌套 {most} 层。",
  "too-much-work": "这条命令需要的步骤超过了控制台的上限。",
  "unset-empty": "${name} 没有值，按空字符串处理。",
  "address-given": "{address} 在这里是 {member}。",
  certificates: "已忽略证书：这里的成员只使用普通 HTTP。",
  "moved-line": "在 {release} 中，这由 etcdutl 完成。请改用：{command}",
  "watch-running": "这个 watch 已经在这里运行。",
  parked: "{most} 个终端都在忙或已停止。有命令结束后，剩余的行就会执行。",
  "no-tls": "{address}：这里的成员只使用普通 http，没有证书。",
  "compound-skipped": "{sign}：控制台没有循环、条件和函数，已跳过整条语句。",
  skipping: "控制台在这里不支持 {sign}，因此会跳过 {awaited} 之前的所有行。按 Ctrl-C 结束。",
  unended: "控制台在这里不支持 {sign}。它缺少 {awaited}，因此已跳过粘贴的其余内容。",
  "list-skipped": "与它连在一起的命令也已跳过。",
  "input-skipped": "那条命令之后的 {lines} 行被当作它的输入，也已跳过。",
  "input-ended": "粘贴的内容里没有这条命令的更多输入，控制台已像 Ctrl-D 那样结束输入。",
  "needs-skipped": "{name} 来自被跳过的行，因此这条命令也已跳过。",
  "unset-or-skipped": "${name} 没有值，已跳过这条命令。它可能来自被跳过的 source 或 eval。",
  commented: "其他命令用的是另一种提示符，因此这一行被当作注释：{line}",
  "runs-without": "${name} 来自被跳过的行，因此这条命令在没有它的情况下运行。",
  "not-exported": "{name} 没有导出，这条命令看不到它。请使用：export {name}",
  "unset-in-script": "${name} 在 sh -c 里没有值，那里只能看到导出的变量。请使用：export {name}=…",
  "not-command": "这一行不以命令开头，已跳过：{line}",
  braces: "shell 会把 {sign} 展开成多个词，控制台做不到。请逐个写出，或加上引号。",
  wildcard: "shell 会把 {sign} 展开成文件名，控制台做不到。请写出文件名，或加上引号。",
  redirection: "控制台无法对“{name}”做重定向。请指定一个普通文件或 /dev/null。",
  "not-text": "$(…) 输出了不是文本的字节，控制台无法把它们放进命令。",
  "perl-pattern": "控制台不支持 grep -P。请改用 grep -oE，或用 awk '{print $2}' 取出一个词。",
  "endless-pipe": "控制台不支持把 {name} 接在不会结束的命令之后。请在行首加上：timeout 10",
  "own-shell": "控制台不会再打开 {name}。后面的命令就在当前 shell 里运行。",
  untimed: "这里没有 time，命令照常运行，但不计时。",
  exited: "exit 把退出码设为 {code}。终端保持打开。",
  "password-supplied": "粘贴的内容里没有 {user} 的密码，控制台代为输入了：{password}",
  "password-repeated": "粘贴的内容在这里没有密码，控制台代为输入了之前为 {user} 设置的密码。",
  "password-replaced": "{user} 的密码是控制台代为设置的，这条命令用它代替粘贴的密码。",
};

function wordedLine(line: ConsoleLine, lang: Lang): ConsoleLine {
  return { ...line, text: lineText(line, lang), stream: isAdvice(line) ? "input" : line.stream };
}

/** A terminal's lines as the page shows them. */
export const wordedLines = (lines: readonly ConsoleLine[], lang: Lang): ConsoleLine[] =>
  withHints(lines, lang).map((line) => wordedLine(line, lang));
