/** Says why a frame did not answer. A page cannot look into the frame, so it asks the server for the frame's page. */
export interface Silence {
  /** The frame's URL. */
  readonly url: URL;
  readonly lang: string;
  /** No image could be loaded from `player/`, although the page's policy allows it. */
  readonly lacksPlayer: boolean;
}

const FRAME_NEEDS = "'unsafe-inline' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; worker-src blob:";

export const noFolder = (lang: string): string =>
  lang === "en"
    ? 'Lockstep cannot find its folder, because its script was inlined or bundled. Name the folder in the attribute site. With pandoc, you can add data-external="1" to the script tag instead.'
    : 'Lockstep 找不到它的文件夹，因为脚本被内联或打包了。请用 site 属性指定该文件夹。使用 pandoc 时，也可以给 script 标签加上 data-external="1"。';

export const stillLoading = (lang: string): string =>
  lang === "en" ? "Lockstep is still loading after 60 s." : "60 秒过去了，Lockstep 仍在加载。";

export const frameRefused = ({ url: { origin }, lang }: Silence): string =>
  lang === "en"
    ? `Lockstep did not load. Its server must send no X-Frame-Options, and this page must allow img-src and frame-src ${origin}. player.html also needs script-src ${origin} ${FRAME_NEEDS}`
    : `Lockstep 未能加载。请去掉该站的 X-Frame-Options，并在本页允许 frame-src ${origin} 及 img-src。player.html 还需要 script-src ${origin} ${FRAME_NEEDS}`;

function filesMissing({ url, lang }: Silence): string {
  const folder = new URL(".", url).href;
  return lang === "en"
    ? `Lockstep’s files are missing from ${folder}. Publish the kit’s whole folder, with player.html and player/. In Quarto, list it under resources.`
    : `${folder} 缺少 Lockstep 的文件。请发布套件的整个文件夹，包括 player.html 和 player/。在 Quarto 中，请把它列入 resources。`;
}

/** Some hosts answer every path with their home page, so the status alone does not tell. */
async function isPublished(url: URL): Promise<boolean> {
  const response = await fetch(url);
  return response.ok && (await response.text()).includes('id="chunks"');
}

/** Without CORS headers, or from disk, the page cannot be fetched. The missing image is then the only evidence. */
export async function whySilent(silence: Silence): Promise<string> {
  const hasFiles = await isPublished(silence.url).catch(() => !silence.lacksPlayer);
  return hasFiles ? frameRefused(silence) : filesMissing(silence);
}
