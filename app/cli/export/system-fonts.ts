/** Finds this machine's font for Chinese, which is too large to bundle. */
import { readdirSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";

/** File names in order of preference. A pattern covers a family's regular and bold files. */
const CHINESE = [
  /^NotoSans(?:CJK(?:sc)?|SC)-(?:Regular|Bold)\./i,
  /^Hiragino Sans GB/i,
  /^msyh(?:bd)?\./i,
  /^SourceHanSans(?:SC|CN)?(?:-Regular|-Bold)?\./i,
  /^NotoSans(?:CJK|SC)/i,
  /^(?:STHeiti Medium|wqy-microhei|wqy-zenhei|DroidSansFallback(?:Full)?|simhei|simsun|Arial Unicode)\./i,
];

function fontFolders(): string[] {
  const { WINDIR = "C:\\Windows", XDG_DATA_HOME, XDG_DATA_DIRS } = process.env;
  if (process.platform === "win32")
    return [join(WINDIR, "Fonts"), join(homedir(), "AppData/Local/Microsoft/Windows/Fonts")];
  if (process.platform === "darwin")
    return ["/System/Library/Fonts", "/Library/Fonts", join(homedir(), "Library/Fonts")];
  const data = [
    XDG_DATA_HOME || join(homedir(), ".local/share"),
    ...(XDG_DATA_DIRS || "/usr/local/share:/usr/share").split(":"),
  ];
  return [join(homedir(), ".fonts"), ...data.map((folder) => join(folder, "fonts"))];
}

/** @returns no paths if the machine has no known font */
export function findChineseFonts(): string[] {
  const paths = fontFolders().flatMap(fontsIn);
  const families = CHINESE.map((pattern) => paths.filter((path) => pattern.test(basename(path))));
  return families.find((family) => family.length > 0)?.slice(0, 2) ?? [];
}

function fontsIn(folder: string): string[] {
  try {
    return readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => /\.(?:ttf|ttc|otf)$/i.test(name))
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}
