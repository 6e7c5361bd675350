import { storeFile, STORY_FILE } from "../shared/link/file-handoff.ts";
import { decodeFile, isChallengeFile, isStoryFile } from "../shared/link/run-file.ts";
import { navigate } from "./navigate.ts";

/**
 * A challenge opens on its page, a run with captions as a story, and any other in the sandbox. A file that is not valid
 * leaves this page open. If storage is blocked, the user at least arrives on a page that accepts the file.
 *
 * @param openHere how this page opens a plain run, if it is the sandbox
 */
export async function openFile(file: Blob, openHere?: (file: Blob) => unknown): Promise<void> {
  const [isStory, isChallenge] = await Promise.all([isStoryFile(file), isChallengeFile(file)]);
  if (!isStory && !isChallenge && openHere !== undefined) return void openHere(file);
  const read = isChallenge ? (await import("../shared/challenge/file.ts")).readChallengeFile : decodeFile;
  const result = await read(file);
  if (!result.ok) {
    const { showWrongFile } = await import("./wrong-file.tsx");
    return showWrongFile(result.problem, (next) => void openFile(next, openHere));
  }
  await storeFile(file).catch(() => null);
  navigate(isChallenge ? "?challenge#file" : isStory ? `?play${STORY_FILE}` : "?sandbox=raft#file");
}
