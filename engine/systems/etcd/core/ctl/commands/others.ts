/** `version`, `options`, and stubs for the commands whose usage text is all that is simulated. */
import { fromText } from "../../api/bytes.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import { lineOf } from "../../../../../base/releases.ts";
import { localFlags } from "../cobra/command.ts";
import { flagUsages } from "../cobra/usage.ts";
import { treeOf } from "../tree/index.ts";

export const version = command<never>({
  needs: "none",
  start: (ctl) => {
    ctl.print(fromText(`${ctl.tool} version: ${ctl.release}\nAPI version: ${lineOf(ctl.release)}\n`));
    return ctl.exit();
  },
});

export const options = command<never>({
  needs: "none",
  start: (ctl) => {
    const flags = localFlags([treeOf(ctl.tool, ctl.rules)]).filter(({ name }) => name !== "help");
    ctl.print(fromText(`The following options can be passed to any command:\n\n${flagUsages(flags)}`));
    return ctl.exit();
  },
});

const LOADS = ["s", "small", "m", "medium", "l", "large", "xl", "xLarge"];

/** The real benchmark takes minutes, and measuring a simulated cluster would be meaningless. */
export const checkLoad = command<never>({
  needs: "none",
  start: (ctl) => {
    const load = ctl.text("load");
    if (!LOADS.includes(load)) ctl.fail(EXIT.badFeature, `unknown load option ${load}`);
    return failUnsupported(ctl);
  },
});

/** Simulated members have no v2 store, so this always fails. */
export const migrate = command<never>({
  needs: "none",
  start: (ctl) => {
    const transformer = ctl.text("transformer");
    if (transformer !== "") return failUnsupported(ctl);
    ctl.print(fromText("using default transformer\n"));
    const folder = ctl.text("data-dir");
    const path = `${folder === "" ? "" : `${folder.replace(/(?<!\/)\/+$/, "")}/`}member/snap`;
    if (ctl.files.hasFolder(path))
      return ctl.fail(EXIT.error, "no store of API 2 is in a folder that was restored here");
    return ctl.fail(EXIT.error, `open ${path}: no such file or directory`);
  },
});

export const makeMirror = command<never>({
  needs: "none",
  start: (ctl) => {
    if (ctl.words.length !== 1) ctl.fail(EXIT.badArgs, "make-mirror takes one destination argument");
    return failUnsupported(ctl);
  },
});

function failUnsupported(ctl: Ctl): never {
  return ctl.fail(EXIT.error, "this command is not available in the page; only its usage is (--help)");
}

/** For commands that need a second cluster, a disk or a real shell. */
export const unsupported = command<never>({
  needs: "none",
  start: failUnsupported,
});
